package io.kubepods.diagnosis.problems;

/** Names a Kubernetes object. Its kind is as in the API, such as Deployment. */
public record ObjectRef(String kind, String namespace, String name) {
    private static final String POD = "Pod";

    public static ObjectRef pod(String namespace, String name) {
        return new ObjectRef(POD, namespace, name);
    }

    public static ObjectRef node(String name) {
        return new ObjectRef("Node", "", name);
    }

    public boolean isPod() {
        return kind.equals(POD);
    }

    /** Returns namespace/name, or only the name without a namespace, as for a pod that the API has not named yet. */
    public String path() {
        return namespace.isEmpty() ? name : namespace + "/" + name;
    }
}
