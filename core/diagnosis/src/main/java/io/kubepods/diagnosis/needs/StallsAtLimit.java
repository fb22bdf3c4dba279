package io.kubepods.diagnosis.needs;

import java.util.concurrent.TimeUnit;

/**
 * Finds out whether a container waits for memory at its limit. It sums over a minute, so that the result does not depend on the scrapes. Between two
 * close scrapes, one short stall would be a large share.
 */
final class StallsAtLimit {
    /** A limit is too small if tasks wait for memory in more than this share of the time. */
    private static final double STALLED_SHARE = 0.01;

    /** Slightly less than a minute, because scrapes are never exactly on time. */
    private static final long WINDOW_NANOS = TimeUnit.SECONDS.toNanos(55);

    private long elapsedNanos;
    private long stalledMicros;
    private boolean wasAtLimit;

    /** Adds the time since the last sample. Returns true if it completes a minute in which the container has hit its limit and stalled. */
    boolean add(long newNanos, long newStalledMicros, boolean hasHitLimit) {
        elapsedNanos += newNanos;
        stalledMicros += Math.max(0, newStalledMicros);
        wasAtLimit |= hasHitLimit;
        if (elapsedNanos < WINDOW_NANOS) {
            return false;
        }
        boolean isStalled = wasAtLimit && TimeUnit.MICROSECONDS.toNanos(stalledMicros) > STALLED_SHARE * elapsedNanos;
        elapsedNanos = 0;
        stalledMicros = 0;
        wasAtLimit = false;
        return isStalled;
    }
}
