package io.kubepods.oom.counters;

/**
 * Computes how many incidents (OOMs) have caused a cgroup's new kills. oom_kill counts processes. In a group kill the
 * kernel counts the first victim twice, and the OOM in oom_group_kill (mm/oom_kill.c, oom_kill_process, Linux 6.12).
 * For example, 2 kills with 1 group kill are one incident. If memory.oom.group is 0, then 2 kills are two incidents.
 */
public final class IncidentCount {
    private IncidentCount() {}

    /** Returns the number of OOMs behind these rises of oom_kill and oom_group_kill. It is 0 if the OOM counts elsewhere. */
    public static long of(CgroupOomCounters counters, long newKills, long newGroupKills) {
        if (newGroupKills > 0) {
            return newGroupKills;
        }
        if (newKills <= 0 || isKilledWithPod(counters)) {
            return 0;
        }
        if (killsSingleProcesses(counters)) {
            return newKills;
        }
        if (!kernelCountsGroupKills(counters)) {
            return 1; // probably one group kill
        }
        boolean isRestOfRecordedIncident =
                counters.hasWaitedTooLong() || (counters.parent != null && counters.parent.hasWaitedTooLong());
        return isRestOfRecordedIncident ? 0 : newKills;
    }

    /**
     * True if each OOM in this cgroup is taken to kill one process, so that no more kills of it will follow. That is not
     * known before the cgroup's first read is evaluated.
     */
    static boolean killsSingleProcesses(CgroupOomCounters counters) {
        return counters.origin() == Origin.EVALUATED
                && (counters.limits.oomGroup() == 0 || counters.hasHitInnerLimit());
    }

    /**
     * True if the last OOM has killed the whole pod, because its memory.oom.group is 1. The kernel then counts the group kill only in the pod
     * (mem_cgroup_get_oom_group of mm/memcontrol.c, Linux 6.12). An OOM at the container's own limit never does that.
     */
    private static boolean isKilledWithPod(CgroupOomCounters counters) {
        return counters.pod != null
                && counters.parent != null
                && counters.parent.limits.oomGroup() == 1
                && !counters.ooms.hasRisenRecently();
    }

    /** True if memory.events has oom_group_kill (since Linux 5.17). For a cgroup never read, the parent decides. */
    static boolean kernelCountsGroupKills(CgroupOomCounters counters) {
        if (!counters.kills.wasEverRead() && counters.parent != null) {
            return kernelCountsGroupKills(counters.parent);
        }
        return counters.groupKills.hasValue();
    }
}
