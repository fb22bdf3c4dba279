package io.kubepods.agent.kubernetes.pods;

import io.kubepods.model.FairShare;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Limits the rate of Events. Each kind, such as the kills of one container, gets one a minute. The node gets a burst of
 * 20, and then one every 5 s. Not thread-safe.
 *
 * <p>A namespace may borrow from the future, so that a flood in another one does not silence it. For example, with 3
 * accepted Events in the last minute, it may overdraw the node's budget by 20 / (3 + 1) = 5 Events.
 */
final class EventRateLimiter {
    static final int REJECTED = -1;

    private static final long KIND_INTERVAL_NANOS = 60_000_000_000L;
    private static final long NODE_INTERVAL_NANOS = 5_000_000_000L;
    private static final int BURST = 20;
    private static final long MAX_SAVED_NANOS = BURST * NODE_INTERVAL_NANOS;
    private static final int MAX_KINDS = 500;
    private static final FairShare<Kind> FAIR = FairShare.byNamespace(Kind::namespace);

    /** Rejected events are remembered for as long as the API server keeps Events by default (--event-ttl). */
    private static final long REJECTED_KEPT_NANOS = 3_600_000_000_000L;

    /** The known kinds, the most recently offered first. */
    private final List<Kind> kinds = new ArrayList<>();

    /** The node's budget is the time since this moment. Each Event takes {@link #NODE_INTERVAL_NANOS} of the budget. */
    private long savedSince;

    private final AtomicLong dropped = new AtomicLong();

    /** A kind of Event. {@code rejected} counts its Events since the last accepted one. */
    private record Kind(String namespace, String name, long acceptedAt, int rejected) {
        boolean isRecent(long now) {
            return now - acceptedAt < KIND_INTERVAL_NANOS;
        }
    }

    /** Starts with a full budget. {@code now} is a {@link System#nanoTime()}. */
    EventRateLimiter(long now) {
        savedSince = now - MAX_SAVED_NANOS;
    }

    /** Returns {@link #REJECTED}, or the number of events of this kind that were rejected since the last accepted one. */
    int tryAcquire(String namespace, String name, long now) {
        savedSince = now - Math.min(MAX_SAVED_NANOS, now - savedSince);
        kinds.removeIf(old -> now - old.acceptedAt >= (old.rejected == 0 ? KIND_INTERVAL_NANOS : REJECTED_KEPT_NANOS));
        Kind known = kinds.stream()
                .filter(each -> each.name.equals(name))
                .findFirst()
                .orElse(new Kind(namespace, name, now - KIND_INTERVAL_NANOS, 0));
        if (known.isRecent(now)) {
            return reject(known, now);
        }
        long recentInNamespace = kinds.stream()
                .filter(each -> each.namespace.equals(namespace) && each.isRecent(now))
                .count();
        long creditNanos = BURST / (recentInNamespace + 1) * NODE_INTERVAL_NANOS;
        if (now - savedSince + creditNanos < NODE_INTERVAL_NANOS) {
            dropped.incrementAndGet();
            return reject(known, now);
        }
        savedSince += NODE_INTERVAL_NANOS;
        replace(known, new Kind(namespace, name, now, 0), now);
        return known.rejected;
    }

    private int reject(Kind kind, long now) {
        replace(kind, new Kind(kind.namespace, kind.name, kind.acceptedAt, kind.rejected + 1), now);
        return REJECTED;
    }

    private void replace(Kind old, Kind next, long now) {
        kinds.remove(old);
        kinds.addFirst(next);
        if (kinds.size() > MAX_KINDS) {
            kinds.sort(Comparator.comparing(kind -> !kind.isRecent(now))); // the limits depend on the recent ones
            FAIR.trim(kinds, MAX_KINDS);
        }
    }

    /** The number of events that were rejected because of the node's limit. Thread-safe. */
    long dropped() {
        return dropped.get();
    }

    int size() {
        return kinds.size();
    }
}
