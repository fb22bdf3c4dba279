package io.kubepods.agent;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs a task at a fixed rate on its own thread, and a short one more often. Late ticks are skipped. A failed tick is counted and the
 * next one runs, unless the JVM has run out of memory.
 */
final class TickLoop implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(TickLoop.class);
    private static final long CLOSE_MILLIS = 5_000;

    private final Runnable work;
    private final LongSupplier step;
    private long stepDue;
    private final long intervalNanos;
    private final Thread thread = new Thread(this::run, "tick");
    private final AtomicLong failures = new AtomicLong();
    private final AtomicLong skipped = new AtomicLong();
    private volatile long lagNanos;
    private volatile long beganAt;
    private volatile boolean hasTicked;
    private volatile boolean closed;

    /** @param step runs also between ticks, and before the tick if both are due. Returns the nanoseconds until its next run */
    TickLoop(Duration interval, Runnable work, LongSupplier step) {
        this.work = work;
        this.step = step;
        intervalNanos = interval.toNanos();
        thread.setDaemon(true);
    }

    void start() {
        beganAt = System.nanoTime();
        thread.start();
    }

    private void run() {
        long due = System.nanoTime();
        stepDue = due;
        while (!closed) {
            long now = System.nanoTime();
            if (now - stepDue >= 0) {
                attempt(this::step);
            }
            if (now < due) {
                now = System.nanoTime();
                LockSupport.parkNanos(Math.min(due - now, stepDue - now));
                continue;
            }
            lagNanos = now - due;
            beganAt = now;
            if (attempt(work)) {
                hasTicked = true;
            }
            due += intervalNanos;
            long late = System.nanoTime() - due;
            if (late > 0) {
                long missed = Math.ceilDiv(late, intervalNanos);
                skipped.addAndGet(missed);
                due += missed * intervalNanos;
            }
        }
    }

    private void step() {
        long due = stepDue;
        stepDue = due + intervalNanos; // if it fails
        long next = due + step.getAsLong();
        stepDue = next - System.nanoTime() > 0
                ? next
                : next + System.nanoTime() - due; // does not make up for what it missed
    }

    private boolean attempt(Runnable part) {
        try {
            part.run();
            return true;
        } catch (RuntimeException | Error e) {
            if (failures.getAndIncrement() == 0) {
                log.error("A tick failed. Further failures are only counted in kubepods_agent_tick_failures_total.", e);
            }
            if (e instanceof OutOfMemoryError) {
                throw e; // /healthz fails, and the kubelet restarts the agent
            }
            return false;
        }
    }

    double lagSeconds() {
        return lagNanos / 1e9;
    }

    long failures() {
        return failures.get();
    }

    long skipped() {
        return skipped.get();
    }

    boolean hasTicked() {
        return hasTicked;
    }

    /** True if the thread lives and the last tick began recently. */
    boolean isAlive(Duration maxAge) {
        return thread.isAlive() && System.nanoTime() - beganAt < Math.max(maxAge.toNanos(), 10 * intervalNanos);
    }

    @Override
    public void close() {
        closed = true;
        LockSupport.unpark(thread);
        try {
            thread.join(CLOSE_MILLIS); // limited, because a read may hang in the kernel
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }
}
