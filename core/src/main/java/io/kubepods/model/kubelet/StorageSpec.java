package io.kubepods.model.kubelet;

import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * What a pod's spec says about disk space. Amounts are in bytes, and 0 means none.
 *
 * @param request the whole pod's request of ephemeral-storage
 * @param limit the whole pod's limit of ephemeral-storage: the highest sum at any time, even if some limits are unset
 * @param containerLimits each container's limit by its name, without init containers
 * @param sidecarLimits each sidecar's limit by its name
 * @param volumes the volumes that the pod can fill
 */
public record StorageSpec(
        long request,
        long limit,
        Map<String, Long> containerLimits,
        Map<String, Long> sidecarLimits,
        List<Volume> volumes) {
    public static final StorageSpec NONE = new StorageSpec(0, 0, Map.of(), Map.of(), List.of());

    /** The first minor version that evicts a pod for a sidecar's own limit (kubernetes/kubernetes#138462). */
    private static final int SIDECAR_LIMITS_SINCE = 37;

    public enum Medium {
        /** An emptyDir on the node's disk. */
        DISK,
        /** An emptyDir in memory. */
        MEMORY,
        CLAIM
    }

    public record Volume(String name, Medium medium, long sizeLimit) {
        public boolean hasEvictionLimit() {
            return medium == Medium.DISK && sizeLimit > 0;
        }

        /** True if writes fail when it is full. A memory volume without a sizeLimit reaches a memory limit first. */
        public boolean hasFixedSize() {
            return medium == Medium.CLAIM || (medium == Medium.MEMORY && sizeLimit > 0);
        }
    }

    /** Returns a copy whose {@link #containerLimits} are all that this kubelet enforces. */
    public StorageSpec enforcedBy(int kubeletMinor) {
        if (kubeletMinor < SIDECAR_LIMITS_SINCE || sidecarLimits.isEmpty()) {
            return this;
        }
        Map<String, Long> all = new HashMap<>(containerLimits);
        all.putAll(sidecarLimits);
        return new StorageSpec(request, limit, Map.copyOf(all), sidecarLimits, volumes);
    }
}
