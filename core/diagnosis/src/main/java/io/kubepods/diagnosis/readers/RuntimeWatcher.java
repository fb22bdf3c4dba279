package io.kubepods.diagnosis.readers;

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
import io.kubepods.diagnosis.needs.UsageObserver;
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
    private static final long SECOND = TimeUnit.SECONDS.toNanos(1);

    /** A script may start the runtime late, or run a helper on it first. So a new container is searched again whenever its age has doubled. */
    private static final long YOUNG_NANOS = 4 * UsageObserver.MINUTE_NANOS;

    private static final long SEARCH_AGAIN_NANOS = 10 * UsageObserver.MINUTE_NANOS;
    private static final int SEARCHES_PER_TICK = 8;

    /** Of one container. Further ones are usually equal workers. */
    private static final int MAX_PROCESSES = 4;

    /** A JVM collects much while its heap grows to its working size. */
    private static final long START_NANOS = UsageObserver.MINUTE_NANOS;

    private static final long THREADS_INTERVAL_NANOS = UsageObserver.MINUTE_NANOS / 3;

    /** Each takes about 10 µs. If many containers are busy, their intervals get longer. */
    private static final int THREAD_READS_PER_SECOND = 40;

    private static final int MAX_SAVED_READS = 25 * THREAD_READS_PER_SECOND;

    private static final class Watched {
        final ContainerDiagnostics observed;
        final ContainerState container;
        final long seenAt;
        final long youngUntil;
        long searchAt;
        boolean isSearchOver;
        boolean mayBeDying;

        @Nullable
        AdaptiveRuntime runtime;

        long searchedBytes;

        long threadsAt;
        long usageMicros = Value.ABSENT;
        long usageAt;

        @Nullable
        ThreadSampler threads;

        Watched(ContainerDiagnostics observed, long now) {
            this.observed = observed;
            container = observed.container();
            seenAt = now;
            youngUntil = now + (container.cgroup().isSeenFromBirth() ? YOUNG_NANOS : 0);
            searchAt = now + (container.cgroup().isSeenFromBirth() ? SECOND / 2 : 0);
            threadsAt = now + (container.cgroup().isSeenFromBirth() ? START_NANOS - THREADS_INTERVAL_NANOS : 0);
        }

        /** NaN at the first call. */
        double coresSinceLastCall(long now) {
            long before = usageMicros;
            usageMicros = container.usageMicros();
            double cores = before < 0 ? Double.NaN : (usageMicros - before) * 1e3 / (now - usageAt);
            usageAt = now;
            return cores;
        }

        /** A launcher may have started the real program, which may not live until the next search. */
        boolean hasDoubled() {
            return runtime != null && searchedBytes > 0 && observed.runtime().usedBytes() > 2 * searchedBytes;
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

    void add(ContainerDiagnostics observed, long now) {
        all.add(new Watched(observed, now));
    }

    void remove(Cgroup cgroup) {
        all.removeIf(each -> each.container.cgroup() == cgroup);
    }

    void tick(long now) {
        int searchesLeft = SEARCHES_PER_TICK;
        for (int i = all.size() - 1; i >= 0 && searchesLeft > 0; i--) { // a new container may not live long
            Watched each = all.get(i);
            if (each.isYoung(now) && (needsSearch(each, now) || each.hasDoubled())) {
                search(each, now);
                searchesLeft--;
            }
        }
        readsLeft = Math.min(MAX_SAVED_READS, readsLeft + Math.max(0, now - tickedAt) / 1e9 * THREAD_READS_PER_SECOND);
        tickedAt = now;
        for (int i = 0; i < all.size() && readsLeft > 0; i++) {
            nextForThreads = (nextForThreads + 1) % all.size();
            Watched each = all.get(nextForThreads);
            if (now - each.threadsAt >= 0) {
                readThreads(each, now);
            }
        }
    }

    /** Searches the older containers, and looks for new threads. Both allocate, so a steady tick does neither. */
    void beforeSample(long now) {
        for (Watched each : all) {
            if (!each.isYoung(now) && needsSearch(each, now)) {
                search(each, now);
            }
            if (each.threads != null && readsLeft > 0 && each.threads.isListOld()) {
                readsLeft -= each.threads.list(reader, finder, procfs, now);
            }
        }
    }

    /** Recommendations look for a runtime too, whenever the memory has grown. */
    private static boolean needsSearch(Watched each, long now) {
        return now - each.searchAt >= 0
                && !each.container.isSandbox()
                && (!each.isSearchOver || name(each.observed.usage().runtime()) != null);
    }

    private void search(Watched each, long now) {
        ContainerState container = each.container;
        RuntimeState state = each.observed.runtime();
        AdaptiveRuntime found = finder.find(container.processes(), AdaptiveRuntime.HIDDEN, now);
        long age = now - each.seenAt;
        boolean isYoung = each.isYoung(now);
        each.searchAt = now + (isYoung ? Math.max(SECOND / 2, age) : SEARCH_AGAIN_NANOS);
        each.searchedBytes = state.usedBytes();
        each.isSearchOver = !isYoung && name(found) == null;
        if (found == AdaptiveRuntime.HIDDEN) {
            return; // or it has just ended, and what was seen before explains why
        }
        int[] pids =
                found == null || name(found) == null ? new int[0] : finder.processes(container.processes(), found, now);
        // Fast growth causes both a search and an OOM kill, whose explanation needs the options of the victim.
        each.mayBeDying =
                !each.mayBeDying && pids.length == 0 && !state.processes().isEmpty();
        if (each.mayBeDying) {
            each.searchAt = now + SECOND / 2;
            each.isSearchOver = false;
            return;
        }
        each.runtime = found;
        state.setProcesses(name(found), pids);
        if (found == AdaptiveRuntime.JVM || found == AdaptiveRuntime.NODE) {
            state.processes().stream()
                    .limit(MAX_PROCESSES)
                    .filter(process -> process.commandLine() == null)
                    .forEach(process ->
                            commandLines.request(process, container.pod().namespace()));
        }
        if (found == AdaptiveRuntime.JVM) {
            readSigns(container, state, now);
        }
    }

    private void readSigns(ContainerState container, RuntimeState state, long now) {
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

    private void readThreads(Watched each, long now) {
        ContainerState container = each.container;
        each.threadsAt = now + THREADS_INTERVAL_NANOS;
        double cores = each.coresSinceLastCall(now);
        double limit = container.effectiveCpuLimit();
        boolean mayBeOneThread = cores >= 0.8 && cores < 1.5 && (Double.isNaN(limit) || limit > 1);
        boolean isBusyJvm = each.runtime == AdaptiveRuntime.JVM
                && (cores >= ThreadUse.MIN_CORES
                        || (cores >= 0 && container.throttling().limitThatThrottles() > 0));
        if (!mayBeOneThread && !isBusyJvm) {
            each.threads = null;
        } else if (each.threads == null || (mayBeOneThread && !each.threads.readsAll)) {
            each.threads = new ThreadSampler(container, mayBeOneThread, now);
            readsLeft -= each.threads.list(reader, finder, procfs, now);
        } else {
            readsLeft -= each.threads.read(reader, now);
        }
        each.observed.runtime().setThreads(each.threads);
    }
}
