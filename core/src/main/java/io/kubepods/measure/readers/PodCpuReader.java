package io.kubepods.measure.readers;

import io.kubepods.linux.cgroup.Cgroup;
import io.kubepods.linux.cgroup.CgroupFile;
import io.kubepods.linux.cgroup.CgroupReader;
import io.kubepods.linux.cgroup.CpuStat;
import io.kubepods.measure.node.PodState;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** Reads the CPU files of one pod that may have a quota, and then those of its containers, because that quota also throttles them. */
final class PodCpuReader {
    private static final CgroupFile[] STAT = {CgroupFile.CPU_STAT};

    private final PodState pod;
    private final CgroupReader reader;
    private final CpuTick tick;
    private final List<CpuReader> containers = new ArrayList<>();
    private int reads;

    PodCpuReader(PodState pod, CgroupReader reader, CpuTick tick) {
        this.pod = pod;
        this.reader = reader;
        this.tick = tick;
    }

    void read() {
        Cgroup cgroup = pod.cgroup();
        if (cgroup == null || !needsEveryTick()) {
            return;
        }
        reader.read(cgroup, STAT, tick.now());
        if (CpuLimitReads.isDue(cgroup, pod.throttleWindow(), periods(cgroup), reads)) {
            reader.readAnew(cgroup, CpuLimitReads.FILES, tick.now());
        }
        pod.cpu().add(tick.previous(), tick.now(), cgroup);
        reads++;

        // Each container needs the limits of all others, to know whether they share the pod's.
        if (pod.hasQuota()) {
            for (int i = 0; i < containers.size(); i++) {
                containers.get(i).readFirstLimit();
            }
        }
        for (int i = 0; i < containers.size(); i++) {
            containers.get(i).readAfterPod();
        }
    }

    /** True if the pod may be throttled, or if ticks are too slow to skip any. */
    boolean needsEveryTick() {
        Cgroup cgroup = pod.cgroup();
        return cgroup == null
                || reads < CpuLimitReads.TICKS_AS_NEW
                || CpuLimitReads.mayHaveQuota(reader, cgroup, tick.now())
                || pod.throttleWindow().isActive(periods(cgroup))
                || tick.isSlow();
    }

    private static long periods(Cgroup cgroup) {
        return cgroup.sample().cpuStat(CpuStat.NR_PERIODS);
    }

    void add(CpuReader container) {
        containers.add(container);
    }

    void remove(CpuReader container) {
        containers.remove(container);
    }

    void forEachContainer(Consumer<CpuReader> action) {
        containers.forEach(action);
    }
}
