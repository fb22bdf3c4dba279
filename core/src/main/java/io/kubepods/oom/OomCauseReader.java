package io.kubepods.oom;

import io.kubepods.linux.cgroup.Cgroup;
import io.kubepods.linux.cgroup.CgroupFile;
import io.kubepods.linux.cgroup.CgroupReader;
import io.kubepods.linux.cgroup.MemoryEvents;
import io.kubepods.linux.cgroup.NestedCgroups;
import io.kubepods.linux.kernel.KernelDirectories;
import io.kubepods.measure.node.ContainerState;
import java.util.List;

/**
 * Runs a tick of the {@link OomLedger}. It updates each cgroup's counters from memory.events. If they rise, it reads the files that show which
 * limit was hit. This cannot wait until the kill is recorded, because the cgroup may be removed by then.
 */
public final class OomCauseReader {
    /**
     * A runtime usually sets a container's limits shortly after it has created the cgroup, so they are read in the first three ticks.
     * Later writes are reported by inotify.
     */
    private static final int TICKS_WITH_LIMIT_READS = 3;

    private static final CgroupFile[] LOCAL_EVENTS = {CgroupFile.MEMORY_EVENTS_LOCAL};
    private static final CgroupFile[] MEMORY_STAT = {CgroupFile.MEMORY_STAT};

    private final OomLedger ledger;
    private final CgroupReader reader;
    private final NestedCgroups nested;

    public OomCauseReader(OomLedger ledger, CgroupReader reader, KernelDirectories directories) {
        this.ledger = ledger;
        this.reader = reader;
        nested = new NestedCgroups(directories, reader);
    }

    /** Expects that this tick has read memory.events already, parents before children. */
    public void tick(long now) {
        List<CgroupOomCounters> all = ledger.beginTick();
        for (int i = all.size() - 1; i >= 0; i--) { // children first
            CgroupOomCounters counters = all.get(i);
            counters.update(ledger.tickNumber());
            if (!counters.isRemoved()) {
                readCause(counters, now);
            }
        }
        ledger.endTick(now);
    }

    private void readCause(CgroupOomCounters counters, long now) {
        // Writing memory.max can kill before the write returns; inotify reports the change only afterwards.
        if (counters.kills.isRising() || counters.age() <= TICKS_WITH_LIMIT_READS) {
            readLimits(counters, now);
        }
        if (counters.ooms.isRising()) {
            counters.localOoms.update(readLocalOoms(counters, now));
        }
        counters.limits.takeLastRead();
        searchInnerLimit(counters, now);
        readUnattributedMemory(counters, now);
    }

    /** A process in a container, such as Docker or systemd, may have created cgroups with their own limits. */
    private void searchInnerLimit(CgroupOomCounters counters, long now) {
        ContainerState container = counters.owner.container();
        if (container != null && InnerLimit.newOoms(counters) > 0) {
            counters.limits.inner.search(counters, nested.withOoms(container.processes(), now));
        }
    }

    /** Files that earlier containers have left in a memory volume may have filled a pod's limit. */
    private void readUnattributedMemory(CgroupOomCounters counters, long now) {
        if (counters.isPod() && UnattributedMemory.isNeeded(counters)) {
            readMemoryStats(counters, now);
            counters.limits.unattributedMemory.update(counters);
        }
    }

    /** With crun, a container has an inner cgroup with its processes and the same limits. Both are read. */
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
