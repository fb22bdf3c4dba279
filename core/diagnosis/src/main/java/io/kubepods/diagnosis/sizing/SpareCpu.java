package io.kubepods.diagnosis.sizing;

import static io.kubepods.model.kubelet.Resource.CPU;

import io.kubepods.diagnosis.needs.Basis;
import io.kubepods.diagnosis.needs.Needs;
import io.kubepods.diagnosis.needs.Needs.Need;
import io.kubepods.measure.Clients;
import io.kubepods.measure.node.ContainerState;
import io.kubepods.measure.node.NodeModel;
import io.kubepods.model.kubelet.Pod;
import io.kubepods.model.kubelet.PodSpec;
import io.kubepods.model.kubelet.Resource;
import io.kubepods.model.kubelet.Resources;
import org.jspecify.annotations.Nullable;

/** Bounds the CPU limit of a container that never catches up. Such a container may use any limit in full, and make its neighbours wait. */
final class SpareCpu {
    /** A higher limit may fill this share of the node's CPUs. The rest is for the neighbours' bursts, and for system services. */
    private static final double MAX_NODE_SHARE = 0.75;

    private SpareCpu() {}

    /**
     * Caps a raise at what the node can spare, in whole cores. For example, 8 cores of which other servers use 2.5
     * allow 0.75 × 8 - 2.5 = 3.5, so 3. One core and the container's request are always allowed.
     */
    static Needs cap(Needs needs, NodeModel model, @Nullable Pod pod, String container) {
        long allocatable = model.status().allocatable().cpuMillis();
        if (pod == null || allocatable <= 0) {
            return needs;
        }
        PodSpec spec = pod.info().spec();
        Resources own = spec.container(container).resources();
        long limitInSpec = CPU.limit(own) > 0 ? CPU.limit(own) : CPU.limit(spec.podLevel());
        long spareMillis = Math.max(0, spare(model, pod, container, allocatable));
        long maxMillis =
                Math.max(Math.max(spareMillis / Resource.CORE * Resource.CORE, Resource.CORE), CPU.request(own));
        if (needs.cpuLimit().amount() <= Math.max(maxMillis, limitInSpec)) {
            return needs;
        }
        boolean isWorthRollout = maxMillis >= FirstEstimate.LEAST_RAISE * limitInSpec;
        long limit = isWorthRollout ? maxMillis : limitInSpec;
        // The measured use can be slightly above the limit, and a limit must cover its request.
        Need request = needs.cpuRequest().withAmount(Math.min(needs.cpuRequest().amount(), limit));
        return needs.withRequest(CPU, request)
                .withLimit(CPU, new Need(limit, new Basis(Basis.Kind.NODE_SIZE, spareMillis), null));
    }

    /** The CPU that the node can spare for one replica. Its replicas here share that, because all get the new limit. Batch work of others does not count. */
    private static long spare(NodeModel model, Pod pod, String container, long allocatable) {
        double leftMillis = MAX_NODE_SHARE * allocatable;
        int replicas = 0;
        for (ContainerState each : model.shownContainers()) {
            Pod other = each.pod().fromApi();
            double cores = each.history().coresLastMinute();
            if (other != null
                    && each.name().equals(container)
                    && WorkloadId.of(other).equals(WorkloadId.of(pod))) {
                replicas++;
            } else if (cores > 0 && Clients.of(other) != Clients.NONE) {
                leftMillis -= Resource.CORE * cores;
            }
        }
        return Math.round(leftMillis / Math.max(1, replicas));
    }
}
