package io.kubepods.model.kubelet;

import java.util.Comparator;
import java.util.List;

/**
 * The order in which the kubelet evicts pods if memory runs short (rankMemoryPressure of pkg/kubelet/eviction/helpers.go, 1.30 to
 * 1.36). The QoS class has no influence.
 */
public final class EvictionOrder {
    /** Sorts by: unknown usage first, usage above the request first, lower priority first, larger excess first. */
    private static final Comparator<Candidate> ORDER = Comparator.comparing((Candidate pod) -> pod.workingSet >= 0)
            .thenComparing(pod -> pod.workingSet <= pod.request)
            .thenComparingInt(pod -> pod.priority.value())
            .thenComparingLong(pod -> pod.request - pod.workingSet);

    private EvictionOrder() {}

    /**
     * A pod that may be evicted.
     *
     * @param workingSet working set of the pod's cgroup in bytes; negative if unknown
     * @param request memory request of the pod in bytes; 0 if there is none
     */
    public record Candidate(String uid, long workingSet, long request, PodPriority priority) {}

    /**
     * The memory request that counts for eviction, in bytes (GetResourceRequestQuantity of pkg/api/v1/resource/helpers.go, 1.36). If the
     * whole pod has resources, those of its containers do not count. An overhead without any other request counts as no request.
     */
    public static long memoryRequest(PodSpec pod) {
        Resources podLevel = pod.podLevel();
        ResourceAmounts request =
                podLevel.equals(Resources.NONE) ? PodResources.aggregateContainerRequests(pod) : podLevel.requests();
        return Math.max(0, request.plusWhereSet(pod.overhead()).rounded().memoryBytes());
    }

    /** Sorts the pods in the order of eviction. Leaves out static and critical pods, which are never evicted. */
    public static List<Candidate> of(List<Candidate> pods) {
        return pods.stream()
                .filter(pod -> !pod.priority().isCritical())
                .sorted(ORDER)
                .toList();
    }
}
