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

    /** A pod stays here until a tick finds all its files unchanged. */
    private final List<PodState> unsettled = new ArrayList<>();

    /** The same pods, for lookups. */
    private final Set<PodState> isUnsettled = Collections.newSetFromMap(new IdentityHashMap<>());

    private boolean mustCheckAll;

    EventsReader(NodeModel model, CgroupReader reader) {
        this.model = model;
        this.reader = reader;
    }

    void check(PodState pod) {
        if (isUnsettled.add(pod)) {
            unsettled.add(pod);
        }
    }

    /** Call after the slices were read outside a tick, which may have hidden a rise from the next tick. */
    void checkAll() {
        mustCheckAll = true;
    }

    void tick(long now) {
        List<Cgroup> slices = model.slices();
        for (int i = 0; i < slices.size(); i++) {
            reader.read(slices.get(i), EVENTS, now);
            mustCheckAll |= slices.get(i).hasNewEvents();
        }
        for (int i = 0; mustCheckAll && i < model.pods().size(); i++) {
            check(model.pods().get(i));
        }
        mustCheckAll = false;
        int kept = 0;
        for (int i = 0; i < unsettled.size(); i++) {
            PodState pod = unsettled.get(i);
            long before = reader.reads(CgroupFile.MEMORY_EVENTS);
            PodFiles.read(reader, pod, EVENTS, now);
            if (reader.reads(CgroupFile.MEMORY_EVENTS) != before) {
                unsettled.set(kept++, pod);
            } else {
                isUnsettled.remove(pod);
            }
        }
        while (unsettled.size() > kept) {
            unsettled.remove(unsettled.size() - 1);
        }
    }
}
