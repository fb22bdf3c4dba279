package io.kubepods.agent;

import io.kubepods.agent.cli.Config;
import io.kubepods.agent.cli.LocalNode;
import io.kubepods.agent.kubernetes.events.VerdictEvents;
import io.kubepods.agent.kubernetes.kube.ApiClient;
import io.kubepods.agent.kubernetes.pods.KubeletStats;
import io.kubepods.agent.kubernetes.pods.PodEvents;
import io.kubepods.agent.kubernetes.pods.PodWatcher;
import io.kubepods.agent.kubernetes.pods.PodsFile;
import io.kubepods.agent.state.FileThread;
import io.kubepods.agent.state.StateFile;
import io.kubepods.diagnosis.wiring.Diagnostics;
import io.kubepods.linux.cgroup.CgroupRoot;
import io.kubepods.linux.kernel.PosixFiles;
import io.kubepods.measure.storage.DiskSpace;
import io.kubepods.model.kubelet.PodSource;
import io.kubepods.sampler.NodeSampler;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Opens what the agent reads, and creates the sampler. The pods come from the API server or from a file. */
public sealed class Sources implements LocalNode permits DemoSources {
    private static final Logger log = LoggerFactory.getLogger(Sources.class);
    /** The longest delay of the first pod list, to spread a rollout's requests. At most --kube.sync-timeout / 10. */
    private static final Duration MAX_LIST_JITTER = Duration.ofSeconds(2);

    private static final Duration MAX_WAIT_FOR_SPECS = Duration.ofSeconds(10);

    final NodeSampler sampler;
    final Diagnostics diagnostics;
    final @Nullable ApiClient api;
    final @Nullable PodsFile pods;
    final @Nullable PodWatcher watcher;
    final @Nullable PodEvents events;
    private final @Nullable KubeletStats stats;
    final @Nullable StateFile state;
    final SamplerLifecycle lifecycle;
    private final Executor podsThread;
    private final LongSupplier clock;
    private final long syncDeadlineNanos; // when --kube.sync-timeout ends
    private boolean hasWarnedOfMissingNames;

    Sources(Config config) throws IOException {
        this(config, System::nanoTime, new FileThread("pods file"), FileThread.withoutWaiting("state file"));
    }

    /** Opens the sources for simulated time, in which a tick waits for its files however long they take. */
    public Sources(Config config, LongSupplier clock) throws IOException {
        this(config, clock, Runnable::run, FileThread.withoutTimeout("state file"));
    }

    private Sources(Config config, LongSupplier clock, Executor podsThread, FileThread stateThread) throws IOException {
        this.clock = clock;
        this.podsThread = podsThread;
        Path cgroupfs = config.cgroupfs();
        Path procfs = config.procfs();
        Config.PodsList podsFile = config.podsFile();
        Config.Kube kube = config.kube();
        Path stateFile = config.stateFile();
        if (podsFile == null && kube == null) {
            log.info("Pods have no names, because there is no API server. Set --kube.config or --pods.file.");
        }
        CgroupRoot.missingController(cgroupfs).ifPresent(log::warn);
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
        syncDeadlineNanos = clock.getAsLong() + syncTimeout.toNanos();
        PodSource namesFromApi = watcher != null ? watcher : PodSource.NONE;
        PodSource names = pods != null ? pods : namesFromApi;
        PosixFiles files = new PosixFiles();
        sampler = new NodeSampler(files, files, cgroupfs, procfs, names, clock);
        diagnostics = Diagnostics.attachTo(sampler);
        diagnostics.adviseWith(config.metrics().advice(), !hasMultiGenLru(cgroupfs));
        sampler.settings().useThresholds(config.metrics().thresholds());
        Supplier<DiskSpace> diskSpace = stats == null ? () -> DiskSpace.OFF : stats::diskSpace;
        VerdictEvents.Sink sink = events == null ? null : events::offer;
        lifecycle = new SamplerLifecycle(diagnostics, config.kmsg(), state, sink, diskSpace, clock, stateThread);
        if (watcher != null) {
            watcher.start();
        }
        if (stats != null) {
            stats.start();
        }
    }

    /**
     * Waits up to 10 s for the pod list, if the first tick can find OOM kills from the time when no agent ran. That
     * tick needs the specs of their pods to name the limit.
     */
    void awaitSpecsForDowntime() {
        if (watcher == null || !lifecycle.canReadDowntime()) {
            return;
        }
        try {
            watcher.awaitSync(Collections.min(List.of(MAX_WAIT_FOR_SPECS, remainingSyncTime())));
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    /**
     * Returns true if the kernel uses the multi-generational LRU, and the cgroups are real. Files that are read again
     * and again then stay inactive (Documentation/mm/multigen_lru.rst; since Linux 6.1).
     */
    private static boolean hasMultiGenLru(Path cgroupfs) {
        try {
            String features = Files.readString(Path.of("/sys/kernel/mm/lru_gen/enabled"));
            return (Integer.decode(features.strip()) & 1) != 0
                    && Files.getFileStore(cgroupfs).type().equals("cgroup2");
        } catch (IOException | NumberFormatException _) {
            return false; // the kernel was built without it
        }
    }

    private Duration remainingSyncTime() {
        return Duration.ofNanos(syncDeadlineNanos - clock.getAsLong());
    }

    /** True if the first pod list has arrived, or --kube.sync-timeout has passed. */
    boolean isDoneWaitingForNames() {
        return watcher == null || watcher.isSynced() || clock.getAsLong() - syncDeadlineNanos >= 0;
    }

    @Override
    public NodeSampler sampler() {
        return sampler;
    }

    @Override
    public void awaitNames() throws InterruptedException {
        if (watcher != null && !watcher.awaitSync(remainingSyncTime())) {
            log.warn("No pod list from the API server within --kube.sync-timeout. Continuing without pod names.");
        } else if (stats != null) {
            stats.awaitFirstAttempt(remainingSyncTime());
        }
    }

    @Override
    public Diagnostics diagnostics() {
        return diagnostics;
    }

    /** Looks for short bursts of CPU usage. Returns the time until the next call, in nanoseconds. */
    long samplePeriods() {
        return sampler.samplePeriods();
    }

    @Override
    public void tick() {
        if (pods != null) {
            podsThread.execute(pods::refresh);
        }
        if (watcher != null) {
            watcher.refresh();
            if (!hasWarnedOfMissingNames && !watcher.isSynced() && isDoneWaitingForNames()) {
                hasWarnedOfMissingNames = true;
                log.warn("No pod list from the API server within --kube.sync-timeout. The agent is ready without pod"
                        + " names and keeps trying.");
            }
        }
        if (stats != null) {
            stats.enforceDeadline();
        }
        lifecycle.tick();
    }

    @Override
    public void close() {
        lifecycle.close();
        if (watcher != null) {
            watcher.close();
        }
        if (stats != null) {
            stats.close();
        }
        if (events != null) {
            events.close();
        }
    }
}
