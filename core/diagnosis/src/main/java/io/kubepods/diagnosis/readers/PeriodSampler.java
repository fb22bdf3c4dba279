package io.kubepods.diagnosis.readers;

import io.kubepods.linux.cgroup.Cgroup;
import io.kubepods.linux.cgroup.CgroupFile;
import io.kubepods.linux.cgroup.CgroupReader;
import io.kubepods.linux.cgroup.CgroupSample;
import io.kubepods.linux.cgroup.CpuStat;
import io.kubepods.measure.node.ContainerState;
import io.kubepods.diagnosis.needs.PeriodSamples;
import io.kubepods.diagnosis.needs.UsageObserver;
import java.util.List;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Measures how much CPU time containers use in 100 ms, the period of a CPU limit. Each round reads a few containers eleven times in a
 * second. Those that have become busier come first, so that rare peaks are not missed.
 */
final class PeriodSampler {
    private static final CgroupFile[] STAT = {CgroupFile.CPU_STAT};
    private static final int AT_ONCE = 8;
    /** The places for containers that are busier than before. The others are left for regular turns. */
    private static final int FOR_BUSIER = 4;

    private static final long PERIOD_NANOS = 100_000_000L;
    /** 4 s, so that sampling stays cheap on a node with 250 pods. Tests, which have less time, have shorter pauses. */
    private static final long PAUSE_NANOS = UsageObserver.ENOUGH.toNanos() / 150;

    private final CgroupReader reader;
    private final CgroupSample sample = new CgroupSample();
    private final Place[] places = new Place[AT_ONCE];
    private int next;
    /** The readings of the current round; 0 during a pause. */
    private int readings;

    private static final class Place {
        private final PeriodSamples samples = new PeriodSamples();
        private @Nullable ContainerDiagnostics observed;
        private @Nullable Cgroup cgroup;
    }

    PeriodSampler(CgroupReader reader) {
        this.reader = reader;
        for (int i = 0; i < AT_ONCE; i++) {
            places[i] = new Place();
        }
    }

    /** Returns the time until the next call, in nanoseconds. Takes the time of each reading, because the thread may wait between two. */
    long sample(List<ContainerState> containers, LongSupplier clock) {
        if (readings == 0 && !choose(containers)) {
            return PERIOD_NANOS + PAUSE_NANOS;
        }
        for (Place place : places) {
            if (place.cgroup != null) {
                read(place, place.cgroup, clock.getAsLong());
            }
        }
        readings++;
        if (readings < PeriodSamples.READINGS) {
            return PERIOD_NANOS;
        }
        readings = 0;
        for (Place place : places) {
            if (place.observed != null) {
                place.samples.end(place.observed.usage());
            }
            place.observed = null;
            place.cgroup = null;
        }
        return PERIOD_NANOS + PAUSE_NANOS;
    }

    /** Call when a cgroup was deleted, so that its file is not opened again. */
    void forget(Cgroup cgroup) {
        for (Place place : places) {
            if (place.cgroup == cgroup) {
                place.observed = null;
                place.cgroup = null;
            }
        }
    }

    /** Returns false if there is none. */
    private boolean choose(List<ContainerState> containers) {
        int size = containers.size();
        int used = 0;
        for (int i = 1; i <= size && used < FOR_BUSIER; i++) {
            ContainerDiagnostics observed = ContainerDiagnostics.of(containers.get((next + i) % size));
            boolean isBusier =
                    !observed.container().isSandbox() && observed.usage().cpu().isBusierThanSampled();
            used += isBusier && take(places[used], observed) ? 1 : 0;
        }
        for (int i = 0; i < size && used < AT_ONCE; i++) {
            next = next + 1 < size ? next + 1 : 0;
            used += take(places[used], ContainerDiagnostics.of(containers.get(next))) ? 1 : 0;
        }
        return used > 0;
    }

    private boolean take(Place place, ContainerDiagnostics observed) {
        if (observed.container().isSandbox() || observed.usage().cpu().isIdle()) {
            return false;
        }
        for (Place other : places) {
            if (other.observed == observed) {
                return false;
            }
        }
        place.observed = observed;
        place.cgroup = observed.container().cpuLevel();
        place.samples.begin();
        observed.usage().cpu().beginSamples();
        return true;
    }

    private void read(Place place, Cgroup cgroup, long now) {
        if (reader.readInto(sample, cgroup, STAT, now)) {
            place.samples.add(now, sample.cpuStat(CpuStat.USAGE_USEC));
        }
    }
}
