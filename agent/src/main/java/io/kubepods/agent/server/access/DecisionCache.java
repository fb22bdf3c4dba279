package io.kubepods.agent.server.access;

import io.kubepods.agent.server.http.Authenticator.Credentials;
import io.kubepods.agent.server.http.Authenticator.Decision;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The latest decisions by the hash of their credentials. Approvals and refusals are kept apart, so that guesses cannot displace valid
 * users. Used by all threads.
 */
final class DecisionCache {
    private static final int CAPACITY = 200; // approvals, and as many refusals

    private record Stored(Decision decision, long nanos) {}

    /** A map that drops its oldest entry when it is full. */
    private static final class Recent extends LinkedHashMap<String, Stored> {
        private static final long serialVersionUID = 1;

        @Override
        protected boolean removeEldestEntry(Map.Entry<String, Stored> eldest) {
            return size() > CAPACITY;
        }
    }

    private final Map<String, Stored> granted = new Recent();
    private final Map<String, Stored> refused = new Recent();

    /** Stores a decision that was made at {@code now}, a time in nanoseconds. */
    synchronized void put(Credentials credentials, Decision decision, long now) {
        String digest = credentials.digest();
        granted.remove(digest); // a revoked permission must not be used when the API server is down
        (decision.refusal() == null ? granted : refused).put(digest, new Stored(decision, now));
    }

    /** Returns an approval that is younger than {@code grantedNanos}, or a refusal that is younger than {@code refusedNanos}, or null. */
    synchronized @Nullable Decision get(Credentials credentials, long now, long grantedNanos, long refusedNanos) {
        String digest = credentials.digest();
        Stored approval = granted.get(digest);
        if (approval != null && now - approval.nanos < grantedNanos) {
            return approval.decision;
        }
        Stored refusal = refused.get(digest);
        return refusal != null && now - refusal.nanos < refusedNanos ? refusal.decision : null;
    }
}
