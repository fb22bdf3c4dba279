package io.kubepods.measure;

import io.kubepods.linux.kernel.OncePerHour;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Keeps a bug in the diagnosis or the audit from stopping the exporter. Counts each failure, and logs one an hour. */
public final class Failures {
    private static final Logger log = LoggerFactory.getLogger(Failures.class);

    /** How long a failure is recent. Each pod is diagnosed once a minute, so a lasting bug shows without a gap. */
    private static final long RECENT_NANOS = TimeUnit.MINUTES.toNanos(2);

    private final LongSupplier clock;
    private final OncePerHour logLimiter = new OncePerHour();
    private long count;
    private long failedAt;

    public Failures(LongSupplier clock) {
        this.clock = clock;
    }

    /** Runs a stage, and counts its failure instead of throwing it. */
    public void guard(Runnable stage) {
        try {
            stage.run();
        } catch (RuntimeException | Error e) {
            add(e);
        }
    }

    /**
     * Rethrows an {@link OutOfMemoryError}, because only a restart cures it. A stack overflow or a broken class is not
     * fatal, and costs only its stage.
     */
    public static void throwIfFatal(Throwable cause) {
        if (cause instanceof OutOfMemoryError fatal) {
            throw fatal;
        }
    }

    public synchronized void add(Throwable cause) {
        throwIfFatal(cause);
        count++;
        failedAt = clock.getAsLong();
        if (logLimiter.isDue(failedAt)) {
            log.error(
                    "The diagnosis failed, so drift, problems and new alerts may be missing. The kernel's numbers are not affected. Please report this bug.",
                    cause);
        }
    }

    public synchronized long count() {
        return count;
    }

    /** Returns true if a stage has failed in the last two minutes. The agent then counts as impaired. */
    public synchronized boolean isRecent() {
        return count > 0 && clock.getAsLong() - failedAt < RECENT_NANOS;
    }
}
