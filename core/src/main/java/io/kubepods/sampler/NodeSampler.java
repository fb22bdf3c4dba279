package io.kubepods.sampler;

import io.kubepods.diagnosis.Problem;
import io.kubepods.diagnosis.RaiseValues;
import io.kubepods.ends.oom.OomHistory;
import io.kubepods.ends.oom.OomIncident;
import io.kubepods.ends.oom.OomState;
import io.kubepods.ends.oom.OomTotals;
import io.kubepods.ends.termination.Termination;
import io.kubepods.ends.termination.Terminations;
import io.kubepods.linux.cgroup.CgroupFile;
import io.kubepods.linux.cgroup.HeapCapacity;
import io.kubepods.linux.cgroup.Value;
import io.kubepods.linux.kernel.ErrorCounts;
import io.kubepods.linux.kernel.Inotify;
import io.kubepods.linux.kernel.KernelDirectories;
import io.kubepods.linux.kernel.KernelFiles;
import io.kubepods.linux.kernel.KernelLog;
import io.kubepods.linux.kernel.PosixFiles;
import io.kubepods.measure.CheckFailures;
import io.kubepods.measure.growth.FloorHistories;
import io.kubepods.measure.needs.UsageObserver;
import io.kubepods.measure.node.Extra;
import io.kubepods.measure.node.NodeModel;
import io.kubepods.measure.node.PodState;
import io.kubepods.measure.storage.DiskSpace;
import io.kubepods.model.kubelet.Pod;
import io.kubepods.model.kubelet.PodSource;
import io.kubepods.model.kubelet.PodSpec;
import io.kubepods.report.AdviceReport;
import io.kubepods.report.IncidentReport;
import io.kubepods.report.NodeReport;
import io.kubepods.report.OngoingProblem;
import io.kubepods.report.reporter.AdviceReporter;
import io.kubepods.report.reporter.Forecaster;
import io.kubepods.report.reporter.IncidentReporter;
import io.kubepods.report.reporter.NodeReporter;
import io.kubepods.report.reporter.ProblemTracker;
import io.kubepods.sizing.Advisor;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Reads this node: a few files in each {@link #tick}, all files for a {@link #sample}.
 *
 * <p>Its lock is the only one of the read path. Both a tick and a reader of the model hold it, so that all values are from the same
 * moment.
 */
public final class NodeSampler implements AutoCloseable {
    /** All files are read at most once a second, because the kernel adds up per-CPU counters for each read of memory.stat. */
    private static final long SAMPLE_AGAIN_NANOS = 1_000_000_000L;

    private final LongSupplier clock;
    private final PodSource pods;
    private final NodeFollower node;
    private final ProblemTracker problems;
    private LongSupplier wallMillis = System::currentTimeMillis;
    private Supplier<DiskSpace> diskSpace = () -> DiskSpace.OFF;
    private long sampledAt;
    /** What the last sample included. */
    private final Set<Extra> sampled = EnumSet.noneOf(Extra.class);

    /**
     * @param posix keeps open file descriptors
     * @param files reads files: {@code posix}, or a test's wrapper
     * @param clock {@link System#nanoTime()}
     */
    public NodeSampler(
            PosixFiles posix, KernelFiles files, Path cgroupfs, Path procfs, PodSource pods, LongSupplier clock) {
        this(posix, files, posix, cgroupfs, procfs, pods, clock, HeapCapacity.ofTheHeap());
    }

    /** For tests, which replace the listing of directories and the heap's capacity. */
    public NodeSampler(
            PosixFiles posix,
            KernelFiles files,
            KernelDirectories directories,
            Path cgroupfs,
            Path procfs,
            PodSource pods,
            LongSupplier clock,
            HeapCapacity room) {
        this.clock = clock;
        this.pods = pods;
        node = new NodeFollower(
                posix, files, directories, cgroupfs, procfs, pods, clock, () -> wallMillis.getAsLong(), room);
        problems = new ProblemTracker(pods::find, pod -> node.reader.readForChecks(pod, sampledAt));
    }

    /** Configure it before the first tick, and read it within {@link #sample}. */
    public Advisor advisor() {
        return node.advisor;
    }

    /** Sets the recurring delay by a CPU limit that is a warning. */
    public synchronized void warnOfDelaysFrom(Duration threshold) {
        node.model.delayThreshold = threshold;
    }

    /** Uses inotify so that unchanged cgroups are not read again. Call before the first tick. */
    public synchronized void watch(Inotify watches) {
        node.tree.watches().use(watches);
    }

    /** Adds details from the kernel log to OOM incidents from now on. */
    public synchronized void watch(KernelLog kernelLog) {
        node.oomHistory.watch(kernelLog, node.oomLedger::containerOf, node.readErrors, node.malformed);
    }

    /** @param latest must not block */
    public synchronized void useDiskSpace(Supplier<DiskSpace> latest) {
        diskSpace = latest;
    }

    /** For simulated time, in which a tick waits for its files. */
    public synchronized void readCommandLinesOn(Executor executor) {
        node.runtimeWatcher.readCommandLinesOn(executor);
    }

    /** For simulated time. */
    public synchronized void useWallClock(LongSupplier millis) {
        wallMillis = millis;
    }

    /** Runs {@code use} under the lock, without reading files. */
    public synchronized <R> R terminations(Function<Terminations, R> use) {
        return use.apply(node.terminations);
    }

    /** Returns the OOM counts to export. Call within {@link #sample}. */
    public synchronized OomTotals oomTotals() {
        return node.oomLedger.totals(node.model.shownSlices());
    }

    /** Returns the problems to export. Call within {@link #sample}. */
    public synchronized List<OngoingProblem> problems() {
        Instant time = Instant.ofEpochMilli(wallMillis.getAsLong());
        return problems.update(node.model, ooms(), node.terminations.log().all(), time, clock.getAsLong());
    }

    public synchronized long droppedProblems() {
        return problems.dropped();
    }

    public CheckFailures checkFailures() {
        return node.model.checkFailures;
    }

    /** Returns the last OOM incidents, the newest first. */
    public synchronized List<OomIncident> ooms() {
        return node.oomHistory.incidents();
    }

    /** Runs {@code use} under the lock, without reading files. */
    public synchronized <R> R oomHistory(Function<OomHistory, R> use) {
        return use.apply(node.oomHistory);
    }

    /** Returns the pod as the API describes it, even if it has no cgroup; null if the API does not have it. */
    public @Nullable Pod pod(String uid) {
        return pods.find(uid);
    }

    /** Returns OOM incidents that were not returned before, the oldest first. Waits up to 10 s for the name of a container. */
    public synchronized List<OomIncident> takeNewOoms() {
        return node.oomHistory.drainNewIncidents(false);
    }

    /** Returns the remaining incidents without waiting for names. Call when the agent stops. */
    public synchronized List<OomIncident> takeLastOoms() {
        return node.oomHistory.drainNewIncidents(true);
    }

    /** Returns the remaining terminations without waiting for more facts. Call when the agent stops. */
    public synchronized List<Termination> takeLastTerminations() {
        return node.terminations.finish(node.oomHistory);
    }

    /** Continues the OOM counts of a saved state. Call before the first tick. */
    public synchronized void restore(OomState state) {
        node.oomLedger.restore(state, clock.getAsLong());
    }

    /** Returns the state to save for the next start; null if it has not changed since the last call. */
    public synchronized @Nullable OomState takeState(String bootId) {
        return node.oomLedger.save(bootId);
    }

    /** Continues the containers' histories of memory. Call before the first tick. */
    public synchronized void restore(FloorHistories.State state) {
        node.reader.memories().floors().restore(state);
    }

    public synchronized FloorHistories.State floors() {
        return node.reader.memories().saveFloors();
    }

    public synchronized boolean isStateUnsaved() {
        return node.oomLedger.isUnsaved() || node.terminations.log().isUnsaved();
    }

    /** Call if the state could not be written, or was changed by a scrape: the next {@link #takeState} returns it. */
    public synchronized void markStateUnsaved() {
        node.oomLedger.markUnsaved();
    }

    /** Records of the kernel log that were overwritten before they were read; {@link Value#ABSENT} if the log is not read. */
    public synchronized long lostLogRecords() {
        return node.oomHistory.lostLogRecords();
    }

    public synchronized Status status() {
        return node.status();
    }

    /** Failed reads by file and errno. */
    public ErrorCounts readErrors() {
        return node.readErrors;
    }

    /** Files with content that no known kernel writes. */
    public ErrorCounts malformedFiles() {
        return node.malformed;
    }

    /** Returns the highest number of unknown keys in one read of the file. */
    public synchronized int unknownKeys(CgroupFile file) {
        return node.reader.cgroups().unknownKeys(file);
    }

    /** Returns how often the file was read, in all cgroups. */
    public synchronized long reads(CgroupFile file) {
        return node.reader.cgroups().reads(file);
    }

    /** Returns how long these reads took, in nanoseconds. */
    public synchronized long readNanos(CgroupFile file) {
        return node.reader.cgroups().nanos(file);
    }

    /** Finds new and removed cgroups, and reads the files that are needed every second. */
    public synchronized void tick() {
        node.tick();
    }

    /**
     * Reads the CPU time of a few containers, to find bursts that are shorter than a tick.
     *
     * @return the time until the next call, in nanoseconds
     */
    public synchronized long samplePeriods() {
        return node.reader.samplePeriods(clock);
    }

    /** Takes a sample with what reports need. */
    public <R> R sample(Function<NodeModel, R> look) {
        return sample(Extra.OF_REPORTS, look);
    }

    /** Reads the files, unless the last read is less than a second old, and passes the model to {@code look}, which must not keep it. */
    public synchronized <R> R sample(Set<Extra> extras, Function<NodeModel, R> look) {
        if (!node.oomLedger.hasStarted()) {
            tick();
        }
        node.reader.catchUp();
        long now = clock.getAsLong();
        boolean withSettledPods = extras.contains(Extra.SETTLED_PODS);
        if (node.hasNewCgroup()
                || now - sampledAt >= SAMPLE_AGAIN_NANOS
                || (withSettledPods && node.reader.hasSkippedPods())) {
            node.readAll(withSettledPods, now);
            sampledAt = now;
            sampled.clear();
        } else if (node.reader.readFormerSandboxes(sampledAt)) {
            sampled.clear();
        }
        for (Extra extra : Extra.values()) {
            if (extras.contains(extra) && sampled.add(extra)) {
                node.reader.read(extra, sampledAt);
            }
        }
        node.runtimeWatcher.beforeSample(now);
        Forecaster.update(node.model, node.terminations.log());
        node.model.setDiskSpace(diskSpace.get());
        node.advisor.update(ooms(), withSettledPods, now);
        return look.apply(node.model);
    }

    /** Passes the model to {@code look}. Reads files only if the last sample is older than this. */
    public synchronized void recentSample(long maxAgeNanos, Consumer<NodeModel> look) {
        if (sampledAt == 0 || clock.getAsLong() - sampledAt >= maxAgeNanos) {
            sample(Set.of(), read -> read);
        }
        node.reader.catchUp();
        look.accept(node.model);
    }

    /** Returns the problem of an end with the recommended values in its fix. */
    public synchronized Problem withValues(Problem problem, Termination end) {
        if (problem.raise().isEmpty()) {
            return problem;
        }
        recentSample(UsageObserver.MINUTE_NANOS, model -> node.advisor.update(ooms(), true, clock.getAsLong()));
        Pod pod = pods.find(end.podUid());
        return RaiseValues.addTo(
                problem,
                node.model.recommendation(end.namespace(), end.pod()),
                pod == null ? PodSpec.NONE : pod.info().spec());
    }

    public synchronized IncidentReport oomReport() {
        return IncidentReporter.ooms(node.oomHistory, this::withValues);
    }

    public NodeReport nodeReport() {
        return sampleConnectionsToo(model -> NodeReporter.report(
                model,
                oomTotals(),
                ooms(),
                node.terminations.log().all(),
                pods::find,
                Instant.ofEpochMilli(wallMillis.getAsLong())));
    }

    public synchronized AdviceReport adviceReport() {
        NodeReport diagnosed = nodeReport();
        return AdviceReporter.report(node.model, node.advisor.recommendations(), diagnosed);
    }

    /** Like {@link #sample}, but also reads the counters of the pods' TCP connections and sockets, and {@link Extra#LIMITS}. */
    public synchronized <R> R sampleConnectionsToo(Function<NodeModel, R> look) {
        return sample(model -> {
            if (sampled.add(Extra.CONNECTIONS)) {
                node.reader.read(Extra.CONNECTIONS, sampledAt);
            }
            if (sampled.add(Extra.LIMITS)) {
                node.reader.read(Extra.LIMITS, clock.getAsLong());
            }
            return look.apply(model);
        });
    }

    /** Call within {@link #sampleConnectionsToo}. */
    public synchronized List<String> listeners(PodState pod) {
        return node.reader.readListeners(pod, clock.getAsLong());
    }

    /** Runs {@code work} while no other thread reads the node's files. */
    public synchronized void exclusively(Runnable work) {
        work.run();
    }

    /** Closes all file descriptors. Nothing can be read afterwards. */
    @Override
    public synchronized void close() {
        node.reader.close();
    }
}
