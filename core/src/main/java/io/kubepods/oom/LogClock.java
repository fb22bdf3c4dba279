package io.kubepods.oom;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.function.LongSupplier;

/**
 * Converts the timestamps of the kernel log. They come from local_clock() (kernel/printk/printk.c, Linux 6.12), which no system call returns.
 * It starts with CLOCK_MONOTONIC, but NTP does not correct it, so the two can be minutes apart after some months. Each record corrects the
 * offset, because it was written after the previous read of the log, and before this one.
 */
final class LogClock {
    private final LongSupplier monotonic;
    private long offsetNanos;
    private long readAt;
    private boolean hasRead;

    /** @param monotonic {@link System#nanoTime()}, which is CLOCK_MONOTONIC, and the same for all agents of one boot */
    LogClock(LongSupplier monotonic) {
        this.monotonic = monotonic;
    }

    /** Returns the monotonic time of a new record, in nanoseconds. */
    long align(long timestampUsec) {
        long now = monotonic.getAsLong();
        long age = Math.max(0, now - (timestampUsec * 1_000 + offsetNanos));
        long writtenAt = now - (hasRead ? Math.min(age, sinceRead(now)) : age);
        offsetNanos = writtenAt - timestampUsec * 1_000;
        return writtenAt;
    }

    /** Returns the monotonic time of an old record, in nanoseconds. */
    long convert(long timestampUsec) {
        return timestampUsec * 1_000 + offsetNanos;
    }

    /** Call when all records that existed at this time were read. */
    void readUntil(long nanos) {
        readAt = nanos;
        hasRead = true;
    }

    /** Returns the nanoseconds since this agent or the previous one last read the log; 0 if that is not known. */
    long sinceRead(long now) {
        return hasRead ? Math.max(0, now - readAt) : 0;
    }

    Instant toInstant(long nanos, long nowMillis) {
        return Instant.ofEpochMilli(nowMillis)
                .minusNanos(monotonic.getAsLong() - nanos)
                .truncatedTo(ChronoUnit.MILLIS);
    }

    OomState.Clock save() {
        return saveAsOf(readAt);
    }

    OomState.Clock saveAsOf(long nanos) {
        return new OomState.Clock(nanos, offsetNanos);
    }

    void restore(OomState.Clock saved) {
        offsetNanos = saved.logOffsetNanos();
        readUntil(saved.readAtNanos());
    }
}
