package io.kubepods.diagnosis.readers;

import io.kubepods.diagnosis.readers.Waits.Counter;
import io.kubepods.linux.cgroup.Cgroup;
import io.kubepods.linux.cgroup.CgroupFile;
import io.kubepods.linux.cgroup.CgroupSample;
import io.kubepods.linux.cgroup.MemoryEvents;
import io.kubepods.linux.cgroup.MemoryStat;
import io.kubepods.linux.cgroup.Value;
import io.kubepods.measure.Known;
import io.kubepods.measure.node.ContainerState;
import io.kubepods.measure.node.Reclaim;
import io.kubepods.measure.node.Reclaim.Amounts;
import io.kubepods.measure.node.Reclaim.Hits;
import io.kubepods.measure.node.Reclaim.Lately;
import io.kubepods.measure.node.Reclaim.Rates;
import org.jspecify.annotations.Nullable;

/** Makes a {@link Reclaim}, which says how a container was short of memory, from its hits of limits and its waits. */
final class Reclaims {
    private Reclaims() {}

    /** Returns the shortage in the last minute (without a history: by the last sample); null if there was none. */
    static @Nullable Reclaim of(ContainerDiagnostics diagnostics) {
        Waits waits = diagnostics.waits;
        return waits.hasHistory() ? of(waits.lastShortage(), waits.minute()) : ofLastSample(diagnostics.container());
    }

    /** Returns the shortage of the last five minutes; null if the container has not waited for memory. */
    static @Nullable Lately lately(Waits waits) {
        double waitingShare = waits.fiveMinutes().share(Counter.MEMORY_WAIT);
        Reclaim reclaim = waitingShare > 0 ? of(waits.lastShortage(), waits.fiveMinutes()) : null;
        return reclaim == null ? null : new Lately(waitingShare, reclaim);
    }

    private static @Nullable Reclaim of(Waits.LastShortage last, Waits.Window waits) {
        Hits hits = new Hits(
                waits.sum(Counter.OWN_LIMIT),
                waits.sum(Counter.POD_LIMIT),
                waits.sum(Counter.SLICE_LIMIT),
                waits.sum(Counter.INNER_LIMIT),
                waits.sum(Counter.HIGH));
        if (hits.own() + hits.pod() + hits.inner() + hits.high() + waits.sum(Counter.MEMORY_WAIT) == 0) {
            return null;
        }
        return new Reclaim(
                amounts(last.usageBytes, last.cacheBytes, last.limitBytes, last.podLimitBytes, last.highBytes),
                hits,
                new Rates(
                        waits.seconds(),
                        waits.sum(Counter.RECLAIMED),
                        waits.sum(Counter.REFAULTED),
                        waits.sum(Counter.SWAPPED_IN)));
    }

    private static @Nullable Reclaim ofLastSample(ContainerState container) {
        CgroupSample sample = container.cgroup().sample();
        Cgroup pod = container.pod().cgroup();
        long own = Math.max(0, container.localEvents(MemoryEvents.MAX));
        Hits hits = new Hits(
                own,
                localEvents(pod, MemoryEvents.MAX),
                0,
                Math.max(own, sample.memoryEvents(MemoryEvents.MAX)) - own,
                Math.max(0, sample.memoryEvents(MemoryEvents.HIGH)) + localEvents(pod, MemoryEvents.HIGH));
        double waitingShare = sample.pressure(CgroupFile.MEMORY_PRESSURE).fullLastMinute();
        if (hits.own() + hits.pod() + hits.inner() + hits.high() == 0 && waitingShare == 0) {
            return null;
        }
        Amounts amounts = amounts(
                sample.single(CgroupFile.MEMORY_CURRENT),
                cache(sample),
                container.limit(CgroupFile.MEMORY_MAX),
                podLimit(container, CgroupFile.MEMORY_MAX),
                high(container));
        return new Reclaim(amounts, hits, null);
    }

    private static Amounts amounts(long usage, long cache, long limit, long podLimit, long high) {
        return new Amounts(
                Known.amount(usage),
                Known.amount(cache),
                Known.amount(limit),
                Known.amount(podLimit),
                Known.amount(high));
    }

    static long cache(CgroupSample sample) {
        long active = sample.memoryStat(MemoryStat.ACTIVE_FILE);
        long inactive = sample.memoryStat(MemoryStat.INACTIVE_FILE);
        return active < 0 || inactive < 0 ? Value.ABSENT : active + inactive;
    }

    /** Returns a counter of memory.events.local; 0 if there is no cgroup or no value. */
    static long localEvents(@Nullable Cgroup cgroup, MemoryEvents key) {
        return cgroup == null ? 0 : Math.max(0, cgroup.sample().memoryEventsLocal(key));
    }

    /** Returns the container's memory.high, or else its pod's. */
    static long high(ContainerState container) {
        long own = container.limit(CgroupFile.MEMORY_HIGH);
        return Value.isNumber(own) ? own : podLimit(container, CgroupFile.MEMORY_HIGH);
    }

    static long podLimit(ContainerState container, CgroupFile file) {
        Cgroup pod = container.pod().cgroup();
        return pod == null ? Value.ABSENT : pod.sample().single(file);
    }
}
