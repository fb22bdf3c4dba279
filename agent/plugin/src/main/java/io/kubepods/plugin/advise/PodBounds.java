package io.kubepods.plugin.advise;

import static io.kubepods.model.kubelet.Quantities.ABSENT;

import io.kubepods.model.kubelet.ContainerSpec;
import io.kubepods.model.kubelet.PodResources;
import io.kubepods.model.kubelet.PodSpec;
import io.kubepods.model.kubelet.Quantities;
import io.kubepods.model.kubelet.Resource;
import io.kubepods.model.kubelet.ResourceAmounts;
import io.kubepods.model.kubelet.Resources;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The bounds on the sum of a pod's containers: the size of its nodes, its own {@code spec.resources}, and LimitRanges for pods.
 *
 * @param nodeSize absent if it is unknown
 */
record PodBounds(PodSpec current, LimitRanges ranges, Quantities nodeSize) {
    /** Returns why the pod would be rejected or stay pending, or null if it would run. */
    @Nullable
    Why violatedBy(PodSpec next, Resource resource) {
        long request = resource.in(PodResources.of(next).requests());
        long largestThatFits = Math.max(
                resource.in(nodeSize), resource.in(PodResources.of(current).requests()));
        if (resource.in(nodeSize) > 0 && request > largestThatFits) {
            return new Why("node_size", "the pod would not fit its nodes");
        }
        long podRequest = resource.request(next.podLevel());
        long podLimit = resource.limit(next.podLevel());
        long sumOfRequests = sum(next, resource, Resources::requests);
        long maxRequests = podRequest == ABSENT ? podLimit : podRequest;
        boolean exceedsRequests = maxRequests != ABSENT && sumOfRequests > maxRequests;
        if (exceedsRequests
                || (podLimit != ABSENT
                        && next.allContainers().anyMatch(each -> resource.limit(each.resources()) > podLimit))) {
            return new Why("pod_resources", "it would exceed the pod's own spec.resources; raise those first");
        }
        boolean isAllowed = ranges.bounds("Pod", resource)
                .allow(
                        Math.max(podRequest, sumOfRequests),
                        podLimit == ABSENT ? sum(next, resource, Resources::limits) : podLimit);
        return isAllowed
                ? null
                : new Why("limit_range_pod", "a LimitRange for pods would reject the sum of all containers");
    }

    /** Returns the highest sum of requests or limits of containers that run together. A missing value counts as 0. */
    private static long sum(PodSpec pod, Resource resource, Function<Resources, ResourceAmounts> part) {
        Function<ContainerSpec, Resources> asRequests =
                each -> new Resources(part.apply(each.resources()), ResourceAmounts.NONE);
        return resource.in(PodResources.of(PodSpec.of(
                        Manifest.withResources(pod.initContainers(), asRequests),
                        Manifest.withResources(pod.containers(), asRequests)))
                .requests());
    }
}
