package io.kubepods.diagnosis.sizing;

import io.kubepods.diagnosis.needs.Basis;
import io.kubepods.model.kubelet.Quantities;
import io.kubepods.model.kubelet.Workload;
import java.time.Duration;
import java.util.List;

/**
 * The recommendations for the containers of one pod, and what they mean for the scheduler.
 *
 * @param observed the shortest observed time of its containers, without init containers that terminate
 * @param neededRequests what the whole pod needs. A container without a known need counts with its request.
 * @param addedRequests how much more the pod requests with the recommended values
 */
public record PodRecommendation(
        String namespace,
        String pod,
        Workload workload,
        List<Recommendation> containers,
        Duration observed,
        Quantities neededRequests,
        Quantities addedRequests) {
    /** True if the field is a container's limit that is too low, but the node cannot spare more. */
    boolean hasNoRoomFor(Field field) {
        return field.isLimit()
                && containers.stream()
                        .filter(each -> each.container().equals(field.container()))
                        .anyMatch(each -> each.limit(field.resource()).reason().kind() == Basis.Kind.NODE_SIZE);
    }

    /** Replaces settings of one container. Ignores those that were made for a replica with other resources. */
    PodRecommendation with(String container, List<ResourceSetting> settings) {
        List<Recommendation> all = containers.stream()
                .map(each -> each.container().equals(container) ? each.with(settings) : each)
                .toList();
        return new PodRecommendation(namespace, pod, workload, all, observed, neededRequests, addedRequests);
    }

    /** How much more the pod's other containers request with the recommended values. 0 for a field of the whole pod. */
    long addedBeside(Field field) {
        return containers.stream()
                .filter(each -> !field.isOfPod() && !each.container().equals(field.container()))
                .map(each -> each.request(field.resource()))
                .filter(request -> request.change() == ResourceSetting.Change.RAISE)
                .mapToLong(request -> request.recommended() - Math.max(0, request.inSpec()))
                .sum();
    }
}
