package io.kubepods.model.kubelet;

import io.kubepods.model.kubelet.OomScoreReason.Bound;
import java.util.OptionalLong;

/** Computes oom_score_adj of a container's processes at their start (GetContainerOOMScoreAdjust of pkg/kubelet/qos/policy.go, 1.36.3). */
public final class OomScoreAdj {
    public static final int GUARANTEED = -997;
    public static final int BEST_EFFORT = 1_000;
    /** Set by containerd and CRI-O for the sandbox's pause process. */
    public static final int SANDBOX = -998;

    public static final long LEAST_BURSTABLE = 3;
    private static final long MOST_BURSTABLE = 999;
    private static final long RANGE = 1_000;

    private OomScoreAdj() {}

    /** @param memoryCapacity the machine's memory in bytes: MemTotal of /proc/meminfo, or the Node's status.capacity */
    public static int of(PodSpec pod, ContainerSpec container, long memoryCapacity) {
        if (pod.priority().isNodeCritical()) {
            return GUARANTEED;
        }
        return switch (QosClass.of(pod)) {
            case GUARANTEED -> GUARANTEED;
            case BESTEFFORT -> BEST_EFFORT;
            case BURSTABLE -> burstable(pod, container, memoryCapacity);
        };
    }

    public static OomScoreReason reason(PodSpec pod, ContainerSpec container, long memoryCapacity) {
        int value = of(pod, container, memoryCapacity);
        if (pod.priority().isNodeCritical()) {
            return new OomScoreReason.NodeCritical(value);
        }
        QosClass qos = QosClass.of(pod);
        if (qos != QosClass.BURSTABLE) {
            return new OomScoreReason.ByClass(value, qos);
        }
        long extra = shareOfPodLevel(pod);
        long request = memory(container) + extra;
        long unbounded = adjustment(request, memoryCapacity);
        boolean ofOthers = container.sidecar() && value > LEAST_BURSTABLE && value < MOST_BURSTABLE;
        Bound bound = value == unbounded ? Bound.NONE : ofOthers ? Bound.MAIN_CONTAINERS : Bound.BURSTABLE_RANGE;
        return new OomScoreReason.ByRequest(
                value, unbounded, bound, request, memoryCapacity, extra > 0, pod.resize() != Resize.NONE);
    }

    private static int burstable(PodSpec pod, ContainerSpec container, long memoryCapacity) {
        long extra = shareOfPodLevel(pod);
        long adjustment = adjustment(memory(container) + extra, memoryCapacity);
        if (container.sidecar()) {
            OptionalLong least =
                    pod.containers().stream().mapToLong(OomScoreAdj::memory).min();
            if (least.isPresent()) {
                adjustment = Math.min(adjustment, adjustment(least.getAsLong() + extra, memoryCapacity));
            }
        }
        return (int) Math.clamp(adjustment, LEAST_BURSTABLE, MOST_BURSTABLE);
    }

    /** If the whole pod requests more than its containers together, the difference is divided evenly among them. */
    private static long shareOfPodLevel(PodSpec pod) {
        ResourceAmounts requests = pod.podLevel().requests();
        long ofPod = bytes(requests);
        if (ofPod == 0) {
            return 0;
        }
        long ofContainers = bytes(PodResources.aggregateContainerRequests(pod));
        long containers = pod.containers().size() + (long) pod.initContainers().size();
        return containers == 0 ? 0 : (ofPod - ofContainers) / containers;
    }

    private static long adjustment(long request, long capacity) {
        return RANGE - RANGE * Math.min(request, Long.MAX_VALUE / RANGE) / capacity;
    }

    private static long memory(ContainerSpec container) {
        return bytes(container.resources().requests());
    }

    private static long bytes(ResourceAmounts amounts) {
        return Math.max(0, amounts.rounded().memoryBytes());
    }
}
