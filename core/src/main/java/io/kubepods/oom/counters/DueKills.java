package io.kubepods.oom.counters;

import org.jspecify.annotations.Nullable;

/**
 * The kills of one container that have all arrived, and are now counted. A group kill of a container with one process
 * is 2 processes and 1 incident.
 *
 * @param processes the rise of oom_kill
 * @param incidents the number of OOMs that have killed them
 * @param isGroupKill true if the kernel has killed all processes of the container, because of memory.oom.group
 */
public record DueKills(long processes, long incidents, boolean isGroupKill) {
    /** Returns the container's due kills, and marks them as recorded. Returns null if there are none, or if more may follow. */
    public static @Nullable DueKills take(CgroupOomCounters container) {
        long processes = container.kills.due();
        long groupKills = container.groupKills.due();
        if (processes <= 0 && groupKills <= 0) {
            return null;
        }
        boolean killsSingleProcesses = IncidentCount.killsSingleProcesses(container);
        if (!container.canRecord() && !killsSingleProcesses) {
            return null;
        }
        long incidents = IncidentCount.of(container, processes, groupKills);
        boolean hasKilledGroup =
                IncidentCount.kernelCountsGroupKills(container) ? groupKills > 0 : container.limits.oomGroup() == 1;
        container.kills.markDueRecorded();
        container.groupKills.markDueRecorded();
        container.lookUpName();
        // If the container's OOMs kill single processes, the group was a cgroup inside the container.
        return new DueKills(processes, incidents, hasKilledGroup && !killsSingleProcesses);
    }
}
