package io.kubepods.measure.audit;

import java.util.Locale;

/** A problem in a container's spec or in its kernel files that has a cost and that the owner can fix. */
public enum Finding {
    ONLY_CPU_MISSING_FROM_GUARANTEED,
    /** Only this sidecar keeps the pod from being Guaranteed. */
    SIDECAR_DEMOTES_POD,
    MEMORY_LIMIT_IN_MEGABYTES,
    CPU_LIMIT_BELOW_10M,
    FRACTIONAL_CPU_LIMIT,
    /** memory.oom.group is 0, although the kubelet had set it to 1. */
    OOM_GROUP_RESET,
    /** MemoryQoS is switched off in the kubelet, but its files are still set. */
    STALE_MEMORY_QOS,
    /** A parent cgroup has a lower memory.min or memory.low than the container. */
    MEMORY_PROTECTION_BROKEN,
    MEMORY_MIN_EQUALS_MAX,
    LIMIT_FAR_ABOVE_REQUEST;

    private final String label = name().toLowerCase(Locale.ROOT);

    /** The name in metrics and in docs/reference/problems.md. */
    public String label() {
        return label;
    }
}
