package io.kubepods.oom.counters;

import io.kubepods.oom.names.KillOwner;
import java.util.stream.LongStream;

/**
 * One cgroup's counters in the state file. The next agent compares them with the kernel's, and so finds the kills in
 * between. For example, the account has 2 kills, and memory.events has 4. Then 2 are new.
 *
 * @param id the cgroup id, unique until the next boot
 * @param parent the id of the pod or slice above; 0 if there is none
 * @param podUid "" for a slice
 * @param containerId "" for a pod or a slice
 * @param name the container's name; "" if it had none
 * @param kills the part of the kernel's counter that is recorded, like groupKills, ooms and localOoms
 * @param goneKills the kills of children that are not tracked any more, like goneGroupKills and goneOoms
 */
public record Account(
        long id,
        long parent,
        String podUid,
        String containerId,
        String name,
        long kills,
        long groupKills,
        long ooms,
        long localOoms,
        long goneKills,
        long goneGroupKills,
        long goneOoms) {
    public Account {
        if (LongStream.of(id, parent, kills, groupKills, ooms, localOoms).anyMatch(number -> number < 0)) {
            throw new IllegalArgumentException("a negative count or id");
        }
    }

    public static Account of(CgroupOomCounters counters) {
        KillOwner owner = counters.owner;
        return new Account(
                counters.cgroup.id(),
                counters.parent == null ? 0 : counters.parent.cgroup.id(),
                counters.pod == null ? "" : counters.pod.uid,
                owner.containerId(),
                owner.isNamed() ? owner.name() : "",
                // A pod's own kills are those that its containers do not explain, so all of its count is recorded.
                counters.isPod() ? counters.kills.current() : Math.max(0, counters.kills.recorded()),
                counters.isParent() ? counters.groupKills.current() : Math.max(0, counters.groupKills.recorded()),
                // Recent OOM events stay new, because they show the cause of kills that are still to come.
                Math.max(0, counters.ooms.beforeRecentTicks()),
                Math.max(0, counters.localOoms.beforeRecentTicks()),
                counters.kills.forgotten(),
                counters.groupKills.forgotten(),
                counters.ooms.forgotten());
    }

    /** Sets a cgroup's counters to the saved values. The opposite of {@link #of}. */
    void restore(CgroupOomCounters counters) {
        counters.markEvaluated();
        counters.kills.startAt(kills, goneKills);
        counters.groupKills.startAt(groupKills, goneGroupKills);
        counters.ooms.startAt(ooms, goneOoms);
        counters.localOoms.startAt(localOoms, /* ofForgottenChildren= */ 0);
        if (!counters.isParent() && !name.isEmpty()) {
            counters.owner.identifyAs(name);
        }
    }

    /** Adds the events of a removed QoS slice to the forgotten ones of the slice above. */
    void leaveEventsTo(CgroupOomCounters sliceAbove) {
        sliceAbove.kills.addForgotten(goneKills);
        sliceAbove.groupKills.addForgotten(goneGroupKills);
        sliceAbove.ooms.addForgotten(goneOoms + localOoms);
    }
}
