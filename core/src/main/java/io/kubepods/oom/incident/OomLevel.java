package io.kubepods.oom.incident;

import io.kubepods.linux.cgroup.CgroupName;
import io.kubepods.linux.cgroup.CgroupName.Role;
import io.kubepods.oom.counters.CgroupOomCounters;
import io.kubepods.oom.log.OomKill;
import io.kubepods.oom.log.OomKill.Scope;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Finds the <i>level</i> of an OOM: the role of the cgroup whose limit was hit, such as container or pod. The kernel log
 * names that cgroup. Without the log, memory.events.local shows it: the kernel counts {@code oom} only in the cgroup
 * with the limit, and nowhere if the node ran out of memory (mm/memcontrol.c, mem_cgroup_oom).
 *
 * <p>For example, a container has a new kill. Its own {@code oom} has not risen, but its pod's has. The level is POD.
 */
final class OomLevel {
    private OomLevel() {}

    /** Returns the level that the kernel log names; null if the kernel has suppressed the line with the cgroup. */
    static @Nullable Role inLog(OomKill victim) {
        if (victim.scope() == Scope.NODE) {
            return Role.OUTSIDE;
        }
        String cgroup = victim.oomMemcg();
        return cgroup == null ? null : CgroupName.ofPath(cgroup).role();
    }

    /**
     * Returns the lowest level with a recent OOM event, because an OOM only kills below its level. Returns OUTSIDE if no
     * level has one, and UNKNOWN if the counters cannot tell.
     *
     * @param afterRestart true if the counters cover all the time without an agent, so that they can have several OOMs
     */
    static Role byCounters(CgroupOomCounters container, boolean afterRestart) {
        List<Role> levels = levelsWithRecentOom(container);
        CgroupOomCounters pod = container.parent;
        boolean isPodUnknown = pod == null || container.pod == null;
        boolean wasPodRemovedUnread = pod != null && pod.isRemoved() && !pod.kills.wasEverRead();
        if (afterRestart && (levels.size() > 1 || wasPodRemovedUnread)) {
            return Role.UNKNOWN;
        }
        if (levels.isEmpty()) {
            return isPodUnknown ? Role.UNKNOWN : Role.OUTSIDE;
        }
        boolean isInsideContainer = levels.getFirst() == Role.CONTAINER && container.hasHitInnerLimit();
        return isInsideContainer ? Role.NESTED : levels.getFirst();
    }

    /** Returns the levels from the container upwards that have a recent OOM event, the lowest first. */
    private static List<Role> levelsWithRecentOom(CgroupOomCounters container) {
        List<Role> levels = new ArrayList<>();
        if (container.pod != null && container.ooms.hasRisenRecently()) {
            levels.add(Role.CONTAINER);
        }
        for (CgroupOomCounters above = container.parent; above != null; above = above.parent) {
            if (above.localOoms.hasRisenRecently() && !hasLaterOomAbove(above)) {
                levels.add(above.cgroup.role());
            }
        }
        return levels;
    }

    /** True for a QoS slice whose parent has a later OOM. The slice's own OOM has probably killed another pod. */
    private static boolean hasLaterOomAbove(CgroupOomCounters slice) {
        return slice.cgroup.role() == Role.QOS
                && slice.parent != null
                && slice.parent.localOoms.ticksSinceRise() < slice.localOoms.ticksSinceRise();
    }
}
