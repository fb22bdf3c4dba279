package io.kubepods.diagnosis.sizing;

import io.kubepods.measure.node.NodeModel;
import io.kubepods.model.kubelet.NodeStatus;
import io.kubepods.model.kubelet.Pod;
import io.kubepods.model.kubelet.PodSource;
import io.kubepods.model.kubelet.Quantities;
import io.kubepods.model.kubelet.Resource;
import java.util.List;
import java.util.stream.Stream;

/**
 * The CPU and memory that an empty node like this one has for a pod.
 *
 * @param daemons the pods that every such node has
 */
record NodeRoom(NodeStatus status, List<Pod> daemons) {
    static final NodeRoom UNKNOWN = new NodeRoom(NodeStatus.UNKNOWN, List.of());

    static NodeRoom find(NodeModel model, PodSource source) {
        return new NodeRoom(model.status(), findDaemons(model, source));
    }

    private static List<Pod> findDaemons(NodeModel model, PodSource source) {
        Stream<Pod> podsOnNode = source.hasOtherNodes()
                ? model.shownPods().stream().flatMap(each -> Stream.ofNullable(each.fromApi()))
                : source.all().stream();
        return podsOnNode
                .filter(pod -> !pod.info().hasEnded() && pod.isOnEachNode())
                .toList();
    }

    /** Returns the node's allocatable CPU and memory, minus the requests of the daemons of other workloads. */
    Quantities of(Pod pod) {
        return of(pod, Resource.CPU, 0);
    }

    /** The room that is left if this amount of one resource is taken. */
    Quantities of(Pod pod, Resource resource, long amount) {
        return new Quantities(
                room(Resource.CPU, pod, resource == Resource.CPU ? amount : 0),
                room(Resource.MEMORY, pod, resource == Resource.MEMORY ? amount : 0));
    }

    private long room(Resource resource, Pod pod, long alsoTaken) {
        long allocatable = resource.in(status.allocatable());
        long daemonRequests = daemons.stream()
                .filter(each -> !WorkloadId.of(each).equals(WorkloadId.of(pod)))
                .mapToLong(
                        each -> Math.max(0, resource.in(each.info().resources().requests())))
                .sum();
        return allocatable <= 0 ? allocatable : Math.max(1, allocatable - daemonRequests - alsoTaken);
    }
}
