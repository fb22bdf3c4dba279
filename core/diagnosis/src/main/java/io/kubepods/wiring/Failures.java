package io.kubepods.wiring;

import io.kubepods.diagnosis.Bug;
import io.kubepods.linux.kernel.OncePerHour;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Keeps a bug in the diagnosis from stopping the exporter. Counts each failure, and logs one an hour. */
public final class Failures {
    private static final Logger log = LoggerFactory.getLogger(Failures.class);

    /** The agent counts as impaired for this long after a failure. Each pod is diagnosed once a minute, so a lasting bug shows without a gap. */
    private static final long IMPAIRED_NANOS = TimeUnit.MINUTES.toNanos(2);

    private final LongSupplier clock;
    private final OncePerHour logged = new OncePerHour();
    private long count;
    private long failedAt;

    Failures(LongSupplier clock) {
        this.clock = clock;
    }

    /** Runs a stage of the diagnosis, and counts its failure instead of throwing it. */
    public void guard(Runnable stage) {
        try {
            stage.run();
        } catch (RuntimeException | Error e) {
            add(Bug.caught("a stage", e));
        }
    }

    public synchronized void add(Bug bug) {
        count++;
        failedAt = clock.getAsLong();
        if (logged.isDue(failedAt)) {
            log.error(
                    "The diagnosis failed, so problems and new alerts may be missing. The kernel's numbers are not affected. Please report this bug.",
                    bug.cause());
        }
    }

    public synchronized long count() {
        return count;
    }

    synchronized boolean isRecent() {
        return count > 0 && clock.getAsLong() - failedAt < IMPAIRED_NANOS;
    }
}
