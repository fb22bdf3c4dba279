package io.kubepods.ends.oom;

import io.kubepods.linux.cgroup.Cgroup;
import io.kubepods.linux.cgroup.CgroupFile;
import io.kubepods.linux.cgroup.CgroupReader;
import io.kubepods.linux.cgroup.NestedCgroups;
import io.kubepods.linux.kernel.KernelDirectories;
import io.kubepods.measure.node.ContainerState;
import java.util.List;

/** Runs a tick of the {@link OomLedger}, and reads the files that show which limit has caused a kill. */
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
        reader.onNewEvents(ledger::eventsChanged);
    }

    /** Call after each memory.events was read, parents before children. */
    public void tick(long now) {
        List<CgroupOomCounters> active = ledger.beginTick(now);
        for (int i = active.size() - 1; i >= 0; i--) { // children first
            CgroupOomCounters counters = active.get(i);
            counters.updateEvents();
            if (!counters.isRemoved) {
                readDetails(counters, now);
            }
            counters.updateDetails();
            if (!counters.isRemoved) {
                readBelow(counters, now);
            }
        }
        ledger.endTick();
    }

    private void readDetails(CgroupOomCounters counters, long now) {
        Cgroup inner = counters.container == null ? null : counters.container.inner();
        // Writing memory.max can kill before the write returns; inotify reports the change only afterwards.
        if (counters.age <= TICKS_WITH_LIMIT_READS || counters.kills.isRising()) {
            reader.readAnew(counters.cgroup, CgroupFile.oomLimits(), now);
            if (inner != null) {
                reader.readAnew(inner, CgroupFile.oomLimits(), now);
            }
        }
        if (counters.ooms.isRising()) {
            reader.read(counters.cgroup, LOCAL_EVENTS, now);
            if (inner != null) {
                reader.read(inner, LOCAL_EVENTS, now);
            }
        }
    }

    /** Reads the cgroups inside a container, or the memory of a pod's containers. */
    private void readBelow(CgroupOomCounters counters, long now) {
        ContainerState container = counters.container;
        if (container != null && counters.newOomsBelow() > 0) {
            List<Cgroup> inside = nested.withOoms(container.processes(), now);
            counters.innerLimit.search(container, inside, counters.newOomsBelow(), counters.ooms.before);
        } else if (container == null && counters.pod != null && UnattributedMemory.isNeeded(counters)) {
            reader.read(counters.cgroup, MEMORY_STAT, now);
            for (CgroupOomCounters child : counters.children) {
                if (!child.isRemoved) {
                    reader.read(child.cgroup, MEMORY_STAT, now);
                }
            }
            counters.unattributedMemory.update(counters);
        }
    }
}
