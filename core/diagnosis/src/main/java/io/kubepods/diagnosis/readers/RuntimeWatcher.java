package io.kubepods.diagnosis.readers;

import io.kubepods.diagnosis.needs.UsageObserver;
import io.kubepods.linux.cgroup.Cgroup;
import io.kubepods.linux.cgroup.Value;
import io.kubepods.linux.kernel.ValueReader;
import io.kubepods.linux.procfs.AdaptiveRuntime;
import io.kubepods.linux.procfs.JvmReader;
import io.kubepods.linux.procfs.RuntimeFinder;
import io.kubepods.measure.node.ContainerState;
import io.kubepods.model.runtime.JvmSigns;
import io.kubepods.model.runtime.RuntimeFacts;
import io.kubepods.model.runtime.RuntimeState;
import io.kubepods.model.runtime.ThreadUse;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Finds the runtimes of containers, and measures the threads of the busy ones. It fills their {@link RuntimeState}.
 * A runtime that lives for less than a minute can be missed, because it may start and exit between two searches.
 */
final class RuntimeWatcher {
    private static final long SECOND_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** How long a new container is young: it is then searched whenever its age has doubled. */
    private static final long YOUNG_NANOS = 4 * UsageObserver.MINUTE_NANOS;

    private static final long SEARCH_AGAIN_NANOS = 10 * UsageObserver.MINUTE_NANOS;
    private static final int SEARCHES_PER_TICK = 8;

    /** The most processes of one container whose options are read. Further ones are usually equal workers. */
    private static final int MAX_PROCESSES = 4;

    /** The time before a new container's threads are measured. A JVM collects much while its heap grows. */
    private static final long START_NANOS = UsageObserver.MINUTE_NANOS;

    private static final long THREADS_INTERVAL_NANOS = UsageObserver.MINUTE_NANOS / 3;

    /** The budget for reads of threads, about 10 µs each. If many containers are busy, their intervals get longer. */
    private static final int THREAD_READS_PER_SECOND = 40;

    private static final int MAX_SAVED_READS = 25 * THREAD_READS_PER_SECOND;

    private static final class Watched {
        final ContainerDiagnostics diagnostics;
        final ContainerState container;
        final long seenAt;
        final long youngUntil;
        long searchDueAt;
        boolean isSearchOver;
        boolean mayBeDying;

        @Nullable
        AdaptiveRuntime runtime;

        long bytesAtSearch;

        long threadsDueAt;
        long usageMicros = Value.ABSENT;
        long usageAt;

        @Nullable
        ThreadSampler threads;

        Watched(ContainerDiagnostics diagnostics, long now) {
            this.diagnostics = diagnostics;
            container = diagnostics.container();
            seenAt = now;
            youngUntil = now + (container.cgroup().isSeenFromBirth() ? YOUNG_NANOS : 0);
            searchDueAt = now + (container.cgroup().isSeenFromBirth() ? SECOND_NANOS / 2 : 0);
            threadsDueAt = now + (container.cgroup().isSeenFromBirth() ? START_NANOS - THREADS_INTERVAL_NANOS : 0);
        }

        /** Returns the container's average CPU use since the last call; NaN at the first call. */
        double coresSinceLastCall(long now) {
            long before = usageMicros;
            usageMicros = container.usageMicros();
            double cores = before < 0 ? Double.NaN : (usageMicros - before) * 1e3 / (now - usageAt);
            usageAt = now;
            return cores;
        }

        /** True if the memory has doubled since the search. A launcher may have started a short-lived program. */
        boolean hasMemoryDoubled() {
            return runtime != null && bytesAtSearch > 0 && diagnostics.runtime().usedBytes() > 2 * bytesAtSearch;
        }

        boolean isYoung(long now) {
            return now - youngUntil < 0;
        }
    }

    private final ValueReader reader;
    private final RuntimeFinder finder;
    private final Path procfs;
    private final CommandLineReader commandLines;
    private final JvmReader jvms;
    private final List<Watched> all = new ArrayList<>();
    private double readsLeft = MAX_SAVED_READS;
    private long tickedAt;
    private int nextForThreads;

    RuntimeWatcher(ValueReader reader, RuntimeFinder finder, Path procfs) {
        this.reader = reader;
        this.finder = finder;
        this.procfs = procfs;
        commandLines = new CommandLineReader(procfs);
        jvms = new JvmReader(reader, procfs);
    }

    /** For simulated time, in which a tick waits for its files. */
    void readCommandLinesOn(Executor executor) {
        commandLines.use(executor);
    }

    void add(ContainerDiagnostics diagnostics, long now) {
        all.add(new Watched(diagnostics, now));
    }

    void remove(Cgroup cgroup) {
        all.removeIf(watched -> watched.container.cgroup() == cgroup);
    }

    void tick(long now) {
        int searchesLeft = SEARCHES_PER_TICK;
        for (int i = all.size() - 1; i >= 0 && searchesLeft > 0; i--) { // a new container may not live long
            Watched watched = all.get(i);
            if (watched.isYoung(now) && (needsSearch(watched, now) || watched.hasMemoryDoubled())) {
                search(watched, now);
                searchesLeft--;
            }
        }
        readsLeft = Math.min(MAX_SAVED_READS, readsLeft + Math.max(0, now - tickedAt) / 1e9 * THREAD_READS_PER_SECOND);
        tickedAt = now;
        for (int i = 0; i < all.size() && readsLeft > 0; i++) {
            nextForThreads = (nextForThreads + 1) % all.size();
            Watched watched = all.get(nextForThreads);
            if (now - watched.threadsDueAt >= 0) {
                readThreads(watched, now);
            }
        }
    }

    /** Searches the older containers, and looks for new threads. Both allocate, so a steady tick does neither. */
    void beforeSample(long now) {
        for (Watched watched : all) {
            if (!watched.isYoung(now) && needsSearch(watched, now)) {
                search(watched, now);
            }
            if (watched.threads != null && readsLeft > 0 && watched.threads.isListOld()) {
                readsLeft -= watched.threads.list(reader, finder, procfs, now);
            }
        }
    }

    /** Returns true if a search is due. Searches that were over resume if the advice's own search finds a runtime. */
    private static boolean needsSearch(Watched watched, long now) {
        return now - watched.searchDueAt >= 0
                && !watched.container.isSandbox()
                && (!watched.isSearchOver || name(watched.diagnostics.usage().runtime()) != null);
    }

    /** Looks for the container's runtime and its processes, reads their options, and schedules the next search. */
    private void search(Watched watched, long now) {
        ContainerState container = watched.container;
        RuntimeState state = watched.diagnostics.runtime();
        AdaptiveRuntime found = finder.find(container.processes(), AdaptiveRuntime.HIDDEN, now);
        long ageNanos = now - watched.seenAt;
        boolean isYoung = watched.isYoung(now);
        // A script may start the runtime late, or run a helper on it first.
        watched.searchDueAt = now + (isYoung ? Math.max(SECOND_NANOS / 2, ageNanos) : SEARCH_AGAIN_NANOS);
        watched.bytesAtSearch = state.usedBytes();
        watched.isSearchOver = !isYoung && name(found) == null;
        if (found == AdaptiveRuntime.HIDDEN) {
            return; // the processes are hidden or have just exited. The earlier findings may explain that exit.
        }
        int[] pids =
                found == null || name(found) == null ? new int[0] : finder.processes(container.processes(), found, now);
        // Vanished processes are kept for one more search, because the explanation of an OOM kill needs the victim's
        // options. Fast growth causes both a search and such a kill.
        watched.mayBeDying =
                !watched.mayBeDying && pids.length == 0 && !state.processes().isEmpty();
        if (watched.mayBeDying) {
            watched.searchDueAt = now + SECOND_NANOS / 2;
            watched.isSearchOver = false;
            return;
        }
        watched.runtime = found;
        state.setProcesses(name(found), pids);
        if (found == AdaptiveRuntime.JVM || found == AdaptiveRuntime.NODE) {
            state.processes().stream()
                    .limit(MAX_PROCESSES)
                    .filter(process -> process.commandLine() == null)
                    .forEach(process ->
                            commandLines.request(process, container.pod().namespace()));
        }
        if (found == AdaptiveRuntime.JVM) {
            readJvmSigns(container, state, now);
        }
    }

    private void readJvmSigns(ContainerState container, RuntimeState state, long now) {
        List<String> threadNames = finder.threadNames(container.processes(), now);
        state.processes().stream().limit(MAX_PROCESSES).forEach(process -> {
            JvmSigns signs = jvms.read(process.pid(), threadNames, now);
            if (signs != null) {
                process.setSigns(signs);
            }
        });
    }

    private static @Nullable String name(@Nullable AdaptiveRuntime runtime) {
        if (runtime == null) {
            return null;
        }
        return switch (runtime) {
            case JVM -> RuntimeFacts.JVM;
            case NODE -> RuntimeFacts.NODE;
            case DOTNET -> RuntimeFacts.DOTNET;
            default -> null;
        };
    }

    /** Measures the threads if the container is a busy JVM, or uses about one core, which may be a single thread. */
    private void readThreads(Watched watched, long now) {
        ContainerState container = watched.container;
        watched.threadsDueAt = now + THREADS_INTERVAL_NANOS;
        double cores = watched.coresSinceLastCall(now);
        double limit = container.effectiveCpuLimit();
        boolean mayBeOneThread = cores >= 0.8 && cores < 1.5 && (Double.isNaN(limit) || limit > 1);
        boolean isBusyJvm = watched.runtime == AdaptiveRuntime.JVM
                && (cores >= ThreadUse.MIN_CORES
                        || (cores >= 0 && container.throttling().limitThatThrottles() > 0));
        if (!mayBeOneThread && !isBusyJvm) {
            watched.threads = null;
        } else if (watched.threads == null || (mayBeOneThread && !watched.threads.readsAll)) {
            watched.threads = new ThreadSampler(container, mayBeOneThread, now);
            readsLeft -= watched.threads.list(reader, finder, procfs, now);
        } else {
            readsLeft -= watched.threads.read(reader, now);
        }
        watched.diagnostics.runtime().setThreads(watched.threads);
    }
}
