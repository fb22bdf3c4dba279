package io.kubepods.model.kubelet;

/**
 * What a pod is a replica of.
 *
 * @param kind as in the API, such as Deployment; StaticPod for a file on the node
 */
public record Workload(String kind, String name) {
    /** The workload of a pod that nothing controls. */
    public static final Workload NONE = new Workload("", "");

    /** Returns true for a KubeVirt VM. Its guest takes memory page by page and keeps it, so full memory is normal. */
    public boolean runsGuest() {
        return kind.equals("VirtualMachineInstance");
    }
}
