package io.kubepods.model.kubelet;

import org.jspecify.annotations.Nullable;

/**
 * The node as its Node object describes it, and the configuration of its kubelet.
 *
 * @param capacity {@code status.capacity}
 * @param allocatable {@code status.allocatable}: what pods may request
 * @param hugePages the part of the capacity that is huge pages of any size, in bytes
 * @param kubeletMinor from {@code status.nodeInfo.kubeletVersion}: 34 for v1.34.2; 0 if unknown
 * @param config the kubelet's configuration; null if this agent may not read it
 * @param machine the ids in {@code status.nodeInfo}
 */
public record NodeStatus(
        Quantities capacity,
        Quantities allocatable,
        long hugePages,
        int kubeletMinor,
        @Nullable KubeletConfig config,
        Machine machine) {
    public static final NodeStatus UNKNOWN =
            new NodeStatus(Quantities.NONE, Quantities.NONE, 0, 0, null, Machine.UNKNOWN);

    /** The machineID, systemUUID and bootID of the node. Each is "" if unknown. */
    public record Machine(String id, String systemUuid, String bootId) {
        public static final Machine UNKNOWN = new Machine("", "", "");
    }
}
