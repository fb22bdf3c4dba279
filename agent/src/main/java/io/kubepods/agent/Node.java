package io.kubepods.agent;

import io.kubepods.agent.cli.Config;
import io.kubepods.agent.cli.LocalNode;
import io.kubepods.agent.events.VerdictEvents;
import io.kubepods.agent.kube.ApiClient;
import io.kubepods.agent.pods.KubeletStats;
import io.kubepods.agent.pods.PodEvents;
import io.kubepods.agent.pods.PodWatcher;
import io.kubepods.agent.pods.PodsFile;
import io.kubepods.kernel.Errno;
import io.kubepods.kernel.Inotify;
import io.kubepods.kernel.KernelLogDevice;
import io.kubepods.kernel.PosixFiles;
import io.kubepods.kubelet.PodSource;
import io.kubepods.oom.OomIncident;
import io.kubepods.reporter.IncidentReporter;
import io.kubepods.sampler.NodeSampler;
import io.kubepods.storage.DiskSpace;
import io.kubepods.termination.Termination;
import io.kubepods.termination.TerminationCause;
import io.kubepods.termination.Terminations;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Everything that the agent reads: the cgroup files of this machine or the simulated node, pod names and the kernel
 * log.
 */
public final class Node implements LocalNode {
    private static final Logger log = LoggerFactory.getLogger(Node.class);
    /** Spreads the first list requests of a rollout over this time, but at most a tenth of --kube.sync-timeout. */
    private static final Duration MAX_LIST_JITTER = Duration.ofSeconds(2);

    final NodeSampler sampler;
    final @Nullable ApiClient api;
    final @Nullable PodsFile pods;
    final @Nullable PodWatcher watcher;
    final @Nullable PodEvents events;
    private final @Nullable VerdictEvents verdicts;
    private final @Nullable KubeletStats stats;
    final KernelLogDevice kernelLog;
    final @Nullable StateFile state;
    private final @Nullable StateSaver saver;
    private final Executor podsThread;
    private final Inotify.Opened watches;
    private final @Nullable Simulation demo;

    private final LongSupplier clock;
    private final Duration sampleInterval;
    private final long syncUntil;
    private boolean warnedWithoutNames;

    public Node(Config config) throws IOException {
        this(config, System::nanoTime, FileThread::new);
    }

    /** For simulated time, in which a tick waits for its files however long they take. */
    public Node(Config config, LongSupplier clock) throws IOException {
        this(config, clock, file -> new FileThread(file, Long.MAX_VALUE));
    }

    private Node(Config config, LongSupplier clock, Function<String, FileThread> threads) throws IOException {
        this.clock = clock;
        sampleInterval = config.sampleInterval();
        demo = config.demo() ? new Simulation(clock) : null;
        Path cgroupfs = demo == null ? config.cgroupfs() : demo.node.cgroupfs();
        Path procfs = demo == null ? config.procfs() : demo.node.procfs();
        Path kmsg = demo == null ? config.kmsg() : demo.node.kmsg();
        Config.PodsList podsFile = demo == null ? config.podsFile() : new Config.PodsList(demo.node.podsFile(), "");
        Config.Kube kube = config.kube();
        Path stateFile = config.stateFile();
        if (podsFile == null && kube == null) {
            log.info("Pods have no names, because there is no API server. Set --kube.config or --pods.file.");
        }
        Set<String> labels = Set.copyOf(config.metrics().podLabels().values());
        pods = podsFile == null ? null : new PodsFile(podsFile.path(), podsFile.nodeName(), labels);
        state = stateFile == null ? null : StateFile.open(stateFile, procfs);
        Duration syncTimeout = kube == null ? Duration.ZERO : kube.syncTimeout();
        Duration jitter = Collections.min(List.of(syncTimeout.dividedBy(10), MAX_LIST_JITTER));
        api = kube == null ? null : new ApiClient(kube.server(), clock);
        watcher = kube == null || api == null
                ? null
                : new PodWatcher(api, kube.nodeName(), labels, kube.kubelet(), jitter, clock);
        events = kube == null || api == null || !kube.events() ? null : new PodEvents(api, kube.nodeName(), clock);
        stats = kube == null || api == null || watcher == null || kube.stats() == PodWatcher.KubeletAccess.NONE
                ? null
                : new KubeletStats(api, watcher, kube.stats());
        syncUntil = clock.getAsLong() + syncTimeout.toNanos();
        PodSource names = pods != null ? pods : watcher != null ? watcher : PodSource.NONE;
        PosixFiles files = new PosixFiles();
        sampler = new NodeSampler(files, files, cgroupfs, procfs, names, demo == null ? clock : demo::nanos);
        sampler.advisor().configure(config.metrics().advice(), !hasMultiGenLru(cgroupfs));
        Supplier<DiskSpace> diskSpace = stats == null ? () -> DiskSpace.OFF : stats::diskSpace;
        verdicts = events == null ? null : new VerdictEvents(sampler, diskSpace, events::offer);
        saver = state == null ? null : new StateSaver(state, sampler, threads.apply("state file"));
        podsThread = demo == null ? threads.apply("pods file") : Runnable::run; // the demo writes it in each tick
        watches = Inotify.open();
        watch();
        if (state != null) {
            state.read().ifPresent(this::restore);
            state.readFloors().ifPresent(sampler::restore);
        }
        kernelLog = new KernelLogDevice(kmsg);
        openKernelLog(kmsg);
        if (demo != null && pods != null) {
            demo.replayHistory(sampler, pods);
        }
        if (watcher != null) {
            watcher.start();
        }
        if (stats != null) {
            sampler.useDiskSpace(diskSpace);
            stats.start();
        }
    }

    /** With it, files that are read again and again stay inactive (Documentation/mm/multigen_lru.rst; since Linux 6.1). */
    private static boolean hasMultiGenLru(Path cgroupfs) {
        try {
            String features = Files.readString(Path.of("/sys/kernel/mm/lru_gen/enabled"));
            return (Integer.decode(features.strip()) & 1) != 0
                    && Files.getFileStore(cgroupfs).type().equals("cgroup2");
        } catch (IOException | NumberFormatException e) {
            return false; // the kernel was built without it
        }
    }

    private void watch() {
        if (watches.watches() == null) {
            log.info(
                    "inotify is not available ({}, see fs.inotify.max_user_instances). All cgroups are read every"
                            + " second, which takes more CPU. Restart the agent to try again.",
                    Errno.name(watches.errno()));
        } else {
            sampler.watch(watches.watches());
        }
    }

    private void restore(StateFile.State saved) {
        sampler.restore(saved.ooms());
        sampler.terminations(Terminations::log)
                .restore(saved.terminations(), clock.getAsLong()); // no other thread runs yet
    }

    private void openKernelLog(Path kmsg) {
        // Accepts the kernel log, or a regular file with records. Rejects other devices: kind links /dev/kmsg to
        // /dev/console if it is missing.
        Optional<String> problem = Files.isRegularFile(kmsg) ? Optional.empty() : KernelLogDevice.problem(kmsg);
        if (problem.isEmpty()) {
            int result = kernelLog.open();
            problem = result == 0 ? problem : Optional.of(KernelLogDevice.reason(kmsg, -result));
        }
        if (problem.isEmpty()) {
            sampler.watch(kernelLog);
        } else {
            log.info("Kernel log not available, so OOM incidents will not name the killed process: {}", problem.get());
        }
    }

    /** True if the first pod list has arrived, or --kube.sync-timeout has passed. */
    boolean isDoneWaitingForNames() {
        return watcher == null || watcher.isSynced() || clock.getAsLong() - syncUntil >= 0;
    }

    @Override
    public NodeSampler sampler() {
        return sampler;
    }

    @Override
    public void awaitNames() throws InterruptedException {
        if (watcher != null && !watcher.awaitSync(Duration.ofNanos(syncUntil - clock.getAsLong()))) {
            log.warn("No pod list from the API server within --kube.sync-timeout. Continuing without pod names.");
        } else if (stats != null) {
            stats.awaitFirstAttempt(Duration.ofNanos(syncUntil - clock.getAsLong()));
        }
    }

    @Override
    public void deleteDemoAtExit() {
        if (demo != null) {
            Runtime.getRuntime().addShutdownHook(new Thread(demo.node::close, "demo"));
        }
    }

    /** Looks for short bursts of CPU usage. Returns the time until the next call, in nanoseconds. */
    long samplePeriods() {
        if (demo != null) {
            demo.beforePeriodSample(sampler);
        }
        return sampler.samplePeriods();
    }

    @Override
    public void tick() {
        if (demo != null) {
            demo.beforeTick(sampler, sampleInterval);
        }
        if (pods != null) {
            podsThread.execute(pods::refresh);
        }
        if (watcher != null) {
            watcher.refresh();
            if (!warnedWithoutNames && !watcher.isSynced() && isDoneWaitingForNames()) {
                warnedWithoutNames = true;
                log.warn("No pod list from the API server within --kube.sync-timeout. The agent is ready without pod"
                        + " names and keeps trying.");
            }
        }
        if (stats != null) {
            stats.enforceDeadline();
        }
        sampler.tick();
        if (saver != null) {
            saver.saveChanges(clock.getAsLong());
        }
        sampler.takeNewOoms().forEach(Node::log);
        List<Termination> ends = sampler.terminations(Terminations::drainNews);
        ends.forEach(Node::log);
        if (verdicts != null) {
            verdicts.tick(ends, clock.getAsLong());
        }
    }

    /** An OOM incident has a line of its own. It gets a second one only to name those that filled the node. */
    private static void log(Termination end) {
        boolean predatesAgent = end.containers().stream().anyMatch(each -> each.earlierOomKills() != null);
        if (end.cause() != TerminationCause.OOM || end.oom() == null || end.shortage() != null || predatesAgent) {
            log.info("{}", IncidentReporter.line(end));
        }
    }

    private static void log(OomIncident incident) {
        log.info("{}", IncidentReporter.line(incident));
    }

    @Override
    public void close() {
        if (saver != null) {
            saver.saveLast(clock.getAsLong());
        }
        for (OomIncident unnamed : sampler.takeLastOoms()) {
            log(unnamed);
            if (verdicts != null) {
                verdicts.report(Termination.of(unnamed));
            }
        }
        if (watcher != null) {
            watcher.close();
        }
        if (stats != null) {
            stats.close();
        }
        if (events != null) {
            events.close();
        }
        kernelLog.close();
        if (watches.watches() != null) {
            watches.watches().close();
        }
        if (demo != null) {
            demo.node.close();
        }
    }
}
