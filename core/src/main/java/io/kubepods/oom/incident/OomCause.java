package io.kubepods.oom.incident;

import java.util.Locale;

/** The limit that caused an OOM. {@code OomLimit} decides it. The names are labels, and are stored in the state file. */
public enum OomCause {
    /** A limit inside the container, set by a process in it: Docker, Podman or systemd. */
    INNER_LIMIT,
    /** The container's own limit, also if the pod has the same limit and no other container. */
    CONTAINER_LIMIT,
    /** The pod's limit, also if it was hit in a container that has no limit of its own. */
    POD_LIMIT,
    /** A limit of the burstable or besteffort slice. */
    QOS_LIMIT,
    /** The limit of all pods together, which the kubelet calls the node's allocatable memory. */
    NODE_ALLOCATABLE,
    /** The node's memory, or a limit above the kubelet's root for pods. */
    NODE,
    UNKNOWN;

    /** True for the limit of the container or of its pod. */
    public boolean isLimitInSpec() {
        return this == CONTAINER_LIMIT || this == POD_LIMIT;
    }

    /** Returns the value of the {@code cause} label. */
    public String label() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** True if the limit is shared with other pods. */
    public boolean isOfNode() {
        return this == QOS_LIMIT || this == NODE_ALLOCATABLE || this == NODE;
    }
}
