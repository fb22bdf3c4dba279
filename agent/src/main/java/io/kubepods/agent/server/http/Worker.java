package io.kubepods.agent.server.http;

import io.netty.util.concurrent.DefaultThreadFactory;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One thread with a bounded, fair queue. Scrapes and other tasks each have their own capacity, and take turns. So do
 * the addresses of clients. So a flood of pages delays a scrape by one page, and never displaces it.
 *
 * <p>While other tasks pile up, they get half of the thread's time, so that the tick finds the sampler's lock free.
 * After a page that took 200 ms, the next waiting page starts 200 ms later. Scrapes do not wait for that pause.
 */
final class Worker<T extends Worker.Task> {
    private static final Logger LOG = LoggerFactory.getLogger(Worker.class);
    private static final long MAX_PAUSE_NANOS = TimeUnit.SECONDS.toNanos(1);

    interface Task {
        Client client();

        /** Called instead of the work if the queue has no room. */
        void refuse();
    }

    private final int capacity;
    private final Consumer<T> work;
    private final LongSupplier clock;
    /** Starts with the first task. It is a daemon, because a task that hangs in the kernel must not keep the process from ending. */
    private final Thread thread;

    /** The tasks of each client. The client that has waited longest for its turn is first. Guarded by this, as are the fields below. */
    private final Map<Client, Deque<T>> queues = new LinkedHashMap<>();

    private boolean wasLastTaskScrape;
    private long pausedUntilNanos;
    private boolean isClosed;

    Worker(String name, ServerLimits limits, Consumer<T> work) {
        this.work = work;
        capacity = limits.queued;
        clock = limits.nanos;
        pausedUntilNanos = clock.getAsLong();
        thread = new DefaultThreadFactory(name, true).newThread(this::run);
    }

    /** Queues a task. If the queue is full, refuses the newest task of the client with the most tasks of this kind. */
    void add(T task) {
        T displaced = enqueue(task);
        if (displaced != null) {
            displaced.refuse();
        }
    }

    /** Queues a task, and returns the task to refuse; null if there is room. After {@link #close}, all are refused. */
    private synchronized @Nullable T enqueue(T task) {
        if (isClosed) {
            return task;
        }
        if (thread.getState() == Thread.State.NEW) {
            thread.start();
        }
        Deque<T> longest = queues.computeIfAbsent(task.client(), _ -> new ArrayDeque<>());
        longest.add(task);
        int queuedOfKind = 0;
        for (Map.Entry<Client, Deque<T>> each : queues.entrySet()) {
            if (each.getKey().isScrape() == task.client().isScrape()) {
                queuedOfKind += each.getValue().size();
                longest = each.getValue().size() > longest.size() ? each.getValue() : longest;
            }
        }
        T displaced = queuedOfKind > capacity ? longest.removeLast() : null;
        queues.values().removeIf(Deque::isEmpty);
        notifyAll();
        return displaced;
    }

    /** Removes and returns the waiting tasks that match. */
    synchronized List<T> take(Predicate<T> matches) {
        List<T> taken = new ArrayList<>();
        queues.values().forEach(tasks -> tasks.removeIf(task -> matches.test(task) && taken.add(task)));
        queues.values().removeIf(Deque::isEmpty);
        return taken;
    }

    private void run() {
        try {
            for (T task = awaitNextTask(); task != null; task = awaitNextTask()) {
                long start = clock.getAsLong();
                try {
                    work.accept(task);
                } catch (Throwable e) { // without this thread, no scrape would be answered again
                    LOG.warn("Cannot answer a request.", e);
                }
                if (!task.client().isScrape()) {
                    pauseIfOthersWait(start);
                }
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt(); // closed
        }
    }

    /** If tasks other than scrapes wait, pauses them for as long as the task since {@code start} took, at most 1 s. */
    private synchronized void pauseIfOthersWait(long start) {
        if (firstWaitingClient(/* isScrape= */ false) != null) {
            long now = clock.getAsLong();
            pausedUntilNanos = now + Math.min(now - start, MAX_PAUSE_NANOS);
        }
    }

    /** Waits for a task. Returns null after {@link #close}. */
    private synchronized @Nullable T awaitNextTask() throws InterruptedException {
        while (!isClosed) {
            long pauseNanos = pausedUntilNanos - clock.getAsLong();
            Client scrape = firstWaitingClient(/* isScrape= */ true);
            Client other = pauseNanos > 0 ? null : firstWaitingClient(/* isScrape= */ false);
            boolean isTurnOfOther = scrape == null || (wasLastTaskScrape && other != null);
            Client client = isTurnOfOther ? other : scrape;
            if (client != null) {
                wasLastTaskScrape = client.isScrape();
                Deque<T> tasks = Objects.requireNonNull(queues.remove(client));
                if (tasks.size() > 1) {
                    queues.put(client, tasks); // the client goes to the end of the line
                }
                return tasks.remove();
            }
            TimeUnit.NANOSECONDS.timedWait(this, pauseNanos > 0 ? pauseNanos : Long.MAX_VALUE);
        }
        return null;
    }

    private @Nullable Client firstWaitingClient(boolean isScrape) {
        return queues.keySet().stream()
                .filter(client -> client.isScrape() == isScrape)
                .findFirst()
                .orElse(null);
    }

    /** Interrupts the running task, and drops the others. */
    synchronized void close() {
        isClosed = true;
        queues.clear();
        thread.interrupt();
    }

    /** Waits for the thread to end. Returns false if the running task has not ended in time. */
    boolean awaitEnd(int seconds) throws InterruptedException {
        TimeUnit.SECONDS.timedJoin(thread, seconds);
        return !thread.isAlive();
    }
}
