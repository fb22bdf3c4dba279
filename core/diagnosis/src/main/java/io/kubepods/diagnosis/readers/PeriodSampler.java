package io.kubepods.diagnosis.readers;

import io.kubepods.diagnosis.needs.PeriodSamples;
import io.kubepods.diagnosis.needs.UsageObserver;
import io.kubepods.linux.cgroup.Cgroup;
import io.kubepods.linux.cgroup.CgroupFile;
import io.kubepods.linux.cgroup.CgroupReader;
import io.kubepods.linux.cgroup.CgroupSample;
import io.kubepods.linux.cgroup.CpuStat;
import io.kubepods.measure.node.ContainerState;
import java.util.List;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Measures how much CPU time containers use in 100 ms, the period of a CPU limit. Each round reads a few containers eleven times in a
 * second. Those that have become busier come first, so that rare peaks are not missed.
 */
final class PeriodSampler {
    private static final CgroupFile[] STAT = {CgroupFile.CPU_STAT};
    /** The number of containers in one round. Each takes a {@link Place}. */
    private static final int PLACES = 8;
    /** The places for containers that are busier than before. The others are left for regular turns. */
    private static final int PLACES_FOR_BUSIER = 4;

    private static final long PERIOD_NANOS = 100_000_000L;
    /** The pause between rounds: 4 s, so that sampling stays cheap with 250 pods. Tests have shorter pauses. */
    private static final long PAUSE_NANOS = UsageObserver.ENOUGH.toNanos() / 150;

    private final CgroupReader reader;
    private final CgroupSample sample = new CgroupSample();
    private final Place[] places = new Place[PLACES];
    private int lastTurn;
    /** The readings of the current round; 0 during a pause. */
    private int readings;

    private static final class Place {
        private final PeriodSamples samples = new PeriodSamples();
        private @Nullable ContainerDiagnostics diagnostics;
        private @Nullable Cgroup cgroup;
    }

    PeriodSampler(CgroupReader reader) {
        this.reader = reader;
        for (int i = 0; i < PLACES; i++) {
            places[i] = new Place();
        }
    }

    /** Reads the round's containers once, and returns the nanoseconds until the next call. */
    long sample(List<ContainerState> containers, LongSupplier clock) {
        // The clock is asked for each reading, because the thread may wait between two.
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
            if (place.diagnostics != null) {
                place.samples.end(place.diagnostics.usage());
            }
            place.diagnostics = null;
            place.cgroup = null;
        }
        return PERIOD_NANOS + PAUSE_NANOS;
    }

    /** Drops a deleted cgroup from the round, so that its file is not opened again. */
    void forget(Cgroup cgroup) {
        for (Place place : places) {
            if (place.cgroup == cgroup) {
                place.diagnostics = null;
                place.cgroup = null;
            }
        }
    }

    /** Chooses the containers of the next round. Returns false if there is none. */
    private boolean choose(List<ContainerState> containers) {
        int size = containers.size();
        int taken = 0;
        for (int i = 1; i <= size && taken < PLACES_FOR_BUSIER; i++) {
            ContainerDiagnostics diagnostics = ContainerDiagnostics.of(containers.get((lastTurn + i) % size));
            boolean isBusier = !diagnostics.container().isSandbox()
                    && diagnostics.usage().cpu().isBusierThanSampled();
            taken += isBusier && take(places[taken], diagnostics) ? 1 : 0;
        }
        for (int i = 0; i < size && taken < PLACES; i++) {
            lastTurn = lastTurn + 1 < size ? lastTurn + 1 : 0;
            taken += take(places[taken], ContainerDiagnostics.of(containers.get(lastTurn))) ? 1 : 0;
        }
        return taken > 0;
    }

    /** Puts the container into the place. Returns false for a sandbox, an idle container, or one that has a place. */
    private boolean take(Place place, ContainerDiagnostics diagnostics) {
        if (diagnostics.container().isSandbox() || diagnostics.usage().cpu().isIdle()) {
            return false;
        }
        for (Place other : places) {
            if (other.diagnostics == diagnostics) {
                return false;
            }
        }
        place.diagnostics = diagnostics;
        place.cgroup = diagnostics.container().cpuLevel();
        place.samples.begin();
        diagnostics.usage().cpu().beginSamples();
        return true;
    }

    private void read(Place place, Cgroup cgroup, long now) {
        if (reader.readInto(sample, cgroup, STAT, now)) {
            place.samples.add(now, sample.cpuStat(CpuStat.USAGE_USEC));
        }
    }
}
