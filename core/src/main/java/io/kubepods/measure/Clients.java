package io.kubepods.measure;

import io.kubepods.model.kubelet.Pod;
import org.jspecify.annotations.Nullable;

/** Says whether clients wait for a pod. */
public enum Clients {
    /** The pod shows a sign of a client, or the node may depend on it. Its delays count, and it is not told to set a CPU limit. */
    LIKELY,
    /** The pod shows no such sign, but does not run to completion. Its delays count, but it may be told to set a CPU limit. */
    POSSIBLE,
    /** The pod is batch work. Its delays do not count, and it may be told to set a CPU limit. */
    NONE;

    /** Returns how likely the pod has clients. Pass null for a pod that the API does not know. */
    public static Clients of(@Nullable Pod pod) {
        if (pod == null || pod.hasClients() || Thresholds.DEFAULT.of(pod).isDelaySetByPod()) {
            return LIKELY;
        }
        if (pod.isBatch()) {
            return NONE;
        }
        return pod.isOnEachNode() || !pod.info().spec().isKnown() ? LIKELY : POSSIBLE;
    }

    /**
     * Returns true if the container counts as overloaded while it stays at its CPU limit. A Job, a worker without clients and an init container are
     * meant to use their whole limit, so they are only "at their limit".
     *
     * @param pod null if the API does not have it
     */
    public static boolean canOverload(@Nullable Pod pod, String container) {
        return of(pod) == LIKELY && (pod == null || !pod.info().spec().runsOnce(container));
    }
}
