package io.kubepods.measure.readers;

import io.kubepods.linux.cgroup.CgroupReader;
import io.kubepods.measure.node.ContainerState;
import io.kubepods.measure.node.PodState;
import java.util.IdentityHashMap;

/**
 * Decides in which ticks the CPU files of a pod or container are read. One that may be throttled is read in every tick. Other containers are
 * read in every fifth tick, because only their CPU time is needed.
 */
final class CpuSchedule {
    private static final int TICKS_PER_TURN = 5;

    private final CgroupReader cgroups;
    private final CpuPressureReader pressure;
    private final CpuTick tick = new CpuTick();
    private final IdentityHashMap<PodState, PodCpuReader> podReaders = new IdentityHashMap<>();
    private final IdentityHashMap<ContainerState, CpuReader> containerReaders = new IdentityHashMap<>();
    private final PollSchedule<PodCpuReader> pods =
            new PollSchedule<>(TICKS_PER_TURN, PodCpuReader::needsEveryTick, PodCpuReader::read);
    private final PollSchedule<CpuReader> containers =
            new PollSchedule<>(TICKS_PER_TURN, CpuReader::needsEveryTick, CpuReader::read);

    CpuSchedule(CgroupReader cgroups, CpuPressureReader pressure) {
        this.cgroups = cgroups;
        this.pressure = pressure;
    }

    /** Reads the pods first, because a container's delay depends on its pod's counters. Reads the pressure last, because it includes throttling. */
    void tick(long now, double waitingByStealTime) {
        boolean wasSlow = tick.isSlow();
        tick.begin(now, waitingByStealTime);
        if (tick.isSlow() && !wasSlow) {
            pods.wakeAll();
            containers.wakeAll();
        }
        pods.tick();
        containers.tick();
        pressure.tick(now, tick.throttledMicros());
    }

    void add(ContainerState container) {
        CpuReader reader = new CpuReader(container, cgroups, tick);
        containerReaders.put(container, reader);
        readerOf(container.pod()).add(reader);
        containers.add(reader);
        pressure.add(reader);
    }

    void remove(ContainerState container) {
        CpuReader reader = containerReaders.remove(container);
        if (reader != null) {
            readerOf(container.pod()).remove(reader);
            containers.remove(reader);
            pressure.remove(reader);
        }
    }

    /** Schedules a pod again, after one of its cgroups was created or deleted, or a limit was written. */
    void podChanged(PodState pod) {
        PodCpuReader reader = readerOf(pod);
        if (pod.isEmpty()) {
            podReaders.remove(pod);
            pods.remove(reader);
        } else {
            pods.add(reader);
            reader.forEachContainer(containers::wake);
        }
    }

    private PodCpuReader readerOf(PodState pod) {
        return podReaders.computeIfAbsent(pod, added -> new PodCpuReader(added, cgroups, tick));
    }
}
