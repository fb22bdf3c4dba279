package io.kubepods.measure;

import io.kubepods.model.kubelet.Pod;
import org.jspecify.annotations.Nullable;

/** Says whether anyone waits for a pod. Its delays count unless this is {@link #NONE}. It may be told to set a CPU limit unless this is {@link #LIKELY}. */
public enum Clients {
    /** The pod shows a sign of a client, or the node may depend on it. */
    LIKELY,
    /** The pod shows no such sign, but does not run to completion. */
    POSSIBLE,
    /** The pod is batch work. */
    NONE;

    /** @param pod null if the API does not have it */
    public static Clients of(@Nullable Pod pod) {
        if (pod == null || pod.hasClients() || Thresholds.DEFAULT.of(pod).isOwnDelay()) {
            return LIKELY;
        }
        if (pod.isBatch()) {
            return NONE;
        }
        return pod.isOnEachNode() || !pod.info().spec().isKnown() ? LIKELY : POSSIBLE;
    }
}
