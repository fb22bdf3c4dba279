package io.kubepods.agent;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs a task, the tick, at a fixed rate on its own thread, and a short task more often. Late ticks are skipped. A
 * failed tick is counted and the next one runs, unless the JVM has run out of memory.
 *
 * <p>With an interval of 1 s, a tick that begins at 0 s and takes 2.5 s skips two ticks. The next one begins at 3 s.
 */
final class TickLoop implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(TickLoop.class);
    private static final long CLOSE_TIMEOUT_MILLIS = 5_000;

    private final Runnable tick;
    private final LongSupplier shortTask;
    private long shortTaskDueNanos;
    private final long intervalNanos;
    private final Thread thread = new Thread(this::run, "tick");
    private final AtomicLong failures = new AtomicLong();
    private final AtomicLong skipped = new AtomicLong();
    private volatile long lagNanos;
    private volatile long tickBeganAtNanos;
    private volatile boolean hasTicked;
    private volatile boolean closed;

    /** Creates the loop. {@code shortTask} returns the nanoseconds to its next run, and goes first if both are due. */
    TickLoop(Duration interval, Runnable tick, LongSupplier shortTask) {
        this.tick = tick;
        this.shortTask = shortTask;
        intervalNanos = interval.toNanos();
        thread.setDaemon(true);
    }

    void start() {
        tickBeganAtNanos = System.nanoTime();
        thread.start();
    }

    private void run() {
        long tickDueNanos = System.nanoTime();
        shortTaskDueNanos = tickDueNanos;
        while (!closed) {
            long now = System.nanoTime();
            if (now - shortTaskDueNanos >= 0) {
                runCatching(this::runShortTask);
            }
            if (now < tickDueNanos) {
                now = System.nanoTime();
                LockSupport.parkNanos(Math.min(tickDueNanos - now, shortTaskDueNanos - now));
                continue;
            }
            lagNanos = now - tickDueNanos;
            tickBeganAtNanos = now;
            if (runCatching(tick)) {
                hasTicked = true;
            }
            tickDueNanos += intervalNanos;
            long lateNanos = System.nanoTime() - tickDueNanos;
            if (lateNanos > 0) {
                long missedTicks = Math.ceilDiv(lateNanos, intervalNanos);
                skipped.addAndGet(missedTicks);
                tickDueNanos += missedTicks * intervalNanos;
            }
        }
    }

    private void runShortTask() {
        long dueNanos = shortTaskDueNanos;
        shortTaskDueNanos = dueNanos + intervalNanos; // applies if the task throws
        long nextNanos = dueNanos + shortTask.getAsLong();
        shortTaskDueNanos = nextNanos - System.nanoTime() > 0
                ? nextNanos
                : nextNanos + System.nanoTime() - dueNanos; // missed runs are not repeated
    }

    /** Runs a task, and returns false if it throws. Counts each failure, and logs the first. */
    private boolean runCatching(Runnable part) {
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

    /** Returns how much later than planned the last tick began. */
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

    /** Returns true if the thread lives, and the last tick began within {@code maxAge} or within ten intervals. */
    boolean isAlive(Duration maxAge) {
        return thread.isAlive()
                && System.nanoTime() - tickBeganAtNanos < Math.max(maxAge.toNanos(), 10 * intervalNanos);
    }

    @Override
    public void close() {
        closed = true;
        LockSupport.unpark(thread);
        try {
            thread.join(CLOSE_TIMEOUT_MILLIS); // limited, because a read may hang in the kernel
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }
}
