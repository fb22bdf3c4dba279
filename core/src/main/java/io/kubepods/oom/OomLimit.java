package io.kubepods.oom;

import io.kubepods.linux.cgroup.CgroupName;
import io.kubepods.linux.cgroup.CgroupName.Role;
import io.kubepods.linux.cgroup.Value;
import io.kubepods.model.kubelet.PodMemoryLimit;
import io.kubepods.model.kubelet.PodResources;
import io.kubepods.model.kubelet.PodSpec;
import io.kubepods.model.kubelet.Resize;
import io.kubepods.oom.OomHistory.Report;
import io.kubepods.oom.log.OomKill;
import io.kubepods.oom.log.OomKill.Scope;
import io.kubepods.oom.log.OomMemory;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The limit that caused an OOM. {@link #of} decides which one it was. A <i>level</i> is the role of the cgroup with
 * that limit, such as container or pod. The level gives the cause.
 *
 * @param bytes see {@link OomIncident#limitBytes}
 * @param source see {@link OomIncident#limitSource}
 * @param unattributedBytes see {@link OomIncident#unattributedBytes}
 */
record OomLimit(OomCause cause, long bytes, String source, long unattributedBytes) {

    /**
     * Returns the limit that has caused a container's new kills. The kernel log names the cgroup whose limit was hit.
     * Without the log, it is usually the lowest cgroup whose memory.events.local has counted an {@code oom}: the kernel
     * counts it only there, and nowhere if the node ran out of memory (mm/memcontrol.c, mem_cgroup_oom).
     * {@link #levelByCounters} has the exceptions.
     *
     * @param container where processes were killed
     * @param report null without the log
     * @param afterRestart true if the counters cover all the time without an agent
     */
    static OomLimit of(CgroupOomCounters container, @Nullable Report report, boolean afterRestart) {
        OomKill victim = report == null ? null : report.victim();
        Role level = victim == null ? null : levelInLog(victim);
        OomCause cause = cause(container, level == null ? levelByCounters(container, afterRestart) : level);
        long bytes = bytesInCgroup(container, cause);
        String source = sourceOf(container, cause);
        String pathInLog = cause == OomCause.INNER_LIMIT && victim != null ? pathInContainer(container, victim) : "";
        if (!pathInLog.isEmpty() && !pathInLog.equals(source)) { // the log overrules the search of inner cgroups
            bytes = Value.ABSENT;
            source = pathInLog;
        }
        boolean needsBytesFromLog = !Value.isNumber(bytes) && cause != OomCause.NODE && cause != OomCause.UNKNOWN;
        if (needsBytesFromLog) {
            OomMemory memory = victim == null ? null : victim.memory();
            bytes = memory == null ? Value.ABSENT : memory.limit();
        }
        return new OomLimit(cause, bytes, source, unattributedMemory(container, cause));
    }

    private static long bytesInCgroup(CgroupOomCounters container, OomCause cause) {
        return switch (cause) {
            case INNER_LIMIT -> container.limits.inner.found(container).bytes();
            case CONTAINER_LIMIT -> container.limits.memoryMax();
            case POD_LIMIT -> limitAbove(container, Role.POD);
            case QOS_LIMIT -> limitAbove(container, Role.QOS);
            case NODE_ALLOCATABLE -> limitAbove(container, Role.KUBEPODS);
            case NODE, UNKNOWN -> Value.ABSENT;
        };
    }

    private static String sourceOf(CgroupOomCounters container, OomCause cause) {
        PodSpec spec = container.pod == null ? PodSpec.NONE : container.pod.spec();
        return switch (cause) {
            case INNER_LIMIT -> container.limits.inner.found(container).path();
            case CONTAINER_LIMIT ->
                isPodsLimitAsLow(container, spec)
                        ? OomIncident.ownLimitAnd(PodMemoryLimit.of(spec))
                        : OomIncident.OWN_LIMIT;
            case POD_LIMIT -> PodMemoryLimit.of(spec).setting();
            default -> "";
        };
    }

    /** Returns the limit of a kill in the container {@code name}, if only the kernel log is left of the kill. */
    static OomLimit ofLog(OomKill victim, PodSpec spec, String name) {
        Role level = Objects.requireNonNullElse(levelInLog(victim), Role.UNKNOWN);
        OomMemory memory = victim.memory();
        return ofSpec(level, memory == null || level == Role.OUTSIDE ? Value.ABSENT : memory.limit(), spec, name);
    }

    /** Returns the limit of a kill of which only counters are left. Its size is unknown, as it may have changed. */
    static OomLimit ofCounts(boolean isAtContainer, boolean isAtPod, PodSpec spec, String name) {
        Role above = isAtPod ? Role.POD : Role.UNKNOWN;
        return ofSpec(isAtContainer ? Role.CONTAINER : above, Value.ABSENT, spec, name);
    }

    private static OomLimit ofSpec(Role level, long bytes, PodSpec spec, String name) {
        OomCause cause =
                cause(level, spec.hasOwnMemoryLimit(name), spec.allContainers().count() == 1);
        String source = switch (cause) {
            case CONTAINER_LIMIT -> OomIncident.OWN_LIMIT;
            case POD_LIMIT -> PodMemoryLimit.of(spec).setting();
            default -> "";
        };
        return new OomLimit(cause, bytes, source, Value.ABSENT);
    }

    private static OomCause cause(CgroupOomCounters container, Role level) {
        boolean hasOwnLimit = container.pod == null || container.pod.spec().hasOwnMemoryLimit(container.owner.name());
        boolean fillsPod = isOnlyContainerWithPodsLimit(container)
                && unattributedMemory(container, OomCause.POD_LIMIT) == Value.ABSENT;
        return cause(level, hasOwnLimit, fillsPod);
    }

    /** Maps a level to its cause. {@code fillsPod} is true if this container alone has used the pod's limit. */
    private static OomCause cause(Role level, boolean hasOwnLimit, boolean fillsPod) {
        return switch (level) {
            case NESTED -> OomCause.INNER_LIMIT;
            case CONTAINER, INNER -> hasOwnLimit ? OomCause.CONTAINER_LIMIT : OomCause.POD_LIMIT;
            // The sandbox is charged to the pod too. So the pod's limit is hit before its only container's equal limit.
            case POD -> hasOwnLimit && fillsPod ? OomCause.CONTAINER_LIMIT : OomCause.POD_LIMIT;
            case QOS -> OomCause.QOS_LIMIT;
            case KUBEPODS -> OomCause.NODE_ALLOCATABLE;
            case OUTSIDE -> OomCause.NODE; // also for kind, whose node is a container
            case RUNTIME, UNKNOWN -> OomCause.UNKNOWN;
        };
    }

    /** Returns the level that the kernel log names; null if the kernel has suppressed the line with the cgroup. */
    private static @Nullable Role levelInLog(OomKill victim) {
        if (victim.scope() == Scope.NODE) {
            return Role.OUTSIDE;
        }
        String cgroup = victim.oomMemcg();
        return cgroup == null ? null : CgroupName.ofPath(cgroup).role();
    }

    /** Returns the lowest level with a recent OOM event: OUTSIDE if none has one, and UNKNOWN if that is unsure. */
    private static Role levelByCounters(CgroupOomCounters container, boolean afterRestart) {
        Role lowestLevel = container.pod != null && container.ooms.hasRisenRecently() ? Role.CONTAINER : Role.OUTSIDE;
        int levelsWithOom = lowestLevel == Role.OUTSIDE ? 0 : 1;
        for (CgroupOomCounters above = container.parent; above != null; above = above.parent) {
            if (above.localOoms.hasRisenRecently() && !hasLaterOomAbove(above)) {
                // An OOM at one level only kills below it, so the lowest level is the most certain.
                lowestLevel = levelsWithOom == 0 ? above.cgroup.role() : lowestLevel;
                levelsWithOom++;
            }
        }
        CgroupOomCounters pod = container.parent;
        boolean isUnseen = levelsWithOom == 0 && (pod == null || container.pod == null);
        boolean wasPodRemovedUnread = pod != null && pod.isRemoved() && !pod.kills.wasEverRead();
        if (isUnseen || (afterRestart && (levelsWithOom > 1 || wasPodRemovedUnread))) {
            return Role.UNKNOWN;
        }
        return lowestLevel == Role.CONTAINER && InnerLimit.wasHit(container) ? Role.NESTED : lowestLevel;
    }

    /** True for a QoS slice whose parent has a later OOM. The slice's own OOM has probably killed another pod. */
    private static boolean hasLaterOomAbove(CgroupOomCounters slice) {
        return slice.cgroup.role() == Role.QOS
                && slice.parent != null
                && slice.parent.localOoms.ticksSinceRise() < slice.localOoms.ticksSinceRise();
    }

    /** True if the pod runs no other container, and the container's limit is, or is taken to be, the pod's. */
    private static boolean isOnlyContainerWithPodsLimit(CgroupOomCounters container) {
        CgroupOomCounters pod = container.parent;
        if (pod == null || container.owner.name().isEmpty()) {
            return false;
        }
        if (!Value.isNumber(pod.limits.memoryMax())) { // the pod came and went while no agent ran
            return pod.isRemoved()
                    && pod.pod != null
                    && pod.pod.spec().allContainers().count() == 1;
        }
        for (CgroupOomCounters other : pod.children()) {
            if (!other.isRemoved()
                    && !looksLikeSandbox(other, pod)
                    && !other.owner.name().equals(container.owner.name())
                    && !mayBeNextInstance(other, container)) {
                return false;
            }
        }
        // The kubelet gives each container of a limited pod a limit. A missing one was not read, or not written yet.
        return Value.isNumber(container.limits.memoryMax())
                ? container.limits.memoryMax() == pod.limits.memoryMax()
                : !hasMissedResize(pod);
    }

    /** True if the kubelet has finished a resize, but left the pod's cgroup at a lower limit than the spec has. */
    private static boolean hasMissedResize(CgroupOomCounters pod) {
        // New containers then have a higher limit than their pod.
        PodSpec spec = pod.pod == null ? PodSpec.NONE : pod.pod.spec();
        return spec.resize() == Resize.DONE
                && PodResources.of(spec).limits().memoryBytes() >= pod.limits.memoryMax() + OomIncident.LARGEST_PAGE;
    }

    /** True if the running container may be the killed one's restart. In a crash loop, the API often names it late. */
    private static boolean mayBeNextInstance(CgroupOomCounters running, CgroupOomCounters killed) {
        return killed.isRemoved() && !running.owner.isNamed() && killed.pod != null && killed.pod.isNamed();
    }

    /** True for a known sandbox, and for the pod's oldest cgroup if that has no name and no limit. */
    private static boolean looksLikeSandbox(CgroupOomCounters child, CgroupOomCounters pod) {
        // A sandbox is only recognised by its process, which is read by a scrape.
        return child.owner.isSandbox()
                || (!child.owner.isNamed()
                        && child.limits.memoryMax() == Value.MAX
                        && pod.children().stream().noneMatch(sibling -> sibling.cgroup.id() < child.cgroup.id()));
    }

    /** Returns the bytes of the pod's limit that none of its containers used; {@link Value#ABSENT} if they did not matter. */
    private static long unattributedMemory(CgroupOomCounters container, OomCause cause) {
        CgroupOomCounters pod = container.parent;
        if (cause != OomCause.POD_LIMIT || pod == null) {
            return Value.ABSENT;
        }
        long bytes = pod.limits.unattributedMemory.atOom();
        return UnattributedMemory.isLarge(bytes, pod.limits.memoryMax()) ? bytes : Value.ABSENT;
    }

    private static boolean isPodsLimitAsLow(CgroupOomCounters container, PodSpec spec) {
        CgroupOomCounters pod = container.parent;
        return spec.podLevel().limits().hasMemory()
                && pod != null
                && Value.isNumber(pod.limits.memoryMax())
                && pod.limits.memoryMax() <= container.limits.memoryMax();
    }

    /** Returns memory.max of the pod or slice above. */
    private static long limitAbove(CgroupOomCounters container, Role role) {
        for (CgroupOomCounters above = container.parent; above != null; above = above.parent) {
            if (above.cgroup.role() == role) {
                return above.limits.memoryMax();
            }
        }
        return Value.ABSENT;
    }

    /** Returns the path of the cgroup whose limit was hit, below the container's; "" if it is not inside the container. */
    private static String pathInContainer(CgroupOomCounters container, OomKill victim) {
        String path = victim.oomMemcg() == null ? "" : victim.oomMemcg();
        String id = container.owner.containerId();
        int slashIndex = id.isEmpty() || !path.contains(id) ? -1 : path.indexOf('/', path.indexOf(id));
        return slashIndex < 0 ? "" : path.substring(slashIndex + 1);
    }
}
