package io.kubepods.oom.incident;

import io.kubepods.linux.cgroup.Value;
import io.kubepods.model.kubelet.PodResources;
import io.kubepods.model.kubelet.PodSpec;
import io.kubepods.model.kubelet.Resize;
import io.kubepods.oom.counters.CgroupOomCounters;

/**
 * Tells whether a killed container was alone in its pod, and had the same memory limit as the pod. The kernel then
 * reports the pod's limit, because the sandbox is charged to the pod too. But the user has set the container's.
 *
 * <p>For example, a pod's only container has limits.memory of 64Mi, so both cgroups have 64Mi. The pod is full when
 * the container uses 63.8Mi. The cause to report is the container's limit.
 */
final class SoleContainer {
    private SoleContainer() {}

    /** True if the pod runs no other container, and the container's limit is the pod's. */
    static boolean hasPodsLimit(CgroupOomCounters container) {
        CgroupOomCounters pod = container.parent;
        if (pod == null || container.owner.name().isEmpty()) {
            return false;
        }
        if (!Value.isNumber(pod.limits.memoryMax())) {
            // If the pod came and went while no agent ran, only its spec is left.
            return pod.isRemoved() && specOf(pod).allContainers().count() == 1;
        }
        if (pod.children().stream().anyMatch(child -> isAnotherRunningContainer(child, container, pod))) {
            return false;
        }
        // The kubelet gives each container of a limited pod a limit. A missing one was not read, or not written yet.
        return Value.isNumber(container.limits.memoryMax())
                ? container.limits.memoryMax() == pod.limits.memoryMax()
                : !hasMissedResize(pod);
    }

    private static boolean isAnotherRunningContainer(
            CgroupOomCounters child, CgroupOomCounters killed, CgroupOomCounters pod) {
        boolean isSameContainer = child.owner.name().equals(killed.owner.name()) || mayBeNextInstance(child, killed);
        return !child.isRemoved() && !isSameContainer && !looksLikeSandbox(child, pod);
    }

    private static PodSpec specOf(CgroupOomCounters pod) {
        return pod.pod == null ? PodSpec.NONE : pod.pod.spec();
    }

    /** True if the kubelet has finished a resize, but left the pod's cgroup at a lower limit than the spec has. */
    private static boolean hasMissedResize(CgroupOomCounters pod) {
        // New containers then have a higher limit than their pod.
        PodSpec spec = specOf(pod);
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
}
