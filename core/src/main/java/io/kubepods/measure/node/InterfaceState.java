package io.kubepods.measure.node;

import io.kubepods.linux.procfs.NetDev;
import org.jspecify.annotations.Nullable;

/**
 * A network interface of the node or of a pod.
 *
 * @param pod null for an interface of the node
 * @param sandbox the pod's sandbox container; null if it has none
 */
public record InterfaceState(
        @Nullable PodState pod, @Nullable ContainerState sandbox, NetDev.Interface counters) {}
