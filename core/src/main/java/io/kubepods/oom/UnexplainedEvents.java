package io.kubepods.oom;

/** The events of a pod or slice that must have happened in removed children. {@link OomAttribution} hands them out. */
final class UnexplainedEvents {
    private long kills;
    private long groupKills;
    private long ooms;

    UnexplainedEvents(CgroupOomCounters parent) {
        kills = ofRemovedChildren(parent, OomEvent.KILL);
        groupKills = ofRemovedChildren(parent, OomEvent.GROUP_KILL);
        ooms = ofRemovedChildren(parent, OomEvent.OOM);
    }

    /** Returns the parent's events that no child has counted, without those that a pod has counted in this tick. */
    private static long ofRemovedChildren(CgroupOomCounters parent, OomEvent event) {
        // A pod's newest events may belong to a container that was created after the last listing.
        long unexplained = parent.unexplained(event);
        long oldEnough = parent.isPod() ? unexplainedInPreviousTick(parent, event) : unexplained;
        return Math.max(0, Math.min(unexplained, oldEnough));
    }

    private static long unexplainedInPreviousTick(CgroupOomCounters pod, OomEvent event) {
        long unexplained = pod.counter(event).previous() - pod.counter(event).forgotten();
        for (CgroupOomCounters child : pod.children()) {
            OomCounter counter = child.counter(event);
            unexplained -= child.ageTicks() > 1 ? counter.previous() : counter.current();
        }
        return event == OomEvent.OOM ? unexplained - pod.localOoms.previous() : unexplained;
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
        kills -= assign(child.kills, Math.min(kills, maxKills));
        groupKills -= assign(child.groupKills, Math.min(groupKills, maxGroupKills));
        long assignedOoms = assign(child.ooms, Math.min(ooms, maxOoms));
        ooms -= assignedOoms;
        if (!child.isParent()) {
            child.localOoms.addUnread(assignedOoms);
        }
    }

    private static long assign(OomCounter counter, long events) {
        long assigned = Math.max(0, events);
        counter.addUnread(assigned);
        return assigned;
    }
}
