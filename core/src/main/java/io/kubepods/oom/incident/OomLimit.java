package io.kubepods.oom.incident;

import io.kubepods.linux.cgroup.CgroupName.Role;
import io.kubepods.linux.cgroup.Value;
import io.kubepods.model.kubelet.PodMemoryLimit;
import io.kubepods.model.kubelet.PodSpec;
import io.kubepods.oom.counters.CgroupOomCounters;
import io.kubepods.oom.counters.UnattributedMemory;
import io.kubepods.oom.log.OomKill;
import io.kubepods.oom.log.OomMemory;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The limit that caused an OOM, as the user knows it. {@link OomLevel} finds the cgroup whose limit was hit, and this
 * record adds the cause, the size, and the field of the spec. For example, the level is CONTAINER, and the container has no limit
 * in its spec. The kubelet has then copied the pod's, so the cause is POD_LIMIT, and the source is spec.resources.limits.memory.
 *
 * @param bytes see {@link OomIncident#limitBytes}
 * @param source see {@link OomIncident#limitSource}
 * @param unattributedBytes see {@link OomIncident#unattributedBytes}
 */
record OomLimit(OomCause cause, long bytes, String source, long unattributedBytes) {

    /**
     * Returns the limit that has caused a container's new kills.
     *
     * @param victim null without the kernel log
     * @param afterRestart true if the counters cover all the time without an agent
     */
    static OomLimit of(CgroupOomCounters container, @Nullable OomKill victim, boolean afterRestart) {
        Role inLog = victim == null ? null : OomLevel.inLog(victim);
        OomCause cause = cause(container, inLog != null ? inLog : OomLevel.byCounters(container, afterRestart));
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

    /** Returns memory.max of the cgroup that belongs to the cause; {@link Value#ABSENT} if there is none. */
    private static long bytesInCgroup(CgroupOomCounters container, OomCause cause) {
        return switch (cause) {
            case INNER_LIMIT -> container.innerLimit().bytes();
            case CONTAINER_LIMIT -> container.limits.memoryMax();
            case POD_LIMIT -> limitAbove(container, Role.POD);
            case QOS_LIMIT -> limitAbove(container, Role.QOS);
            case NODE_ALLOCATABLE -> limitAbove(container, Role.KUBEPODS);
            case NODE, UNKNOWN -> Value.ABSENT;
        };
    }

    /** Returns what sets the limit: fields of the spec, or the path of a cgroup inside the container. */
    private static String sourceOf(CgroupOomCounters container, OomCause cause) {
        PodSpec spec = container.pod == null ? PodSpec.NONE : container.pod.spec();
        return switch (cause) {
            case INNER_LIMIT -> container.innerLimit().path();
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
        Role level = Objects.requireNonNullElse(OomLevel.inLog(victim), Role.UNKNOWN);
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
        boolean fillsPod = SoleContainer.hasPodsLimit(container)
                && unattributedMemory(container, OomCause.POD_LIMIT) == Value.ABSENT;
        return cause(level, hasOwnLimit, fillsPod);
    }

    /** Maps a level to its cause. {@code fillsPod} is true if this container alone has used the pod's limit. */
    private static OomCause cause(Role level, boolean hasOwnLimit, boolean fillsPod) {
        return switch (level) {
            case NESTED -> OomCause.INNER_LIMIT;
            case CONTAINER, INNER -> hasOwnLimit ? OomCause.CONTAINER_LIMIT : OomCause.POD_LIMIT;
            case POD -> hasOwnLimit && fillsPod ? OomCause.CONTAINER_LIMIT : OomCause.POD_LIMIT;
            case QOS -> OomCause.QOS_LIMIT;
            case KUBEPODS -> OomCause.NODE_ALLOCATABLE;
            case OUTSIDE -> OomCause.NODE; // also for kind, whose node is a container
            case RUNTIME, UNKNOWN -> OomCause.UNKNOWN;
        };
    }

    /** Returns the bytes of the pod's limit that none of its containers used; {@link Value#ABSENT} if they did not matter. */
    private static long unattributedMemory(CgroupOomCounters container, OomCause cause) {
        CgroupOomCounters pod = container.parent;
        if (cause != OomCause.POD_LIMIT || pod == null) {
            return Value.ABSENT;
        }
        long bytes = pod.limits.unattributedBytesAtOom();
        return UnattributedMemory.isLarge(bytes, pod.limits.memoryMax()) ? bytes : Value.ABSENT;
    }

    /** True if the pod has a limit in spec.resources that is no higher than the container's, so that both must rise. */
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
