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
    private final CpuNeeds cpu;
    private final CpuUsers cpuUsers;
    private final MemoryNeeds memory;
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
        cpu = new CpuNeeds(model, node.host());
        cpuUsers = new CpuUsers(model, node.cgroups());
        memory = new MemoryNeeds(node.cgroups());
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

    /** For simulated time, in which a tick waits for its files. */
    public void readCommandLinesOn(Executor executor) {
        runtimes.readCommandLinesOn(executor);
    }

    /** @param observed null if the cgroup is no container */
    public void add(Cgroup cgroup, @Nullable ContainerDiagnostics observed, long now) {
        if (cgroup.role() == CgroupName.Role.POD || MemoryReader.mayBeService(cgroup)) {
            disks.add(cgroup);
        }
        if (observed == null) {
            cpuUsers.add(cgroup);
            limits.add(cgroup);
        } else {
            limits.add(observed, now);
            runtimes.add(observed, now);
            waits.add(observed, tickedAt);
        }
    }

    public long samplePeriods() {
        return periods.sample(node.model().containers(), node.nanos());
    }

    /** See {@link MemoryListener#afterMemoryRead}. */
    public void addMemory(
            ContainerDiagnostics observed, MemoryListener.Files files, CgroupSample sample, long workingSet, long cache, long now) {
        if (files == MemoryListener.Files.FULL) {
            memory.add(observed, sample, now);
        }
        if (files != MemoryListener.Files.USAGE && observed.limits != null) {
            observed.limits.addMemory(sample, now);
        }
        if (workingSet >= 0) {
            observed.usage().memory().between(now, workingSet, workingSet - cache);
            observed.runtime().setUsedBytes(workingSet - cache);
            floors.add(observed, workingSet - cache, now);
        }
    }

    public void tick(long now) {
        cpu.tick(tickedAt, now);
        tickedAt = now;
        double waited = node.longestCpuWait().getAsDouble();
        if (!Double.isNaN(waited)) {
            cpuUsers.addWait(now, waited);
        }
        if (waits.tick(now)) {
            disks.update(waits.doesAnyWaitForIo(), now);
        }
        limits.tick(node.kernel().takePidsEvent().getAsBoolean(), now);
        runtimes.tick(now);
    }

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
            ContainerDiagnostics observed = ContainerDiagnostics.of(container);
            waits.readWithoutHistory(observed, sampledAt);
            if (observed.limits != null) {
                limits.readSharedMemory(observed.limits, sampledAt);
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
