package io.kubepods.oom.log;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.function.LongSupplier;

/**
 * Converts the timestamps of the kernel log to CLOCK_MONOTONIC. They come from local_clock() (kernel/printk/printk.c,
 * Linux 6.12), which no system call returns. That clock starts with CLOCK_MONOTONIC, but NTP does not correct it, so
 * the two can be minutes apart after some months. Each new record corrects the offset, because it was written between
 * two reads. For example, the log is read at 9,000 s and 9,060 s. A new record stamped 7,000 s is dated 9,000 s.
 */
public final class LogClock {
    private final LongSupplier monotonic; // System.nanoTime(), the same for all agents of one boot
    private long offsetNanos; // CLOCK_MONOTONIC minus the log's clock
    private long readAtNanos;
    private boolean hasRead;

    /**
     * The clock in the state file.
     *
     * @param readAtNanos CLOCK_MONOTONIC when the log was read up to the saved position
     * @param logOffsetNanos CLOCK_MONOTONIC minus the clock of the kernel log
     */
    public record Saved(long readAtNanos, long logOffsetNanos) {
        /** The clock at the boot, when both clocks are 0. */
        public static final Saved AT_BOOT = new Saved(0, 0);
    }

    public LogClock(LongSupplier monotonic) {
        this.monotonic = monotonic;
    }

    /** Returns the monotonic time of a new record in nanoseconds, and corrects the offset by that record. */
    public long align(long timestampUsec) {
        long now = monotonic.getAsLong();
        long ageNanos = Math.max(0, now - (timestampUsec * 1_000 + offsetNanos));
        long writtenAtNanos = now - (hasRead ? Math.min(ageNanos, sinceRead(now)) : ageNanos);
        offsetNanos = writtenAtNanos - timestampUsec * 1_000;
        return writtenAtNanos;
    }

    /** Returns the monotonic time of an old record, in nanoseconds. */
    public long convert(long timestampUsec) {
        return timestampUsec * 1_000 + offsetNanos;
    }

    /** Notes that all records that existed at this monotonic time were read. */
    public void readUntil(long nanos) {
        readAtNanos = nanos;
        hasRead = true;
    }

    /** Returns the nanoseconds since this agent or the previous one last read the log; 0 if that is not known. */
    public long sinceRead(long now) {
        return hasRead ? Math.max(0, now - readAtNanos) : 0;
    }

    /** Converts a monotonic time to the wall clock, whose current time is {@code nowMillis}. */
    public Instant toInstant(long nanos, long nowMillis) {
        return Instant.ofEpochMilli(nowMillis)
                .minusNanos(monotonic.getAsLong() - nanos)
                .truncatedTo(ChronoUnit.MILLIS);
    }

    public Saved save() {
        return saveAsOf(readAtNanos);
    }

    public Saved saveAsOf(long nanos) {
        return new Saved(nanos, offsetNanos);
    }

    public void restore(Saved saved) {
        offsetNanos = saved.logOffsetNanos();
        readUntil(saved.readAtNanos());
    }
}
