package io.kubepods.diagnosis.readers;

import io.kubepods.linux.cgroup.Cgroup;
import io.kubepods.linux.cgroup.CgroupName;
import io.kubepods.linux.cgroup.CgroupSample;
import io.kubepods.linux.procfs.RuntimeFinder;
import io.kubepods.measure.node.ContainerState;
import io.kubepods.measure.node.NodeModel;
import io.kubepods.measure.node.PodState;
import io.kubepods.measure.readers.Extra;
import io.kubepods.measure.readers.MemoryListener;
import io.kubepods.measure.readers.MemoryReader;
import io.kubepods.sampler.SamplerView;
import java.util.Set;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/** Reads what only the diagnosis needs: usage for advice and blame, waits, disks, open files, threads, shared memory and runtimes. */
public final class DiagnosisReaders {
    private final SamplerView node;
    private final LimitsReader limits;
    private final RuntimeFinder finder;
    private final RuntimeWatcher runtimes;
    private final CpuNeeds cpuNeeds;
    private final CpuUsers cpuUsers;
    private final MemoryNeeds memoryNeeds;
    private final PeriodSampler periods;
    private final WaitsReader waits;
    private final DiskUsers disks;
    private final Measurer measurer;
    private final Floors floors;
    private long tickedAt;
    private long sampledAt;

    public DiagnosisReaders(SamplerView node) {
        this.node = node;
        SamplerView.Kernel kernel = node.kernel();
        NodeModel model = node.model();
        limits = new LimitsReader(kernel.posix(), kernel.values(), kernel.directories(), kernel.procfs());
        finder = new RuntimeFinder(kernel.values(), kernel.procfs());
        runtimes = new RuntimeWatcher(kernel.values(), finder, kernel.procfs());
        cpuNeeds = new CpuNeeds(model, node.host());
        cpuUsers = new CpuUsers(model, node.cgroups());
        memoryNeeds = new MemoryNeeds(node.cgroups());
        periods = new PeriodSampler(node.cgroups());
        waits = new WaitsReader(model, node.cgroups(), node.memories());
        disks = new DiskUsers(kernel.values(), node.cgroups(), kernel.procfs());
        measurer = new Measurer(model, node.host(), disks);
        floors = new Floors(model);
    }

    public Floors floors() {
        return floors;
    }

    public Measurer measurer() {
        return measurer;
    }

    public CpuUsers cpuUsers() {
        return cpuUsers;
    }

    public RuntimeFinder finder() {
        return finder;
    }

    /** Replaces the threads that read command lines. For simulated time, in which a tick waits for its files. */
    public void readCommandLinesOn(Executor executor) {
        runtimes.readCommandLinesOn(executor);
    }

    /** Registers a new cgroup with the readers. {@code diagnostics} is null if the cgroup is no container. */
    public void add(Cgroup cgroup, @Nullable ContainerDiagnostics diagnostics, long now) {
        if (cgroup.role() == CgroupName.Role.POD || MemoryReader.mayBeService(cgroup)) {
            disks.add(cgroup);
        }
        if (diagnostics == null) {
            cpuUsers.add(cgroup);
            limits.add(cgroup);
        } else {
            limits.add(diagnostics, now);
            runtimes.add(diagnostics, now);
            waits.add(diagnostics, tickedAt);
        }
    }

    /** Takes the next reading of CPU use in periods of 100 ms. Returns the nanoseconds until the next call. */
    public long samplePeriods() {
        return periods.sample(node.model().containers(), node.nanos());
    }

    /** Passes on a read of a container's memory files. {@link MemoryListener#afterMemoryRead} has the parameters. */
    public void addMemory(
            ContainerDiagnostics diagnostics,
            MemoryListener.Files files,
            CgroupSample sample,
            long workingSet,
            long cache,
            long now) {
        if (files == MemoryListener.Files.FULL) {
            memoryNeeds.add(diagnostics, sample, now);
        }
        if (files != MemoryListener.Files.USAGE && diagnostics.limits != null) {
            diagnostics.limits.addMemory(sample, now);
        }
        if (workingSet >= 0) {
            diagnostics.usage().memory().between(now, workingSet, workingSet - cache);
            diagnostics.runtime().setUsedBytes(workingSet - cache);
            floors.add(diagnostics, workingSet - cache, now);
        }
    }

    public void tick(long now) {
        cpuNeeds.tick(tickedAt, now);
        tickedAt = now;
        double longestWaitSeconds = node.longestCpuWait().getAsDouble();
        if (!Double.isNaN(longestWaitSeconds)) {
            cpuUsers.addWait(now, longestWaitSeconds);
        }
        if (waits.tick(now)) {
            disks.update(waits.doesAnyWaitForIo(), now);
        }
        limits.tick(node.kernel().takePidsEvent().getAsBoolean(), now);
        runtimes.tick(now);
    }

    /** Reads for a scrape or a report. {@code isNew} is false if the previous sample was still recent enough. */
    public void readForSample(Set<Extra> due, boolean isNew, long now) {
        if (isNew) {
            sampledAt = now;
            limits.readForScrape(now);
        }
        if (due.contains(Extra.LIMITS)) {
            limits.readForReport(now);
        }
        runtimes.beforeSample(now);
    }

    public void readForChecks(PodState pod) {
        for (ContainerState container : pod.containers()) {
            ContainerDiagnostics diagnostics = ContainerDiagnostics.of(container);
            waits.readWithoutHistory(diagnostics, sampledAt);
            if (diagnostics.limits != null) {
                limits.readSharedMemory(diagnostics.limits, sampledAt);
            }
        }
    }

    public void remove(Cgroup cgroup, long now) {
        periods.forget(cgroup);
        cpuUsers.remove(cgroup);
        waits.remove(cgroup);
        disks.remove(cgroup);
        runtimes.remove(cgroup);
        limits.remove(cgroup, now); // last, because it reads files, and a failure must leave the cgroup in no reader
    }
}
