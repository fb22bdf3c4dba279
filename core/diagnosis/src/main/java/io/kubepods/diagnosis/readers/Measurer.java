package io.kubepods.diagnosis.readers;

import io.kubepods.linux.cgroup.CgroupFile;
import io.kubepods.linux.cgroup.CgroupSample;
import io.kubepods.linux.cgroup.MemoryStat;
import io.kubepods.linux.cgroup.Pressure;
import io.kubepods.linux.cgroup.Value;
import io.kubepods.measure.Known;
import io.kubepods.measure.growth.Forecast;
import io.kubepods.measure.growth.Trend;
import io.kubepods.measure.host.Host;
import io.kubepods.measure.host.HostReader;
import io.kubepods.measure.node.ContainerState;
import io.kubepods.measure.node.Measurements;
import io.kubepods.measure.node.Measurements.Cpu;
import io.kubepods.measure.node.Measurements.Memory;
import io.kubepods.measure.node.NodeModel;
import io.kubepods.measure.node.PodState;
import io.kubepods.measure.node.Reclaim;
import io.kubepods.termination.BeforeTermination;
import org.jspecify.annotations.Nullable;

/** Collects the {@link Measurements} of a container from the exporter and from this package. It reads no file. */
public final class Measurer {
    private final NodeModel model;
    private final HostReader host;
    private final DiskUsers disks;

    Measurer(NodeModel model, HostReader host, DiskUsers disks) {
        this.model = model;
        this.host = host;
        this.disks = disks;
    }

    /** Returns the container's current measurements, without those of the machine. Call after a sample. */
    public static Measurements of(ContainerState container) {
        ContainerDiagnostics observed = ContainerDiagnostics.of(container);
        CgroupSample sample = container.cgroup().sample();
        Long watched = observed.floor == null ? null : observed.floor.seconds();
        Memory memory = memory(
                observed, sample, Reclaims.lately(observed.waits), observed.trend(), observed.forecast(), watched);
        Cpu cpu = Measurements.cpu(
                container,
                container.throttleWindow().ratio(),
                container.throttling().ratioByPod(),
                true);
        Long threads = Known.amount(sample.single(CgroupFile.PIDS_CURRENT));
        Long threadLimit = Known.amount(container.limit(CgroupFile.PIDS_MAX));
        return new Measurements(
                container.name(),
                cpu,
                memory,
                waiting(observed, Waits.Counter.IO_WAIT, CgroupFile.IO_PRESSURE),
                null,
                observed.limits == null ? null : observed.limits.current(threads, threadLimit),
                observed.runtimeFacts());
    }

    /** Returns the measurements for a termination's record. Amounts of memory are left out: they may be minutes old. */
    public BeforeTermination beforeEnd(ContainerDiagnostics observed, long now) {
        Measurements ofExporter = Measurements.beforeEnd(observed.container(), now);
        Trend trend = observed.floor == null ? null : observed.floor.trendBeforeEnd();
        Measurements all = new Measurements(
                ofExporter.container(),
                ofExporter.cpu(),
                memory(observed, new CgroupSample(), null, trend, null, null),
                waiting(observed, Waits.Counter.IO_WAIT, CgroupFile.IO_PRESSURE),
                hostOf(observed.container()),
                observed.limits == null ? null : observed.limits.beforeEnd(now),
                observed.runtimeFacts());
        return new BeforeTermination(all, Floors.graph(observed.floor, trend));
    }

    /** Returns what the machine does to this container now, such as steal time and a busy disk. */
    public Host hostOf(ContainerState container) {
        Host.BusyDisk disk = disks.of(container.pod().cgroup(), user -> {
            PodState pod = model.podOf(user);
            return pod == null ? user.path() : pod.toString();
        });
        return new Host(host.steal(), disk, container.cgroup().isOutsidePod());
    }

    private static Memory memory(
            ContainerDiagnostics observed,
            CgroupSample sample,
            Reclaim.@Nullable Lately lately,
            @Nullable Trend trend,
            @Nullable Forecast forecast,
            @Nullable Long historySeconds) {
        long file = sample.memoryStat(MemoryStat.FILE);
        long shmem = sample.memoryStat(MemoryStat.SHMEM);
        return new Memory(
                Known.amount(sample.workingSet()),
                Known.amount(observed.container().limit(CgroupFile.MEMORY_MAX)),
                Known.amount(sample.memoryStat(MemoryStat.ACTIVE_FILE)),
                Known.amount(sample.memoryStat(MemoryStat.SLAB_RECLAIMABLE)),
                Known.amount(sample.unlisted()),
                Known.amount(sample.single(CgroupFile.MEMORY_CURRENT)),
                Known.amount(sample.memoryStat(MemoryStat.ANON)),
                Known.amount(shmem),
                file < 0 ? null : Math.max(0, file - Math.max(0, shmem)),
                Known.amount(sample.memoryStat(MemoryStat.KERNEL)),
                waiting(observed, Waits.Counter.MEMORY_WAIT, CgroupFile.MEMORY_PRESSURE),
                Reclaims.of(observed),
                lately,
                trend,
                forecast,
                historySeconds);
    }

    /** Returns the share of the last minute in which all tasks waited; the kernel's average until a history exists. */
    private static @Nullable Double waiting(ContainerDiagnostics observed, Waits.Counter counter, CgroupFile file) {
        if (observed.waits.hasHistory()) {
            return Known.number(observed.waits.minute().share(counter));
        }
        Pressure pressure = observed.container().cgroup().sample().pressure(file);
        return pressure.fullMicros() == Value.ABSENT ? null : pressure.fullLastMinute();
    }
}
