package io.kubepods.model.kubelet;

/** The workload under which a pod is reported. Batch pods without one, such as builds, share one per namespace. */
public record Owner(String namespace, String kind, String name) {
    /** The name that stands for any batch pod of a namespace. */
    public static final String ANY_BATCH_POD = "*";

    public static Owner of(Pod pod) {
        Workload workload = pod.workload();
        return pod.isBatch() && workload.kind().equals("Pod")
                ? ofBatchPods(pod.namespace())
                : new Owner(pod.namespace(), workload.kind(), workload.name());
    }

    public static Owner ofBatchPods(String namespace) {
        return new Owner(namespace, "Pod", ANY_BATCH_POD);
    }

    public Workload workload() {
        return new Workload(kind, name);
    }

    /** Returns the namespace and the name, such as "shop/web". */
    public String path() {
        return namespace + "/" + name;
    }
}
