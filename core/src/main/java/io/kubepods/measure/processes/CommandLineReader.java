package io.kubepods.measure.processes;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.kubepods.model.runtime.Option;
import io.kubepods.model.runtime.OptionParser;
import io.kubepods.model.runtime.RuntimeState;
import java.io.BufferedInputStream;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Reads the options in /proc/PID/cmdline on other threads. The kernel copies this file from the process's memory, which can block forever. A
 * namespace gets one thread at a time, so that it cannot block the others.
 */
final class CommandLineReader {
    /** A class path can be long. */
    private static final int MAX_BYTES = 128 << 10;

    private static final int MAX_THREADS = 8;

    private static final int MAX_WAITING = 256;

    private record Request(int pid, RuntimeState state) {}

    private final Path procfs;

    /** Has an entry while a thread works for the namespace. */
    private final Map<String, Queue<Request>> waiting = new HashMap<>();

    /** Idle threads end, so there is nothing to close. */
    private Executor threads =
            new ThreadPoolExecutor(0, MAX_THREADS, 10, TimeUnit.SECONDS, new SynchronousQueue<>(), task -> {
                Thread thread = new Thread(task, "command lines");
                thread.setDaemon(true);
                return thread;
            });

    CommandLineReader(Path procfs) {
        this.procfs = procfs;
    }

    void use(Executor executor) {
        threads = executor;
    }

    /** Drops the request if too many are waiting. */
    synchronized void request(int pid, String namespace, RuntimeState state) {
        Queue<Request> queue = waiting.computeIfAbsent(namespace, unused -> new ArrayDeque<>());
        boolean isIdle = queue.isEmpty();
        if (queue.size() < MAX_WAITING) {
            queue.add(new Request(pid, state));
        }
        if (isIdle) {
            try {
                threads.execute(() -> readAll(namespace, queue));
            } catch (RejectedExecutionException e) {
                waiting.remove(namespace);
            }
        }
    }

    private void readAll(String namespace, Queue<Request> queue) {
        for (Request next = first(queue); next != null; next = afterFirst(namespace, queue)) {
            Map<Option, Double> options = read(next.pid);
            if (options != null) {
                next.state.setCommandLine(options);
            }
        }
    }

    private synchronized @Nullable Request first(Queue<Request> queue) {
        return queue.peek();
    }

    private synchronized @Nullable Request afterFirst(String namespace, Queue<Request> queue) {
        queue.remove();
        if (queue.isEmpty()) {
            waiting.remove(namespace);
        }
        return queue.peek();
    }

    private @Nullable Map<Option, Double> read(int pid) {
        try (InputStream file = new BufferedInputStream(
                new FileInputStream(procfs.resolve(pid + "/cmdline").toFile()))) {
            byte[] bytes = file.readNBytes(MAX_BYTES);
            String text = new String(bytes, ISO_8859_1) + (bytes.length < MAX_BYTES ? "" : "\0" + OptionParser.HIDDEN);
            return OptionParser.ofCommandLine(List.of(text.split("\0", -1)));
        } catch (IOException e) {
            return null; // the process has ended
        }
    }
}
