package io.kubepods.oom;

import io.kubepods.oom.OomHistory.Report;
import io.kubepods.oom.log.OomKill;
import io.kubepods.oom.log.OomKill.Scope;
import io.kubepods.oom.log.OomMemory;
import io.kubepods.linux.cgroup.CgroupName;
import io.kubepods.linux.cgroup.CgroupName.Role;
import io.kubepods.linux.cgroup.Value;
import io.kubepods.model.kubelet.PodMemoryLimit;
import io.kubepods.model.kubelet.PodResources;
import io.kubepods.model.kubelet.PodSpec;
import io.kubepods.model.kubelet.Resize;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The limit that caused an OOM. {@link #of} decides which one it was.
 *
 * @param bytes see {@link OomIncident#limitBytes}
 * @param source see {@link OomIncident#limitSource}
 * @param unattributedBytes see {@link OomIncident#unattributedBytes}
 */
record OomLimit(OomCause cause, long bytes, String source, long unattributedBytes) {

    /**
     * The kernel log names the cgroup whose limit was hit. Without the log, it is the lowest cgroup whose memory.events.local has
     * counted an {@code oom}: the kernel counts it only there, and nowhere if the node ran out of memory (mm/memcontrol.c,
     * mem_cgroup_oom).
     *
     * @param container where processes were killed
     * @param report null without the log
     * @param afterRestart true if the counters cover all the time without an agent
     */
    static OomLimit of(CgroupOomCounters container, @Nullable Report report, boolean afterRestart) {
        OomKill victim = report == null ? null : report.victim();
        Role level = victim == null ? null : levelInLog(victim);
        OomCause cause = cause(container, level == null ? levelByCounters(container, afterRestart) : level);
        PodSpec spec = container.pod == null ? PodSpec.NONE : container.pod.spec();
        long bytes = switch (cause) {
            case INNER_LIMIT -> container.limits.inner.found(container).bytes();
            case CONTAINER_LIMIT -> container.limits.memoryMax();
            case POD_LIMIT -> limitAbove(container, Role.POD);
            case QOS_LIMIT -> limitAbove(container, Role.QOS);
            case NODE_ALLOCATABLE -> limitAbove(container, Role.KUBEPODS);
            case NODE, UNKNOWN -> Value.ABSENT;
        };
        String source = switch (cause) {
            case INNER_LIMIT -> container.limits.inner.found(container).path();
            case CONTAINER_LIMIT ->
                isPodsLimitAsLow(container, spec)
                        ? OomIncident.ownLimitAnd(PodMemoryLimit.of(spec))
                        : OomIncident.OWN_LIMIT;
            case POD_LIMIT -> PodMemoryLimit.of(spec).setting();
            default -> "";
        };
        String inLog = cause == OomCause.INNER_LIMIT && victim != null ? pathInContainer(container, victim) : "";
        if (!inLog.isEmpty() && !inLog.equals(source)) {
            bytes = Value.ABSENT;
            source = inLog;
        }
        boolean isLoggedLimit = !Value.isNumber(bytes) && cause != OomCause.NODE && cause != OomCause.UNKNOWN;
        if (isLoggedLimit) {
            bytes = victim == null || victim.memory() == null
                    ? Value.ABSENT
                    : victim.memory().limit();
        }
        return new OomLimit(cause, bytes, source, unattributedMemory(container, cause));
    }

    /** For a kill of which only the log is left. */
    static OomLimit ofLog(OomKill victim, PodSpec spec, String name) {
        Role level = Objects.requireNonNullElse(levelInLog(victim), Role.UNKNOWN);
        OomMemory memory = victim.memory();
        return ofSpec(level, memory == null || level == Role.OUTSIDE ? Value.ABSENT : memory.limit(), spec, name);
    }

    /** For a kill of which only counters are left. The limit may have been changed since. */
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

    private static OomCause cause(Role level, boolean hasOwnLimit, boolean fillsPod) {
        return switch (level) {
            case NESTED -> OomCause.INNER_LIMIT;
            case CONTAINER, INNER -> hasOwnLimit ? OomCause.CONTAINER_LIMIT : OomCause.POD_LIMIT;
            // The sandbox is charged to the pod too, so the pod's limit is hit first even if its only container has the
            // same limit.
            case POD -> hasOwnLimit && fillsPod ? OomCause.CONTAINER_LIMIT : OomCause.POD_LIMIT;
            case QOS -> OomCause.QOS_LIMIT;
            case KUBEPODS -> OomCause.NODE_ALLOCATABLE;
            case OUTSIDE -> OomCause.NODE; // also for kind, whose node is a container
            case RUNTIME, UNKNOWN -> OomCause.UNKNOWN;
        };
    }

    /** Returns null if the kernel has suppressed the line with the cgroup. */
    private static @Nullable Role levelInLog(OomKill victim) {
        if (victim.scope() == Scope.NODE) {
            return Role.OUTSIDE;
        }
        String cgroup = victim.oomMemcg();
        return cgroup == null ? null : CgroupName.ofPath(cgroup).role();
    }

    private static Role levelByCounters(CgroupOomCounters container, boolean afterRestart) {
        Role lowest = container.pod != null && container.ooms.hasRisenRecently() ? Role.CONTAINER : Role.OUTSIDE;
        int levels = lowest == Role.OUTSIDE ? 0 : 1;
        for (CgroupOomCounters at = container.parent; at != null; at = at.parent) {
            if (at.localOoms.hasRisenRecently() && !hasLaterOomAbove(at)) {
                // An OOM at one level only kills below it, so the lowest level is the most certain.
                lowest = levels == 0 ? at.cgroup.role() : lowest;
                levels++;
            }
        }
        CgroupOomCounters pod = container.parent;
        boolean isUnseen = levels == 0 && (pod == null || container.pod == null);
        boolean wasPodRemovedUnread = pod != null && pod.isRemoved() && !pod.kills.wasEverRead();
        if (isUnseen || (afterRestart && (levels > 1 || wasPodRemovedUnread))) {
            return Role.UNKNOWN;
        }
        return lowest == Role.CONTAINER && InnerLimit.wasHit(container) ? Role.NESTED : lowest;
    }

    /** A QoS slice has many pods, so its earlier OOM has probably killed another one. */
    private static boolean hasLaterOomAbove(CgroupOomCounters slice) {
        return slice.cgroup.role() == Role.QOS
                && slice.parent != null
                && slice.parent.localOoms.ticksSinceRise() < slice.localOoms.ticksSinceRise();
    }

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
        // If a pod has a limit, the kubelet gives each container one. Here it was not read, or not yet written by the
        // runtime.
        return Value.isNumber(container.limits.memoryMax())
                ? container.limits.memoryMax() == pod.limits.memoryMax()
                : !hasMissedResize(pod);
    }

    /** The kubelet can finish a resize, and leave the pod's cgroup at its old limit. New containers then have a higher one. */
    private static boolean hasMissedResize(CgroupOomCounters pod) {
        PodSpec spec = pod.pod == null ? PodSpec.NONE : pod.pod.spec();
        return spec.resize() == Resize.DONE
                && PodResources.of(spec).limits().memoryBytes() >= pod.limits.memoryMax() + OomIncident.LARGEST_PAGE;
    }

    /** In a crash loop the container's next instance often runs before the API has named it. */
    private static boolean mayBeNextInstance(CgroupOomCounters running, CgroupOomCounters killed) {
        return killed.isRemoved() && !running.owner.isNamed() && killed.pod != null && killed.pod.isNamed();
    }

    /** A sandbox is only recognised by its process, which is read by a scrape. It has no limit, and is created before the containers. */
    private static boolean looksLikeSandbox(CgroupOomCounters child, CgroupOomCounters pod) {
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
        for (CgroupOomCounters at = container.parent; at != null; at = at.parent) {
            if (at.cgroup.role() == role) {
                return at.limits.memoryMax();
            }
        }
        return Value.ABSENT;
    }

    /** Returns the path of the cgroup whose limit was hit, below the container's; "" if it is not inside the container. */
    private static String pathInContainer(CgroupOomCounters container, OomKill victim) {
        String path = victim.oomMemcg() == null ? "" : victim.oomMemcg();
        String id = container.owner.containerId();
        int below = id.isEmpty() || !path.contains(id) ? -1 : path.indexOf('/', path.indexOf(id));
        return below < 0 ? "" : path.substring(below + 1);
    }
}
