package io.kubepods.model.kubelet;

import io.kubepods.model.kubelet.OomScoreReason.Bound;
import java.util.OptionalLong;

/**
 * Computes oom_score_adj of a container's processes at their start (GetContainerOOMScoreAdjust of
 * pkg/kubelet/qos/policy.go, 1.36.3). The higher it is, the sooner the OOM killer chooses them. For example, a
 * Burstable container that requests 1 GiB of a machine's 8 GiB gets 1000 - 1000 × 1 / 8 = 875.
 */
public final class OomScoreAdj {
    public static final int GUARANTEED = -997;
    public static final int BEST_EFFORT = 1_000;
    /** Set by containerd and CRI-O for the sandbox's pause process. */
    public static final int SANDBOX = -998;

    public static final long LEAST_BURSTABLE = 3;
    private static final long MOST_BURSTABLE = 999;
    private static final long RANGE = 1_000;

    private OomScoreAdj() {}

    /** Returns the container's oom_score_adj. The capacity is in bytes: MemTotal, or the Node's status.capacity. */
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

    /** Returns the result of {@link #of}, with the rule and the numbers that lead to it. */
    public static OomScoreReason reason(PodSpec pod, ContainerSpec container, long memoryCapacity) {
        int value = of(pod, container, memoryCapacity);
        if (pod.priority().isNodeCritical()) {
            return new OomScoreReason.NodeCritical(value);
        }
        QosClass qos = QosClass.of(pod);
        if (qos != QosClass.BURSTABLE) {
            return new OomScoreReason.ByClass(value, qos);
        }
        long podShare = shareOfPodLevel(pod);
        long request = requestBytes(container) + podShare;
        long unbounded = adjustmentFor(request, memoryCapacity);
        boolean isSidecarInRange = container.sidecar() && value > LEAST_BURSTABLE && value < MOST_BURSTABLE;
        Bound boundIfChanged = isSidecarInRange ? Bound.MAIN_CONTAINERS : Bound.BURSTABLE_RANGE;
        Bound bound = value == unbounded ? Bound.NONE : boundIfChanged;
        return new OomScoreReason.ByRequest(
                value, unbounded, bound, request, memoryCapacity, podShare > 0, pod.resize() != Resize.NONE);
    }

    /** Returns the value for a Burstable pod. A sidecar's is never above the highest of the main containers. */
    private static int burstable(PodSpec pod, ContainerSpec container, long memoryCapacity) {
        long podShare = shareOfPodLevel(pod);
        long adjustment = adjustmentFor(requestBytes(container) + podShare, memoryCapacity);
        if (container.sidecar()) {
            OptionalLong leastRequest = pod.containers().stream()
                    .mapToLong(OomScoreAdj::requestBytes)
                    .min();
            if (leastRequest.isPresent()) {
                adjustment = Math.min(adjustment, adjustmentFor(leastRequest.getAsLong() + podShare, memoryCapacity));
            }
        }
        return (int) Math.clamp(adjustment, LEAST_BURSTABLE, MOST_BURSTABLE);
    }

    /** Returns each container's even share of the bytes that the pod-level request has beyond the containers' own. */
    private static long shareOfPodLevel(PodSpec pod) {
        ResourceAmounts requests = pod.podLevel().requests();
        long ofPod = memoryBytes(requests);
        if (ofPod == 0) {
            return 0;
        }
        long ofContainers = memoryBytes(PodResources.aggregateContainerRequests(pod));
        long containers = pod.containers().size() + (long) pod.initContainers().size();
        return containers == 0 ? 0 : (ofPod - ofContainers) / containers;
    }

    private static long adjustmentFor(long request, long capacity) {
        return RANGE - RANGE * Math.min(request, Long.MAX_VALUE / RANGE) / capacity;
    }

    private static long requestBytes(ContainerSpec container) {
        return memoryBytes(container.resources().requests());
    }

    private static long memoryBytes(ResourceAmounts amounts) {
        return Math.max(0, amounts.rounded().memoryBytes());
    }
}
