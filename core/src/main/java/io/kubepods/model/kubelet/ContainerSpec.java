package io.kubepods.model.kubelet;

import io.kubepods.model.runtime.RuntimeSettings;
import java.util.List;
import java.util.Set;

/**
 * The part of a container's spec that the kubelet's formulas use.
 *
 * @param sidecar true for an init container with {@code restartPolicy: Always}
 * @param isMemoryLimitInEnv true if an environment variable in the pod may hold this container's memory limit. The
 *     container's own GOMEMLIMIT does not count
 * @param memoryVolumes the names of the emptyDir volumes with medium Memory that it mounts
 */
public record ContainerSpec(
        String name,
        Resources resources,
        boolean sidecar,
        boolean isMemoryLimitInEnv,
        List<String> memoryVolumes,
        RuntimeSettings runtime) {
    /** The names of the containers that service meshes add. They may come before the main container. */
    public static final Set<String> MESH_PROXIES =
            Set.of("istio-proxy", "linkerd-proxy", "kuma-sidecar", "consul-dataplane");

    public ContainerSpec(String name, Resources resources, boolean sidecar) {
        this(name, resources, sidecar, false, List.of(), RuntimeSettings.NONE);
    }

    /** Returns the requests of this container alone, rounded up to whole millicores and bytes. */
    public Quantities requests() {
        return resources.requests().rounded();
    }

    /** Returns the limits of this container alone, rounded up to whole millicores and bytes. */
    public Quantities limits() {
        return resources.limits().rounded();
    }
}
