package io.kubepods.sampler;

import io.kubepods.ends.oom.OomHistory;
import io.kubepods.ends.oom.OomLedger;
import io.kubepods.ends.termination.Terminations;
import io.kubepods.linux.cgroup.Cgroup;
import io.kubepods.linux.cgroup.CgroupName;
import io.kubepods.linux.cgroup.CgroupTree;
import io.kubepods.linux.cgroup.HeapCapacity;
import io.kubepods.linux.cgroup.NestedCgroups;
import io.kubepods.linux.kernel.ErrorCounts;
import io.kubepods.linux.kernel.KernelDirectories;
import io.kubepods.linux.kernel.KernelDirectory;
import io.kubepods.linux.kernel.KernelFiles;
import io.kubepods.linux.kernel.PosixFiles;
import io.kubepods.linux.kernel.ValueReader;
import io.kubepods.linux.procfs.RuntimeFinder;
import io.kubepods.measure.node.ContainerState;
import io.kubepods.measure.node.NodeModel;
import io.kubepods.measure.node.NodeReader;
import io.kubepods.measure.node.PodState;
import io.kubepods.measure.processes.RuntimeWatcher;
import io.kubepods.model.kubelet.Pod;
import io.kubepods.model.kubelet.PodSource;
import io.kubepods.sizing.Advisor;
import java.nio.file.Path;
import java.util.List;
import java.util.function.LongSupplier;

/** Wires the parts that read and account, and tells each about new, renamed and removed cgroups. Call it under the lock of {@link NodeSampler}. */
final class NodeFollower implements CgroupTree.Listener {
    /** How often cgroups outside the kubepods trees are listed. */
    private static final int TICKS_BETWEEN_SEARCHES = 10;

    final ErrorCounts readErrors = new ErrorCounts("kubepods_agent_read_errors_total");
    final ErrorCounts malformed = new ErrorCounts("kubepods_agent_malformed_files_total");
    final NodeModel model;
    final OomHistory oomHistory;
    final OomLedger oomLedger;
    final Terminations terminations;
    final CgroupTree tree;
    private final HeapCapacity room;
    final NodeReader reader;
    private final NamespaceCheck namespaces;
    final Advisor advisor;
    final RuntimeWatcher runtimeWatcher;
    private final PosixFiles posix;
    private final LongSupplier clock;
    private final LongSupplier wallMillis;
    private final PodSource pods;

    private int ticksToSearch;
    private boolean hasNewCgroup = true;
    private long walkedAt;

    NodeFollower(
            PosixFiles posix,
            KernelFiles files,
            KernelDirectories directories,
            Path cgroupfs,
            Path procfs,
            PodSource pods,
            LongSupplier clock,
            LongSupplier wallMillis,
            HeapCapacity room) {
        this.posix = posix;
        this.clock = clock;
        this.wallMillis = wallMillis;
        this.pods = pods;
        this.room = room;
        tree = new CgroupTree(directories, cgroupfs, readErrors, room, this);
        reader = new NodeReader(posix, files, directories, procfs, tree, readErrors, malformed);
        model = reader.model();
        terminations = new Terminations(model, reader.memories(), pods);
        oomHistory = new OomHistory(clock, wallMillis, terminations::add);
        oomLedger = new OomLedger(oomHistory, new NestedCgroups(directories, reader.cgroups()), pods);
        reader.cgroups().onNewEvents(oomLedger::eventsChanged);
        namespaces = new NamespaceCheck(cgroupfs, tree, reader.processes());
        ValueReader values = new ValueReader(files, readErrors, malformed);
        RuntimeFinder runtimes = new RuntimeFinder(values, procfs);
        runtimeWatcher = new RuntimeWatcher(values, runtimes, procfs);
        advisor = new Advisor(model, pods, reader.cgroups(), runtimes, terminations.log());
    }

    void tick() {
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

    /** True if there is a new cgroup, which must be read before it is shown. */
    boolean hasNewCgroup() {
        return hasNewCgroup;
    }

    Status status() {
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

    void readAll(boolean withSettledPods, long now) {
        walk(now);
        hasNewCgroup = false;
        if (!reader.readAll(withSettledPods, now)) {
            tree.refresh(true, now); // a cgroup was removed during the read
        }
        rename();
        reader.readFormerSandboxes(now);
        model.settlePods(pods, now);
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
        reader.readEnd(cgroup, clock.getAsLong());
        advisor.removed(cgroup, clock.getAsLong());
        oomLedger.removed(cgroup);

        terminations.removed(cgroup);
        runtimeWatcher.remove(cgroup);
        reader.remove(cgroup);
    }
}
