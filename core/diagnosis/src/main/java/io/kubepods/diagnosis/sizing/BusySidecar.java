package io.kubepods.diagnosis.sizing;

import io.kubepods.model.kubelet.ContainerSpec;
import io.kubepods.model.kubelet.PodSpec;
import io.kubepods.model.kubelet.Resource;

/**
 * Recognises a sidecar that uses up the CPU limit of its pod. It would take a higher limit too.
 * Such a pod gets no recommended CPU values, because the sidecar needs a limit of its own first.
 */
public final class BusySidecar {
    private static final double MIN_SHARE_OF_POD_LIMIT = 0.6;

    private BusySidecar() {}

    /** Returns true if the container is such a sidecar. {@code cores} is its use in the last minute. */
    public static boolean is(PodSpec spec, String container, double cores) {
        long limit = Resource.CPU.limit(spec.podLevel());
        return limit > 0
                && 1e3 * cores >= MIN_SHARE_OF_POD_LIMIT * limit
                && request(spec.container(container)) <= fittingMillis(spec)
                && isSidecar(spec, spec.container(container));
    }

    /** True for a sidecar that has the limit of {@link #fittingMillis}. */
    public static boolean isCapped(PodSpec spec, String name) {
        ContainerSpec container = spec.container(name);
        return fittingMillis(spec) > 0
                && Resource.CPU.limit(container.resources()) == fittingMillis(spec)
                && isSidecar(spec, container);
    }

    /** Returns the limit to give such a sidecar: half of the pod's, which leaves CPU time for the other containers. */
    public static long fittingMillis(PodSpec spec) {
        return Resource.CPU.limit(spec.podLevel()) / 2;
    }

    /** Returns true for a native sidecar, or for a container beside the main one that requests no more than that. */
    private static boolean isSidecar(PodSpec spec, ContainerSpec container) {
        // By convention the main container is the first, apart from mesh proxies.
        if (!spec.containers().contains(container)) {
            return container.sidecar();
        }
        ContainerSpec main = spec.containers().stream()
                .filter(each -> !ContainerSpec.MESH_PROXIES.contains(each.name()))
                .findFirst()
                .orElse(container);
        return !main.equals(container) && request(container) <= request(main);
    }

    private static long request(ContainerSpec container) {
        return Resource.CPU.request(container.resources());
    }
}
