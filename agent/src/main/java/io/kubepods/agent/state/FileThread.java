package io.kubepods.agent.state;

import static java.util.concurrent.TimeUnit.MILLISECONDS;

import io.netty.util.concurrent.DefaultThreadFactory;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads or writes a file on another thread, because a disk or a network mount can block forever. The caller waits only briefly. While a
 * task still runs, later ones are skipped, so the caller must repeat them regularly.
 *
 * <p>Used by one thread at a time.
 */
public final class FileThread implements Executor {
    private static final Logger log = LoggerFactory.getLogger(FileThread.class);
    private static final long WAIT_MILLIS = 200;
    private static final long LAST_WAIT_MILLIS = 1_000;
    private static final int SKIPS_WHEN_HUNG = 10;

    private final String fileLabel;
    private final long waitMillis;
    private final ExecutorService thread;
    private Future<?> running = CompletableFuture.completedFuture(null);
    private long skippedTasks;

    /** Creates a thread whose caller waits up to 200 ms. The label is for the log, as in "state file". */
    public FileThread(String fileLabel) {
        this(fileLabel, WAIT_MILLIS);
    }

    public FileThread(String fileLabel, long waitMillis) {
        this.fileLabel = fileLabel;
        this.waitMillis = waitMillis;
        // The thread ends when it is idle, so there is nothing to close.
        thread = new ThreadPoolExecutor(
                0, 1, 1, TimeUnit.MINUTES, new LinkedBlockingQueue<>(), new DefaultThreadFactory(fileLabel, true));
    }

    /** Returns a thread whose caller does not wait, because a sync can take long. The next call reports a failure. */
    public static FileThread withoutWaiting(String fileLabel) {
        return new FileThread(fileLabel, 0);
    }

    /** Returns a thread whose caller waits however long a task takes. Use it with simulated time. */
    public static FileThread withoutTimeout(String fileLabel) {
        return new FileThread(fileLabel, Long.MAX_VALUE);
    }

    /** Starts the task and waits briefly for it. Skips the task if the previous one still runs. */
    @Override
    public void execute(Runnable task) {
        if (running.isDone()) {
            skippedTasks = 0;
            await(0); // reports a task that has failed after its caller stopped waiting
            running = thread.submit(task);
            await(waitMillis);
        } else if (++skippedTasks == SKIPS_WHEN_HUNG) {
            log.warn("Access to the {} hangs or is very slow. Metrics continue. Check its disk or mount.", fileLabel);
        }
    }

    /** Runs a task after the current one, and waits longer for it. Call when the agent stops. */
    void executeLast(Runnable task) {
        running = thread.submit(task);
        await(Math.max(waitMillis, LAST_WAIT_MILLIS));
    }

    boolean isBusy() {
        return !running.isDone();
    }

    boolean isHung() {
        return isBusy() && skippedTasks >= SKIPS_WHEN_HUNG;
    }

    private void await(long millis) {
        try {
            running.get(millis, MILLISECONDS);
        } catch (TimeoutException _) {
            // The task continues in the background.
        } catch (ExecutionException e) {
            running = CompletableFuture.completedFuture(null);
            throw new IllegalStateException("Access to the " + fileLabel + " failed", e.getCause());
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }
}
