package io.kubepods.sampler;

import io.kubepods.cgroup.Cgroup;
import io.kubepods.cgroup.CgroupFile;
import io.kubepods.cgroup.CgroupName;
import io.kubepods.cgroup.CgroupTree;
import io.kubepods.cgroup.HeapCapacity;
import io.kubepods.cgroup.NestedCgroups;
import io.kubepods.cgroup.Value;
import io.kubepods.growth.FloorHistories;
import io.kubepods.kernel.ErrorCounts;
import io.kubepods.kernel.Inotify;
import io.kubepods.kernel.KernelDirectories;
import io.kubepods.kernel.KernelDirectory;
import io.kubepods.kernel.KernelFiles;
import io.kubepods.kernel.KernelLog;
import io.kubepods.kernel.PosixFiles;
import io.kubepods.kernel.ValueReader;
import io.kubepods.kubelet.Pod;
import io.kubepods.kubelet.PodSource;
import io.kubepods.node.CheckFailures;
import io.kubepods.node.ContainerState;
import io.kubepods.node.Extra;
import io.kubepods.node.NodeModel;
import io.kubepods.node.NodeReader;
import io.kubepods.node.PodState;
import io.kubepods.oom.OomHistory;
import io.kubepods.oom.OomIncident;
import io.kubepods.oom.OomLedger;
import io.kubepods.oom.OomState;
import io.kubepods.oom.OomTotals;
import io.kubepods.processes.RuntimeWatcher;
import io.kubepods.procfs.RuntimeFinder;
import io.kubepods.report.AdviceReport;
import io.kubepods.report.NodeReport;
import io.kubepods.report.OngoingProblem;
import io.kubepods.reporter.AdviceReporter;
import io.kubepods.reporter.Forecaster;
import io.kubepods.reporter.NodeReporter;
import io.kubepods.reporter.ProblemTracker;
import io.kubepods.sizing.Advisor;
import io.kubepods.storage.DiskSpace;
import io.kubepods.termination.Termination;
import io.kubepods.termination.Terminations;
import java.nio.file.Path;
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
public final class NodeSampler implements CgroupTree.Listener, AutoCloseable {
    /** All files are read at most once a second, because the kernel adds up per-CPU counters for each read of memory.stat. */
    private static final long SAMPLE_AGAIN_NANOS = 1_000_000_000L;

    /** How often cgroups outside the kubepods trees are listed. */
    private static final int TICKS_BETWEEN_SEARCHES = 10;

    private final PosixFiles posix;
    private final LongSupplier clock;
    private final PodSource pods;
    private final ErrorCounts readErrors = new ErrorCounts("kubepods_agent_read_errors_total");
    private final ErrorCounts malformed = new ErrorCounts("kubepods_agent_malformed_files_total");
    private final NodeModel model;
    private final OomHistory oomHistory;
    private final OomLedger oomLedger;
    private final Terminations terminations;
    private final CgroupTree tree;
    private final HeapCapacity room;
    private final NodeReader reader;
    private final NamespaceCheck namespaces;
    private final Advisor advisor;
    private final RuntimeWatcher runtimeWatcher;
    private final ProblemTracker problems;
    private int ticksToSearch;

    /** True if there is a new cgroup, which must be read before it is shown. */
    private boolean hasNewCgroup = true;

    private LongSupplier wallMillis = System::currentTimeMillis;
    private Supplier<DiskSpace> diskSpace = () -> DiskSpace.OFF;
    private long walkedAt;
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
        this.posix = posix;
        this.clock = clock;
        this.pods = pods;
        this.room = room;
        tree = new CgroupTree(directories, cgroupfs, readErrors, room, this);
        reader = new NodeReader(posix, files, directories, procfs, tree, readErrors, malformed);
        model = reader.model();
        terminations = new Terminations(model, reader.memories(), pods);
        oomHistory = new OomHistory(clock, () -> wallMillis.getAsLong(), terminations::add);
        oomLedger = new OomLedger(oomHistory, new NestedCgroups(directories, reader.cgroups()), pods);
        reader.cgroups().onNewEvents(oomLedger::eventsChanged);
        namespaces = new NamespaceCheck(cgroupfs, tree, reader.processes());
        ValueReader values = new ValueReader(files, readErrors, malformed);
        RuntimeFinder runtimes = new RuntimeFinder(values, procfs);
        runtimeWatcher = new RuntimeWatcher(values, runtimes, procfs);
        advisor = new Advisor(model, pods, reader.cgroups(), runtimes);
        problems = new ProblemTracker(pods::find, pod -> reader.readForChecks(pod, sampledAt));
    }

    /** Configure it before the first tick, and read it within {@link #sample}. */
    public Advisor advisor() {
        return advisor;
    }

    /** Uses inotify so that unchanged cgroups are not read again. Call before the first tick. */
    public synchronized void watch(Inotify watches) {
        tree.watches().use(watches);
    }

    /** Adds details from the kernel log to OOM incidents from now on. */
    public synchronized void watch(KernelLog kernelLog) {
        oomHistory.watch(kernelLog, oomLedger::containerOf, readErrors, malformed);
    }

    /** @param latest must not block */
    public synchronized void useDiskSpace(Supplier<DiskSpace> latest) {
        diskSpace = latest;
    }

    /** For simulated time, in which a tick waits for its files. */
    public synchronized void readCommandLinesOn(Executor executor) {
        runtimeWatcher.readCommandLinesOn(executor);
    }

    /** For simulated time. */
    public synchronized void useWallClock(LongSupplier millis) {
        wallMillis = millis;
    }

    /** Runs {@code use} under the lock, without reading files. */
    public synchronized <R> R terminations(Function<Terminations, R> use) {
        return use.apply(terminations);
    }

    /** Returns the OOM counts to export. Call within {@link #sample}. */
    public synchronized OomTotals oomTotals() {
        return oomLedger.totals(model.shownSlices());
    }

    /** Returns the problems to export. Call within {@link #sample}. */
    public synchronized List<OngoingProblem> problems() {
        Instant time = Instant.ofEpochMilli(wallMillis.getAsLong());
        return problems.update(model, ooms(), terminations.log().all(), time, clock.getAsLong());
    }

    public synchronized long droppedProblems() {
        return problems.dropped();
    }

    public CheckFailures checkFailures() {
        return model.checkFailures;
    }

    /** Returns the last OOM incidents, the newest first. */
    public synchronized List<OomIncident> ooms() {
        return oomHistory.incidents();
    }

    /** Runs {@code use} under the lock, without reading files. */
    public synchronized <R> R oomHistory(Function<OomHistory, R> use) {
        return use.apply(oomHistory);
    }

    /** Returns the pod as the API describes it, even if it has no cgroup; null if the API does not have it. */
    public @Nullable Pod pod(String uid) {
        return pods.find(uid);
    }

    /** Returns OOM incidents that were not returned before, the oldest first. Waits up to 10 s for the name of a container. */
    public synchronized List<OomIncident> takeNewOoms() {
        return oomHistory.drainNewIncidents(false);
    }

    /** Returns the remaining incidents without waiting for names. Call when the agent stops. */
    public synchronized List<OomIncident> takeLastOoms() {
        return oomHistory.drainNewIncidents(true);
    }

    /** Returns the remaining terminations without waiting for more facts. Call when the agent stops. */
    public synchronized List<Termination> takeLastTerminations() {
        return terminations.finish(oomHistory);
    }

    /** Continues the OOM counts of a saved state. Call before the first tick. */
    public synchronized void restore(OomState state) {
        oomLedger.restore(state, clock.getAsLong());
    }

    /** Returns the state to save for the next start; null if it has not changed since the last call. */
    public synchronized @Nullable OomState takeState(String bootId) {
        return oomLedger.save(bootId);
    }

    /** Continues the containers' histories of memory. Call before the first tick. */
    public synchronized void restore(FloorHistories.State state) {
        reader.memories().floors().restore(state);
    }

    public synchronized FloorHistories.State floors() {
        return reader.memories().saveFloors();
    }

    public synchronized boolean isStateUnsaved() {
        return oomLedger.isUnsaved() || terminations.log().isUnsaved();
    }

    /** Call if the state could not be written, or was changed by a scrape: the next {@link #takeState} returns it. */
    public synchronized void markStateUnsaved() {
        oomLedger.markUnsaved();
    }

    /** Records of the kernel log that were overwritten before they were read; {@link Value#ABSENT} if the log is not read. */
    public synchronized long lostLogRecords() {
        return oomHistory.lostLogRecords();
    }

    public synchronized Status status() {
        return new Status(
                tree.size(),
                tree.kubepodsTrees(),
                tree.unknown(),
                model.unnamed(),
                tree.cappedPods(),
                reader.processes().cappedContainers(),
                room.leftOut(),
                model.podsQosMismatched(),
                posix.keptFiles(),
                posix.keptFilesAtMost(),
                posix.keptDirectories(),
                tree.watches().size(),
                namespaces.areCgroupsHidden(),
                reader.processes().areHidden());
    }

    /** Failed reads by file and errno. */
    public ErrorCounts readErrors() {
        return readErrors;
    }

    /** Files with content that no known kernel writes. */
    public ErrorCounts malformedFiles() {
        return malformed;
    }

    /** Returns the highest number of unknown keys in one read of the file. */
    public synchronized int unknownKeys(CgroupFile file) {
        return reader.cgroups().unknownKeys(file);
    }

    /** Returns how often the file was read, in all cgroups. */
    public synchronized long reads(CgroupFile file) {
        return reader.cgroups().reads(file);
    }

    /** Returns how long these reads took, in nanoseconds. */
    public synchronized long readNanos(CgroupFile file) {
        return reader.cgroups().nanos(file);
    }

    /** Finds new and removed cgroups, and reads the files that are needed every second. */
    public synchronized void tick() {
        long now = clock.getAsLong();
        walk(now);
        if (tree.isPart() && !oomLedger.hasStarted()) {
            return;
        }
        reader.tick(now);
        oomHistory.readLog(now); // after memory.events, whose kills are then in the log by the next tick
        oomLedger.endTick(reader.cgroups(), now);
        terminations.tick(oomHistory, now, wallMillis.getAsLong());
        rename();
        runtimeWatcher.tick(now);
        advisor.tick(now);
    }

    /**
     * Reads the CPU time of a few containers, to find bursts that are shorter than a tick.
     *
     * @return the time until the next call, in nanoseconds
     */
    public synchronized long samplePeriods() {
        return reader.samplePeriods(clock);
    }

    /** Takes a sample with what reports need. */
    public <R> R sample(Function<NodeModel, R> look) {
        return sample(Extra.OF_REPORTS, look);
    }

    /** Reads the files, unless the last read is less than a second old, and passes the model to {@code look}, which must not keep it. */
    public synchronized <R> R sample(Set<Extra> extras, Function<NodeModel, R> look) {
        if (!oomLedger.hasStarted()) {
            tick();
        }
        long now = clock.getAsLong();
        if (hasNewCgroup || now - sampledAt >= SAMPLE_AGAIN_NANOS) {
            readAll(now);
            sampledAt = now;
            sampled.clear();
        } else if (reader.readFormerSandboxes(sampledAt)) {
            sampled.clear();
        }
        for (Extra extra : Extra.values()) {
            if (extras.contains(extra) && sampled.add(extra)) {
                reader.read(extra, sampledAt);
            }
        }
        runtimeWatcher.beforeSample(now);
        Forecaster.update(model, terminations.log());
        model.setDiskSpace(diskSpace.get());
        advisor.update(ooms(), now);
        return look.apply(model);
    }

    /** Passes the model to {@code look}. Reads files only if the last sample is older than this. */
    public synchronized void recentSample(long maxAgeNanos, Consumer<NodeModel> look) {
        if (sampledAt == 0 || clock.getAsLong() - sampledAt >= maxAgeNanos) {
            sample(Set.of(), read -> read);
        }
        look.accept(model);
    }

    public NodeReport nodeReport() {
        return sampleConnectionsToo(model -> NodeReporter.report(
                model,
                oomTotals(),
                ooms(),
                terminations.log().all(),
                pods::find,
                Instant.ofEpochMilli(wallMillis.getAsLong())));
    }

    public synchronized AdviceReport adviceReport() {
        NodeReport diagnosed = nodeReport();
        return AdviceReporter.report(model, advisor.recommendations(), diagnosed);
    }

    /** Like {@link #sample}, but also reads the counters of the pods' TCP connections and sockets, and {@link Extra#LIMITS}. */
    public synchronized <R> R sampleConnectionsToo(Function<NodeModel, R> look) {
        return sample(model -> {
            if (sampled.add(Extra.CONNECTIONS)) {
                reader.read(Extra.CONNECTIONS, sampledAt);
            }
            if (sampled.add(Extra.LIMITS)) {
                reader.read(Extra.LIMITS, clock.getAsLong());
            }
            return look.apply(model);
        });
    }

    /** Runs {@code work} while no other thread reads the node's files. */
    public synchronized void exclusively(Runnable work) {
        work.run();
    }

    private void rename() {
        if (model.mayNeedNames(pods)) {
            List<PodState> changed = model.rename(pods);
            oomLedger.updateNames(changed);
            advisor.changed(changed);
        }
    }

    private void walk(long now) {
        walkedAt = now;
        boolean search = tree.kubepodsTrees() == 0 || tree.isPart() || ticksToSearch == 0;
        ticksToSearch = search ? TICKS_BETWEEN_SEARCHES : ticksToSearch - 1;
        tree.refresh(search, now);
        rename();
        namespaces.logProblems();
    }

    private void readAll(long now) {
        walk(now);
        hasNewCgroup = false;
        if (!reader.readAll(now)) {
            tree.refresh(true, now); // a cgroup was removed during the read
        }
        rename();
        reader.readFormerSandboxes(now);
        model.settlePods(pods, now);
    }

    /** Closes all file descriptors. Nothing can be read afterwards. */
    @Override
    public synchronized void close() {
        reader.close();
    }

    @Override
    public void appeared(Cgroup cgroup) {
        hasNewCgroup = true;
        ContainerState container = reader.add(cgroup, walkedAt);
        if (container != null) {
            runtimeWatcher.add(container, walkedAt);
        }
        switch (cgroup.role()) {
            case KUBEPODS, QOS, POD, CONTAINER -> oomLedger.added(cgroup, container);
            default -> {}
        }
    }

    @Override
    public boolean isAbandoned(CgroupName pod, KernelDirectory directory) {
        String uid = pod.podUid();
        if (uid == null || oomLedger.awaits(uid)) {
            return false;
        }
        Pod known = pods.find(uid);
        return (known == null || known.info().hasEnded()) && reader.cgroups().isEmpty(directory);
    }

    @Override
    public String namespaceOf(CgroupName cgroup) {
        String uid = cgroup.podUid();
        Pod pod = uid == null ? null : pods.find(uid);
        return pod == null ? "" : pod.namespace();
    }

    @Override
    public void vanished(Cgroup cgroup) {
        advisor.removed(cgroup, clock.getAsLong());
        oomLedger.removed(cgroup);
        reader.readEnd(cgroup, clock.getAsLong());
        terminations.removed(cgroup);
        runtimeWatcher.remove(cgroup);
        reader.remove(cgroup);
    }
}
