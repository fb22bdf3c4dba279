package io.kubepods.oom.counters;

import io.kubepods.linux.cgroup.Cgroup;
import io.kubepods.linux.cgroup.CgroupFile;
import io.kubepods.linux.cgroup.CgroupReader;
import io.kubepods.linux.cgroup.MemoryEvents;
import io.kubepods.linux.cgroup.NestedCgroups;
import io.kubepods.linux.cgroup.Value;
import io.kubepods.linux.kernel.KernelDirectories;
import io.kubepods.measure.node.ContainerState;
import java.util.List;

/**
 * Updates each cgroup's counters from memory.events. If they rise, it reads the files that show which limit was hit.
 * These reads cannot wait until the kill is recorded, because the cgroup may be removed by then.
 */
public final class OomCauseReader {
    /**
     * The number of ticks in which a new cgroup's limits are read. A runtime usually sets them shortly after it has
     * created the cgroup. Later writes are reported by inotify.
     */
    private static final int TICKS_WITH_LIMIT_READS = 3;

    private static final CgroupFile[] LOCAL_EVENTS = {CgroupFile.MEMORY_EVENTS_LOCAL};
    private static final CgroupFile[] MEMORY_STAT = {CgroupFile.MEMORY_STAT};

    private final CgroupReader reader;
    private final NestedCgroups nested;

    public OomCauseReader(CgroupReader reader, KernelDirectories directories) {
        this.reader = reader;
        nested = new NestedCgroups(directories, reader);
    }

    /** Updates all counters. The tick must have read memory.events, parents first. */
    public void update(TrackedCgroups cgroups, long now) {
        List<CgroupOomCounters> all = cgroups.all();
        for (int i = all.size() - 1; i >= 0; i--) { // children first
            CgroupOomCounters counters = all.get(i);
            counters.update(cgroups.completedTicks());
            if (!counters.isRemoved()) {
                readFilesForCause(counters, now);
            }
        }
    }

    private void readFilesForCause(CgroupOomCounters counters, long now) {
        // Writing memory.max can kill before the write returns; inotify reports the change only afterwards.
        if (counters.kills.isRising() || counters.ageTicks() <= TICKS_WITH_LIMIT_READS) {
            readLimits(counters, now);
        }
        if (counters.ooms.isRising()) {
            counters.localOoms.update(readLocalOoms(counters, now));
        }
        counters.limits.takeLastRead();
        searchInnerLimit(counters, now);
        readUnattributedMemory(counters, now);
    }

    /** Searches for the limit that was hit inside a container. Docker or systemd may have created cgroups there. */
    private void searchInnerLimit(CgroupOomCounters counters, long now) {
        ContainerState container = counters.owner.container();
        long newOomsInside = counters.localOoms.hasValue() ? counters.ooms.rise() - counters.localOoms.rise() : 0;
        if (container != null && newOomsInside > 0) {
            List<Cgroup> inside = nested.withOoms(container.processes(), now);
            counters.limits.inner.search(
                    counters.cgroup, inside, newOomsInside, counters.ooms.previous(), counters.ageTicks());
        }
    }

    /** Measures the files that earlier containers have left in memory volumes. They may have filled the pod's limit. */
    private void readUnattributedMemory(CgroupOomCounters counters, long now) {
        if (!counters.isPod() || !Value.isNumber(counters.limits.memoryMax())) {
            return;
        }
        boolean hasHitLimit = counters.localOoms.isRising();
        boolean hasNewContainer = hasNewContainer(counters);
        if (hasHitLimit || hasNewContainer) {
            readMemoryStats(counters, now);
            counters.limits.unattributedMemory.update(counters.cgroup, hasHitLimit, hasNewContainer);
        }
    }

    private static boolean hasNewContainer(CgroupOomCounters pod) {
        for (int i = 0; i < pod.children().size(); i++) {
            if (pod.children().get(i).isInFirstTick()) {
                return true;
            }
        }
        return false;
    }

    /** Reads memory.max and memory.oom.group. With crun, the inner cgroup with the processes has them too. */
    private void readLimits(CgroupOomCounters counters, long now) {
        reader.readAlways(counters.cgroup, CgroupFile.oomLimits(), now);
        ContainerState container = counters.owner.container();
        Cgroup inner = container == null ? null : container.inner();
        if (inner != null) {
            reader.readAlways(inner, CgroupFile.oomLimits(), now);
        }
    }

    /** Returns the OOM events at the cgroup's own limit. */
    private long readLocalOoms(CgroupOomCounters counters, long now) {
        reader.read(counters.cgroup, LOCAL_EVENTS, now);
        ContainerState container = counters.owner.container();
        if (container == null) {
            return counters.cgroup.sample().memoryEventsLocal(MemoryEvents.OOM);
        }
        Cgroup inner = container.inner();
        if (inner != null) {
            reader.read(inner, LOCAL_EVENTS, now);
        }
        return container.localEvents(MemoryEvents.OOM);
    }

    private void readMemoryStats(CgroupOomCounters pod, long now) {
        reader.read(pod.cgroup, MEMORY_STAT, now);
        for (CgroupOomCounters container : pod.children()) {
            if (!container.isRemoved()) {
                reader.read(container.cgroup, MEMORY_STAT, now);
            }
        }
    }
}
