package io.kubepods.model.kubelet;

/** The state of an in-place resize of a pod (beta in Kubernetes 1.33). */
public enum Resize {
    /** The pod was never resized. */
    NONE,
    /** Condition PodResizePending: the node lacks free capacity now. The old values are enforced, not the spec. */
    PENDING,
    /** Condition PodResizePending with the reason Infeasible: the kubelet will not try again. */
    INFEASIBLE,
    /** Condition PodResizeInProgress: only some of the files are written. */
    IN_PROGRESS,
    /**
     * The pod was resized earlier, or may have been. Its processes keep the oom_score_adj of their start, and a limit that was removed still
     * applies to the pod's cgroup (kubernetes#128675).
     */
    DONE;

    /** True if the files may differ from the spec for now. */
    public boolean isUnderWay() {
        return this == PENDING || this == INFEASIBLE || this == IN_PROGRESS;
    }
}
