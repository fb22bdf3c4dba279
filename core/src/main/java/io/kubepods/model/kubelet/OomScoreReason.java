package io.kubepods.model.kubelet;

/** How the kubelet computes a container's oom_score_adj. */
public sealed interface OomScoreReason {
    int value();

    /** The pod is node-critical, so it gets the value of a Guaranteed pod. */
    record NodeCritical(int value) implements OomScoreReason {}

    /** The pod is Guaranteed or BestEffort, which have fixed values. */
    record ByClass(int value, QosClass qos) implements OomScoreReason {}

    /**
     * The pod is Burstable, so the value follows from the request's share of the machine's memory.
     *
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

    /** What changed the formula's result: nothing, the main containers' value (for a sidecar), or the range 3-999. */
    enum Bound {
        NONE,
        MAIN_CONTAINERS,
        BURSTABLE_RANGE
    }
}
