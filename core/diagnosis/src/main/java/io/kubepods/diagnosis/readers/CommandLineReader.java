package io.kubepods.diagnosis.readers;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.kubepods.model.runtime.Option;
import io.kubepods.model.runtime.OptionParser;
import io.kubepods.model.runtime.RuntimeProcess;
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
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Reads the options in /proc/PID/cmdline on other threads. The kernel copies this file from the process's memory, which can block forever. A
 * namespace gets one thread at a time, so that it cannot block the others.
 */
final class CommandLineReader {
    /** The most bytes to read of one command line. A class path can be long. */
    private static final int MAX_BYTES = 128 << 10;

    static final int MAX_THREADS = 8;

    private static final int MAX_QUEUE_LENGTH = 1_024;

    private static final int MAX_WAITING_NAMESPACES = 1_024;

    private final Path procfs;

    /** The processes to read, by Kubernetes namespace. An entry exists while a thread works for the namespace. */
    private final Map<String, Queue<RuntimeProcess>> waiting = new HashMap<>();

    private Executor threads = pool();

    CommandLineReader(Path procfs) {
        this.procfs = procfs;
    }

    /** Creates the threads. Idle threads exit, so there is nothing to close. */
    private static Executor pool() {
        ThreadPoolExecutor pool = new ThreadPoolExecutor(
                MAX_THREADS,
                MAX_THREADS,
                10,
                TimeUnit.SECONDS,
                new LinkedBlockingQueue<>(MAX_WAITING_NAMESPACES),
                task -> {
                    Thread thread = new Thread(task, "command lines");
                    thread.setDaemon(true);
                    return thread;
                });
        pool.allowCoreThreadTimeOut(true);
        return pool;
    }

    void use(Executor executor) {
        threads = executor;
    }

    /** Queues a read that will set the process's command line. Drops the request if too many are waiting. */
    synchronized void request(RuntimeProcess process, String namespace) {
        Queue<RuntimeProcess> queue = waiting.computeIfAbsent(namespace, _ -> new ArrayDeque<>());
        boolean isIdle = queue.isEmpty();
        if (queue.size() < MAX_QUEUE_LENGTH) {
            queue.add(process);
        }
        if (isIdle) {
            try {
                threads.execute(() -> readAll(namespace, queue));
            } catch (RejectedExecutionException _) {
                waiting.remove(namespace);
            }
        }
    }

    private void readAll(String namespace, Queue<RuntimeProcess> queue) {
        for (RuntimeProcess next = first(queue); next != null; next = advance(namespace, queue)) {
            Map<Option, Double> options = read(next.pid());
            if (options != null) {
                next.setCommandLine(options);
            }
        }
    }

    private synchronized @Nullable RuntimeProcess first(Queue<RuntimeProcess> queue) {
        return queue.peek();
    }

    private synchronized @Nullable RuntimeProcess advance(String namespace, Queue<RuntimeProcess> queue) {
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
        } catch (IOException _) {
            return null; // the process has ended
        }
    }
}
