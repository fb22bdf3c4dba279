package io.kubepods.agent.pods;

import java.util.HashMap;
import java.util.Map;

/**
 * Limits the rate of events: one per minute of each kind, such as the kills of one container, and a burst of 20 followed by
 * one every 5 s for the whole node. Not thread-safe.
 */
final class EventRateLimiter {
    static final int REJECTED = -1;

    private static final long KIND_INTERVAL_NANOS = 60_000_000_000L;
    private static final long NODE_INTERVAL_NANOS = 5_000_000_000L;
    private static final long MAX_SAVED_NANOS = 20 * NODE_INTERVAL_NANOS;

    /** Rejected events are remembered for as long as the API server keeps Events by default (--event-ttl). */
    private static final long REJECTED_KEPT_NANOS = 3_600_000_000_000L;

    private final Map<String, Kind> kinds = new HashMap<>();

    /** The node has saved the time since then. Each event takes {@link #NODE_INTERVAL_NANOS} of it. */
    private long savedSince;

    /** @param rejected events since the last accepted one */
    private record Kind(long acceptedAt, int rejected) {}

    /** @param now {@link System#nanoTime()} */
    EventRateLimiter(long now) {
        savedSince = now - MAX_SAVED_NANOS;
    }

    /** Returns {@link #REJECTED}, or the number of events of this kind that were rejected since the last accepted one. */
    int tryAcquire(String kind, long now) {
        savedSince = now - Math.min(MAX_SAVED_NANOS, now - savedSince);
        kinds.values()
                .removeIf(
                        old -> now - old.acceptedAt >= (old.rejected == 0 ? KIND_INTERVAL_NANOS : REJECTED_KEPT_NANOS));
        Kind known = kinds.getOrDefault(kind, new Kind(now - KIND_INTERVAL_NANOS, 0));
        if (now - savedSince < NODE_INTERVAL_NANOS || now - known.acceptedAt < KIND_INTERVAL_NANOS) {
            kinds.put(kind, new Kind(known.acceptedAt, known.rejected + 1));
            return REJECTED;
        }
        savedSince += NODE_INTERVAL_NANOS;
        kinds.put(kind, new Kind(now, 0));
        return known.rejected;
    }

    int size() {
        return kinds.size();
    }
}
