package io.kubepods.model.kubelet;

/**
 * What a pod is a replica of.
 *
 * @param kind as in the API, such as Deployment; StaticPod for a file on the node
 */
public record Workload(String kind, String name) {
    /** Of a pod that nothing controls. */
    public static final Workload NONE = new Workload("", "");
}
