package io.kubepods.model.kubelet;

/**
 * What a pod is a replica of.
 *
 * @param kind as in the API, such as Deployment; StaticPod for a file on the node
 */
public record Workload(String kind, String name) {
    /** Of a pod that nothing controls. */
    public static final Workload NONE = new Workload("", "");

    /** True for KubeVirt. A guest takes its memory from the node page by page, and keeps it. So that memory is meant to fill. */
    public boolean runsGuest() {
        return kind.equals("VirtualMachineInstance");
    }
}
