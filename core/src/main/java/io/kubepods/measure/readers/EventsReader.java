package io.kubepods.measure.readers;

import io.kubepods.linux.cgroup.Cgroup;
import io.kubepods.linux.cgroup.CgroupFile;
import io.kubepods.linux.cgroup.CgroupReader;
import io.kubepods.measure.node.NodeModel;
import io.kubepods.measure.node.PodState;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;

/**
 * Reads memory.events in each tick, parents before children, so that a child's counters are never behind its parent's. If the slices'
 * counters have not risen, nothing below has changed, and only pods with a new cgroup are read.
 */
final class EventsReader {
    private static final CgroupFile[] EVENTS = {CgroupFile.MEMORY_EVENTS};

    private final NodeModel model;
    private final CgroupReader reader;

    /** The pods to read in the next tick. A pod stays here until a tick finds all its files unchanged. */
    private final List<PodState> unsettled = new ArrayList<>();

    /** The same pods, for lookups. A loop over this set would allocate. */
    private final Set<PodState> unsettledSet = Collections.newSetFromMap(new IdentityHashMap<>());

    private boolean mustReadAll;

    EventsReader(NodeModel model, CgroupReader reader) {
        this.model = model;
        this.reader = reader;
    }

    void tick(long now) {
        boolean hasRisen = readSlices(now);
        if (hasRisen || mustReadAll) {
            mustReadAll = false;
            for (int i = 0; i < model.pods().size(); i++) {
                check(model.pods().get(i));
            }
        }
        readUnsettledPods(now);
    }

    /** Reads kubepods and its QoS slices. Returns true if a counter may have risen. */
    private boolean readSlices(long now) {
        boolean hasRisen = false;
        List<Cgroup> slices = model.slices();
        for (int i = 0; i < slices.size(); i++) {
            reader.read(slices.get(i), EVENTS, now);
            hasRisen |= slices.get(i).hasNewEvents();
        }
        return hasRisen;
    }

    private void readUnsettledPods(long now) {
        int kept = 0;
        for (int i = 0; i < unsettled.size(); i++) {
            PodState pod = unsettled.get(i);
            if (readPod(pod, now)) {
                unsettled.set(kept++, pod);
            } else {
                unsettledSet.remove(pod);
            }
        }
        while (unsettled.size() > kept) {
            unsettled.remove(unsettled.size() - 1);
        }
    }

    /** Reads a pod and its containers. Returns false if all their files were skipped, because they are known to be unchanged. */
    private boolean readPod(PodState pod, long now) {
        long readsBefore = reader.reads(CgroupFile.MEMORY_EVENTS);
        PodFiles.read(reader, pod, EVENTS, now);
        return reader.reads(CgroupFile.MEMORY_EVENTS) != readsBefore;
    }

    /** Makes the next tick read a pod. */
    void check(PodState pod) {
        if (unsettledSet.add(pod)) {
            unsettled.add(pod);
        }
    }

    /** Makes the next tick read all pods. A scrape needs this, because its read of the slices may hide a rise from that tick. */
    void readAllInNextTick() {
        mustReadAll = true;
    }
}
