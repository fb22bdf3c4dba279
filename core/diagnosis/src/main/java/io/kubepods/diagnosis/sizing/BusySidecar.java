package io.kubepods.diagnosis.sizing;

import io.kubepods.model.kubelet.ContainerSpec;
import io.kubepods.model.kubelet.PodSpec;
import io.kubepods.model.kubelet.Resource;

/**
 * Recognises a sidecar that uses up the CPU limit of its pod. It would take a higher limit too.
 * Such a pod gets no recommended CPU values, because the sidecar needs a limit of its own first.
 */
public final class BusySidecar {
    private static final double MOST_OF_LIMIT = 0.6;

    private BusySidecar() {}

    /** @param cores the container's use in the last minute */
    public static boolean is(PodSpec spec, String container, double cores) {
        long limit = Resource.CPU.limit(spec.podLevel());
        return limit > 0
                && 1e3 * cores >= MOST_OF_LIMIT * limit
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

    /** A limit of its own that leaves CPU time for the other containers. */
    public static long fittingMillis(PodSpec spec) {
        return Resource.CPU.limit(spec.podLevel()) / 2;
    }

    /** By convention the main container comes first. A later one that requests more may be the main one too. */
    private static boolean isSidecar(PodSpec spec, ContainerSpec container) {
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
