package io.kubepods.model.kubelet;

/** How the kubelet computes a container's oom_score_adj. */
public sealed interface OomScoreReason {
    int value();

    record NodeCritical(int value) implements OomScoreReason {}

    record ByClass(int value, QosClass qos) implements OomScoreReason {}

    /**
     * @param unbounded the formula's result, before {@code bound} applies
     * @param hasShareOfPod true if {@code requestBytes} includes a share of the pod's own request
     */
    record ByRequest(
            int value,
            long unbounded,
            Bound bound,
            long requestBytes,
            long capacityBytes,
            boolean hasShareOfPod,
            boolean isResized)
            implements OomScoreReason {}

    enum Bound {
        NONE,
        MAIN_CONTAINERS,
        BURSTABLE_RANGE
    }
}
