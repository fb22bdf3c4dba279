package io.kubepods.oom.attribution;

import io.kubepods.oom.counters.CgroupOomCounters;
import io.kubepods.oom.counters.OomEvent;

/**
 * The events of a pod or slice that must have happened in removed children, and that no child has got yet. For example,
 * a pod has 5 such kills. If one container gets 2, then 3 are left for the next.
 */
final class UnexplainedEvents {
    private long kills;
    private long groupKills;
    private long ooms;

    UnexplainedEvents(CgroupOomCounters parent) {
        kills = parent.ofRemovedChildren(OomEvent.KILL);
        groupKills = parent.ofRemovedChildren(OomEvent.GROUP_KILL);
        ooms = parent.ofRemovedChildren(OomEvent.OOM);
    }

    long kills() {
        return kills;
    }

    long groupKills() {
        return groupKills;
    }

    long ooms() {
        return ooms;
    }

    void assignAllTo(CgroupOomCounters child) {
        assignTo(child, kills, groupKills, ooms);
    }

    /** Adds events to the child's counters, as if they had been read there. Assigns no more than are left. */
    void assignTo(CgroupOomCounters child, long maxKills, long maxGroupKills, long maxOoms) {
        kills -= assign(child, OomEvent.KILL, Math.clamp(maxKills, 0, kills));
        groupKills -= assign(child, OomEvent.GROUP_KILL, Math.clamp(maxGroupKills, 0, groupKills));
        ooms -= assign(child, OomEvent.OOM, Math.clamp(maxOoms, 0, ooms));
    }

    /** Adds the events to the child, and returns their number. */
    private static long assign(CgroupOomCounters child, OomEvent event, long count) {
        child.addUnread(event, count);
        return count;
    }
}
