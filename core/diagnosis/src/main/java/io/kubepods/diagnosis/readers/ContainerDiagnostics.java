package io.kubepods.diagnosis.readers;

import io.kubepods.diagnosis.growth.FloorHistory;
import io.kubepods.linux.cgroup.CgroupFile;
import io.kubepods.linux.cgroup.CgroupSample;
import io.kubepods.linux.cgroup.MemoryStat;
import io.kubepods.linux.cgroup.Value;
import io.kubepods.measure.Known;
import io.kubepods.measure.growth.Forecast;
import io.kubepods.measure.growth.Trend;
import io.kubepods.measure.limits.SharedMemory;
import io.kubepods.measure.node.ContainerState;
import io.kubepods.model.runtime.MemoryBound;
import io.kubepods.model.runtime.RuntimeFacts;
import io.kubepods.model.runtime.RuntimeState;
import io.kubepods.diagnosis.needs.UsageObserver;
import org.jspecify.annotations.Nullable;

/** A container with the state that only the diagnosis keeps. It is the container's attachment, so finding it needs no map. */
public final class ContainerDiagnostics {
    private final ContainerState container;
    private final RuntimeState runtime = new RuntimeState();
    private @Nullable Forecast forecast;

    /** Its CPU use while any container waited: after its first minutes, and in them. */
    final ShortageUse useInShortage = new ShortageUse();

    final ShortageUse useAtStart = new ShortageUse();

    Waits waits = new Waits(false, 0);

    @Nullable
    LimitsTrack limits;

    @Nullable
    FloorHistory floor;

    /** The highest count of OOM kills that the floor has seen. */
    long kills = Value.ABSENT;

    /** A sandbox has none. */
    private @Nullable UsageObserver usage;

    private ContainerDiagnostics(ContainerState container) {
        this.container = container;
    }

    public static ContainerDiagnostics of(ContainerState container) {
        if (container.attachment() instanceof ContainerDiagnostics observed) {
            return observed;
        }
        ContainerDiagnostics created = new ContainerDiagnostics(container);
        container.attach(created);
        return created;
    }

    public ContainerState container() {
        return container;
    }

    public UsageObserver usage() {
        if (usage == null) {
            usage = new UsageObserver();
        }
        return usage;
    }

    public @Nullable SharedMemory sharedMemory() {
        return limits == null ? null : limits.sharedMemory;
    }

    /** From the last sample; null unless its memory grows towards a limit. */
    public @Nullable Forecast forecast() {
        return forecast;
    }

    public void setForecast(@Nullable Forecast forecast) {
        this.forecast = forecast;
    }

    public RuntimeState runtime() {
        return runtime;
    }

    public @Nullable RuntimeFacts runtimeFacts() {
        return runtime.facts(
                container.pod().spec().container(container.name()).runtime(),
                Known.amount(container.limit(CgroupFile.MEMORY_MAX)));
    }

    /** Returns true if no option of its runtime can keep the container below this limit. {@link MemoryBound#isBypassed} has the rule. */
    public boolean bypassesBound(long limitBytes) {
        CgroupSample sample = container.cgroup().sample();
        long kernel = sample.statOrZero(MemoryStat.KERNEL) - sample.statOrZero(MemoryStat.SLAB_RECLAIMABLE);
        return MemoryBound.isBypassed(runtimeFacts(), sample.statOrZero(MemoryStat.SHMEM), kernel, limitBytes);
    }

    /** The lowest values of its memory over time, which show a leak. Null before its memory was read, and for a sandbox. */
    public @Nullable FloorHistory floor() {
        return floor;
    }

    public @Nullable Trend trend() {
        return floor == null ? null : floor.trend();
    }
}
