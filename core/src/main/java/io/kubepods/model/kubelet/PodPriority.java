package io.kubepods.model.kubelet;

/**
 * The pod's priority.
 *
 * @param value {@code spec.priority}; 0 if it has none
 * @param className {@code spec.priorityClassName}; "" if it has none
 * @param isStatic true if the pod comes from a file on the node
 */
public record PodPriority(int value, String className, boolean isStatic) {
    public static final PodPriority NONE = new PodPriority(0, "", false);

    /** The lower value of the two classes that Kubernetes reserves for itself. */
    private static final int SYSTEM_CRITICAL = 2_000_000_000;

    /** True for pods that are never evicted and have no swap (IsCriticalPod of pkg/kubelet/types/pod_update.go, 1.36.3). */
    public boolean isCritical() {
        return isStatic || value >= SYSTEM_CRITICAL;
    }

    /** True for pods with the oom_score_adj of a Guaranteed pod (IsNodeCriticalPod, in the same file). The class name alone is not enough. */
    public boolean isNodeCritical() {
        return isCritical() && className.equals("system-node-critical");
    }
}
