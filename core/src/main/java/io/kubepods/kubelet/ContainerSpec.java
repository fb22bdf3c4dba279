package io.kubepods.kubelet;

/**
 * The part of a container's spec that the kubelet's formulas use.
 *
 * @param sidecar true for an init container with {@code restartPolicy: Always}
 * @param isMemoryLimitInEnv true if an environment variable in the pod has this container's memory limit
 */
public record ContainerSpec(String name, Resources resources, boolean sidecar, boolean isMemoryLimitInEnv) {
    public ContainerSpec(String name, Resources resources, boolean sidecar) {
        this(name, resources, sidecar, false);
    }

    /** The requests, rounded up for this container alone. */
    public Quantities requests() {
        return resources.requests().rounded();
    }

    /** The limits, rounded up for this container alone. */
    public Quantities limits() {
        return resources.limits().rounded();
    }
}
