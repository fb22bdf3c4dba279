package io.kubepods.measure.node;

import io.kubepods.linux.cgroup.Cgroup;
import io.kubepods.linux.cgroup.CgroupFile;
import io.kubepods.linux.cgroup.CgroupName;
import io.kubepods.linux.cgroup.CgroupReader;
import io.kubepods.linux.cgroup.CgroupRoot;
import io.kubepods.linux.cgroup.CgroupTree;
import io.kubepods.linux.cgroup.MemoryStat;
import io.kubepods.linux.kernel.ErrorCounts;
import io.kubepods.linux.kernel.KernelDirectories;
import io.kubepods.linux.kernel.KernelFiles;
import io.kubepods.linux.kernel.PosixFiles;
import io.kubepods.linux.kernel.Recheck;
import io.kubepods.linux.kernel.ValueReader;
import io.kubepods.linux.procfs.BlockDevices;
import io.kubepods.linux.procfs.InitProcessReader;
import io.kubepods.linux.procfs.NetworkReader;
import io.kubepods.measure.audit.Auditor;
import io.kubepods.measure.host.HostReader;
import io.kubepods.measure.limits.LimitsReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Reads the kernel's files for the node's slices, pods and containers into the {@link NodeModel}.
 */
public final class NodeReader {

    /** The others are {@linkplain Extra read on demand}. */
    private static final CgroupFile[] POD_FILES = allExcept(
            CgroupFile.IO_STAT, CgroupFile.MEMORY_SWAP_EVENTS, CgroupFile.MEMORY_PEAK, CgroupFile.MEMORY_SWAP_CURRENT);

    private static final CgroupFile[] CONTAINER_FILES = allExcept(
            CgroupFile.IO_STAT, CgroupFile.MEMORY_SWAP_EVENTS, CgroupFile.CPU_PRESSURE, CgroupFile.IO_PRESSURE);
    private static final CgroupFile[] SETTLED_FILES = Stream.of(CONTAINER_FILES)
            .filter(file -> file != CgroupFile.PIDS_CURRENT)
            .toArray(CgroupFile[]::new);

    private static final CgroupFile[] SLICE_FILES = {
        CgroupFile.CPU_MAX,
        CgroupFile.CPU_WEIGHT,
        CgroupFile.MEMORY_CURRENT,
        CgroupFile.MEMORY_STAT,
        CgroupFile.MEMORY_MAX,
        CgroupFile.MEMORY_LOW,
        CgroupFile.MEMORY_MIN,
        CgroupFile.MEMORY_EVENTS,
        CgroupFile.MEMORY_EVENTS_LOCAL,
        CgroupFile.CPU_PRESSURE,
        CgroupFile.MEMORY_PRESSURE,
        CgroupFile.IO_PRESSURE
    };

    /** The files that identify a sandbox. It has no series of its own except in {@code /metrics/cadvisor}. */
    private static final CgroupFile[] SANDBOX_FILES = {
        CgroupFile.CPU_STAT, CgroupFile.MEMORY_EVENTS, CgroupFile.CGROUP_EVENTS, CgroupFile.PIDS_CURRENT
    };

    private static final CgroupFile[] PAUSE_FILES = {
        CgroupFile.MEMORY_EVENTS, CgroupFile.CGROUP_EVENTS, CgroupFile.PIDS_CURRENT
    };

    private static final CgroupFile[] LIMIT_FILES = {CgroupFile.CPU_MAX, CgroupFile.MEMORY_LOW, CgroupFile.MEMORY_MIN};

    private final PosixFiles posix;
    private final ValueReader values;
    private final CgroupTree tree;
    private final NodeMemory memory;
    private final BlockDevices disks;
    private final NodeModel model;
    private final CgroupReader reader;
    private final ThrottlingReader throttling;
    private final PeriodSampler periods;
    private final WaitsReader waits;
    private final MemoryReader memories;
    private final InitProcessReader processes;
    private final LimitsReader limits;
    private final Networks networks;
    private final ContainerProcesses containerProcesses;
    private final SystemCgroups system;
    private final ExtraReader extras;
    private final HostReader host;
    private final BooleanSupplier doesAnyWaitForIo;
    private final Auditor auditor = new Auditor();
    private final Path procfs;
    private final Recheck mountCheck = new Recheck(0);
    private final EventsReader events;
    private final Consumer<Cgroup> written = this::written;
    private long tickTime;
    private boolean hasSkippedPods;

    /**
     * @param posix closes the descriptors that are kept open
     * @param files reads the files: {@code posix} itself, or a test's wrapper around it
     */
    public NodeReader(
            PosixFiles posix,
            KernelFiles files,
            KernelDirectories directories,
            Path procfs,
            CgroupTree tree,
            ErrorCounts readErrors,
            ErrorCounts malformed) {
        this.posix = posix;
        values = new ValueReader(files, readErrors, malformed);
        this.tree = tree;
        this.procfs = procfs;
        memory = new NodeMemory(procfs, tree.root());
        disks = new BlockDevices(procfs);
        reader = new CgroupReader(files, readErrors, malformed);
        host = new HostReader(posix, values, reader, procfs, MemoryReader::isService);
        model = new NodeModel(kernel(procfs), PosixFiles.pageSize(), memory, disks, auditor, host);
        tree.findDeadCgroupsWith(reader::isEmpty);
        readMountOptions();
        memories = new MemoryReader(reader);
        throttling = new ThrottlingReader(reader);
        periods = new PeriodSampler(reader);
        events = new EventsReader(model, reader);
        waits = new WaitsReader(model, reader, memories);
        doesAnyWaitForIo = waits::doesAnyWaitForIo;
        processes = new InitProcessReader(values, directories, procfs);
        limits = new LimitsReader(posix, values, directories, procfs);
        containerProcesses = new ContainerProcesses(posix, tree, processes);
        system = new SystemCgroups(values, reader, processes);
        networks = new Networks(model, processes, new NetworkReader(posix, values, procfs));
        extras = new ExtraReader(model, memory, reader, system);
    }

    /** Also leaves out memory.swap.peak, which only {@link MemoryNeeds} needs. */
    static CgroupFile[] allExcept(CgroupFile... others) {
        return Arrays.stream(CgroupFile.values())
                .filter(file ->
                        file != CgroupFile.MEMORY_SWAP_PEAK && !List.of(others).contains(file))
                .toArray(CgroupFile[]::new);
    }

    /** Each mount of cgroup v2 on the host sets the options for all (apply_cgroup_root_flags of kernel/cgroup/cgroup.c). */
    private void readMountOptions() {
        CgroupRoot.MountOptions mount = CgroupRoot.MountOptions.read(procfs);
        reader.hasLocalEvents(mount.localEvents());
        auditor.hasRecursiveProtection(mount.recursiveProtection());
    }

    private static String kernel(Path procfs) {
        try {
            return Files.readString(procfs.resolve("sys/kernel/osrelease")).strip();
        } catch (IOException e) {
            return ""; // only shown, never used
        }
    }

    public NodeModel model() {
        return model;
    }

    public CgroupReader cgroups() {
        return reader;
    }

    public MemoryReader memories() {
        return memories;
    }

    public InitProcessReader processes() {
        return processes;
    }

    /** Adds a new cgroup. Returns the container if the cgroup is one. */
    public @Nullable ContainerState add(Cgroup cgroup, long now) {
        throttling.beforeChange(model.podOf(cgroup));
        system.add(cgroup);
        host.add(cgroup, cgroup.role() == CgroupName.Role.OUTSIDE && MemoryReader.mayBeService(cgroup.path()));
        ContainerState container = model.add(cgroup);
        memories.add(cgroup, container, now);
        if (container != null) {
            throttling.add(container);
            waits.add(container, tickTime);
            container.limits = limits.add(container, now);
        } else {
            limits.add(cgroup);
        }
        PodState pod = model.podOf(cgroup);
        if (pod != null) {
            events.check(pod);
            throttling.update(pod);
        }
        return container;
    }

    /** Reads what the pod's files still show of a deleted container. Call before its measurements are kept. */
    public void readEnd(Cgroup cgroup, long now) {
        throttling.beforeChange(model.podOf(cgroup));
        ContainerState container = model.containerOf(cgroup);
        if (container != null && container.limits != null) {
            limits.ended(container.limits, now);
        }
    }

    /** Removes a deleted cgroup and closes its files. */
    public void remove(Cgroup cgroup) {
        PodState pod = model.podOf(cgroup);
        ContainerState container = model.containerOf(cgroup);
        if (container != null) {
            containerProcesses.close(container);
            throttling.remove(container);
        }
        periods.forget(cgroup);
        memories.remove(cgroup);
        host.remove(cgroup);
        limits.remove(cgroup);
        cgroup.close(posix);
        system.remove(cgroup);
        model.remove(cgroup);
        if (pod != null) {
            throttling.update(pod);
        }
    }

    /** Reads what must be read in each tick: OOM kills and throttling. */
    public void tick(long now) {
        tickTime = now;
        tree.watches().drainWritten(written);
        events.tick(now);
        throttling.tick(now, host.waitingByStealTime());
        waits.tick(now);
        host.tick(doesAnyWaitForIo, now);
        memories.tick(now);
        limits.tick(tree.watches().takePidsEvent(), now);
    }

    private void written(Cgroup cgroup) {
        PodState pod = model.podOf(cgroup);
        if (pod != null) {
            throttling.beforeChange(pod);
            pod.read(reader, CgroupFile.oomLimits(), tickTime);
            pod.read(
                    reader, ThrottlingReader.LIMIT, tickTime); // both of crun's levels, or the quota would seem to move
            events.check(pod);
            throttling.update(pod);
        }
    }

    /** Reads the CPU time of a few containers. Returns the time until the next call, in nanoseconds. */
    public long samplePeriods(LongSupplier clock) {
        return periods.sample(model.containers(), clock);
    }

    /** Call before a sample, and before anything else that shows throttling or CPU usage. */
    public void catchUp() {
        throttling.catchUp();
    }

    /** Reads all files that may have changed. Returns false if a cgroup was deleted meanwhile. */
    public boolean readAll(boolean withSettledPods, long now) {
        events.checkAll();
        if (mountCheck.isDue(Recheck.FIVE_MINUTES, now)) {
            readMountOptions();
        }
        processes.beginSample();
        memory.read(values, reader, now);
        reader.hasSwap(memory.swap() != 0);
        boolean gone = false;
        List<Cgroup> slices = model.slices();
        for (int i = 0; i < slices.size(); i++) {
            Cgroup slice = slices.get(i);
            reader.read(slice, SLICE_FILES, now);
            if (slice.role() == CgroupName.Role.KUBEPODS) {
                readLimitsAbove(slice, now);
            }
        }
        List<PodState> all = model.pods();
        hasSkippedPods = false;
        for (int i = 0; i < all.size(); i++) {
            PodState pod = all.get(i);
            gone |= !readEach(pod.cgroups, POD_FILES, now);
            pod.isSettled = pod.settling.isSettled(pod, now) && !withSettledPods;
            hasSkippedPods |= pod.isSettled || (!withSettledPods && pod.isLongSettled(now));
        }
        List<ContainerState> containers = model.containers();
        for (int i = containers.size() - 1; i >= 0; i--) { // backwards, because reading one may remove it
            gone |= !readContainer(containers.get(i), now);
        }
        memories.addScrape(now);
        limits.readForScrape(now);
        return !gone;
    }

    public boolean hasSkippedPods() {
        return hasSkippedPods;
    }

    /** A container that was taken for a sandbox was read only in part. Reads the rest once the API has named it, and returns true then. */
    public boolean readFormerSandboxes(long now) {
        boolean found = false;
        List<ContainerState> containers = model.containers();
        for (int i = 0; i < containers.size(); i++) {
            ContainerState container = containers.get(i);
            if (container.isReadAsSandbox && !container.isSandbox()) {
                container.isReadAsSandbox = false;
                reader.read(container.cgroup(), CONTAINER_FILES, now);
                container.readThrottling();
                found = true;
            }
        }
        return found;
    }

    private void readLimitsAbove(Cgroup cgroup, long now) {
        // Includes the root, which has limits if it is the root of a cgroup namespace (a node container of kind).
        for (Cgroup above = cgroup.parent(); above != null; above = above.parent()) {
            reader.read(above, LIMIT_FILES, now);
        }
    }

    /** Returns false if one of the cgroups was deleted meanwhile. */
    private boolean readEach(List<Cgroup> cgroups, CgroupFile[] which, long now) {
        boolean there = true;
        for (int i = 0; i < cgroups.size(); i++) {
            there &= reader.read(cgroups.get(i), which, now);
        }
        return there;
    }

    private boolean readContainer(ContainerState container, long now) {
        if (container.pod().isSettled && ContainerProcesses.maySkip(container)) {
            return container.isReadAsSandbox || readSettled(container, now);
        }
        container.isReadAsSandbox = container.isSandbox();
        CgroupFile[] ofSandbox = container.isOnlyPause() ? PAUSE_FILES : SANDBOX_FILES;
        boolean there = reader.read(container.cgroup(), container.isSandbox() ? ofSandbox : CONTAINER_FILES, now);
        Cgroup parent = container.cgroup().parent();
        if (parent != null && parent.role() == CgroupName.Role.OUTSIDE) {
            readLimitsAbove(container.cgroup(), now);
        }
        if (!containerProcesses.read(container, memory.totalPages(), now)) {
            return there;
        }
        Cgroup inner = container.inner();
        if (inner != null) {
            there &= reader.read(inner, CONTAINER_FILES, now);
        }
        container.readThrottling();
        if (!container.sandbox.isUpToDate()) {
            model.invalidateNames(container.pod());
        }
        return there;
    }

    private boolean readSettled(ContainerState container, long now) {
        Cgroup inner = container.inner();
        boolean there = reader.read(container.cgroup(), SETTLED_FILES, now)
                && (inner == null || reader.read(inner, SETTLED_FILES, now));
        container.readThrottling();
        return there;
    }

    /** Call after {@link #readAll}. */
    public void read(Extra extra, long now) {
        switch (extra) {
            case SETTLED_PODS -> {} // a part of readAll
            case PROCESSES -> containerProcesses.rank(model.containers(), memory.totalPages(), now);
            case PRESSURE -> extras.pressure(now);
            case SWAP_EVENTS -> extras.swapEvents(now);
            case SANDBOX_MEMORY -> extras.sandboxMemory(now);
            case USAGE_OF_OTHER_CGROUPS -> extras.usageOfOthers(now);
            case ALL_OF_OTHER_CGROUPS -> {
                extras.allOfOthers(processes, now);
                events.checkAll();
            }
            case DISKS -> {
                disks.read(values, now);
                extras.disks(now);
            }
            case DISKS_OF_PODS -> extras.disksOfPods(now);
            case INTERFACES -> networks.readInterfaces(now);
            case CONNECTIONS -> networks.readConnections(!hasSkippedPods, now);
            case LIMITS -> readLimits(now);
        }
    }

    private void readLimits(long now) {
        limits.readForReport(now);
        readSharedMemory(model.containers(), now);
    }

    /** Reads what only checks need. That is nothing, unless the pod has many files in memory or a container that was just found. */
    public void readForChecks(PodState pod, long now) {
        extras.ioPressureWithoutHistory(pod.containers, now);
        Cgroup cgroup = pod.cgroup();
        if (cgroup != null && cgroup.sample().memoryStat(MemoryStat.SHMEM) >= LimitsReader.MIN_SHMEM_BYTES) {
            extras.sandboxMemory(pod.containers, now);
        }
        readSharedMemory(pod.containers, now);
    }

    private void readSharedMemory(List<ContainerState> containers, long now) {
        for (ContainerState container : containers) {
            if (container.limits != null) {
                limits.readSharedMemory(container.limits, container.init, now);
            }
        }
    }

    /** Closes all descriptors. Nothing may be read afterwards. */
    public void close() {
        model.containers().forEach(containerProcesses::close);
        memory.close(posix);
        host.close();
        close(tree.root());
    }

    private void close(Cgroup cgroup) {
        cgroup.children().forEach(this::close);
        cgroup.close(posix);
    }

    /** Returns the addresses on which a pod listens. Only a report about that pod reads them. */
    public List<String> readListeners(PodState state, long now) {
        return networks.readListeners(state, now);
    }
}
