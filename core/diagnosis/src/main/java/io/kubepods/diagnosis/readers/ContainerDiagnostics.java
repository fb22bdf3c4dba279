package io.kubepods.diagnosis.readers;

import io.kubepods.diagnosis.growth.FloorHistory;
import io.kubepods.diagnosis.needs.UsageObserver;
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
import org.jspecify.annotations.Nullable;

/** A container with the state that only the diagnosis keeps. It is the container's attachment, so finding it needs no map. */
public final class ContainerDiagnostics {
    private final ContainerState container;
    private final RuntimeState runtime = new RuntimeState();
    private @Nullable Forecast forecast;

    /** The container's CPU use while any container waited for CPUs: after its first minutes, and in them. */
    final ShortageUse useInShortage = new ShortageUse();

    final ShortageUse useAtStart = new ShortageUse();

    Waits waits = new Waits(/* isSeenFromBirth= */ false, /* now= */ 0);

    @Nullable
    LimitsTrack limits;

    @Nullable
    FloorHistory floor;

    /** The container's highest count of OOM kills so far. When it rises, the floor's trend starts again. */
    long kills = Value.ABSENT;

    /** Created at its first use, because a sandbox needs none. */
    private @Nullable UsageObserver usage;

    private ContainerDiagnostics(ContainerState container) {
        this.container = container;
    }

    public static ContainerDiagnostics of(ContainerState container) {
        if (container.attachment() instanceof ContainerDiagnostics attached) {
            return attached;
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

    /** Returns the last sample's forecast; null unless the memory grows towards a limit or the program's own bound. */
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
        long kernelBytes = sample.statOrZero(MemoryStat.KERNEL) - sample.statOrZero(MemoryStat.SLAB_RECLAIMABLE);
        return MemoryBound.isBypassed(runtimeFacts(), sample.statOrZero(MemoryStat.SHMEM), kernelBytes, limitBytes);
    }

    /** Returns the lowest memory over time, which shows a leak; null before the first read, and for a sandbox. */
    public @Nullable FloorHistory floor() {
        return floor;
    }

    public @Nullable Trend trend() {
        return floor == null ? null : floor.trend();
    }
}
