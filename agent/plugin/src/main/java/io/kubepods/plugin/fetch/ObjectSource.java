package io.kubepods.plugin.fetch;

import static io.kubepods.agent.kubernetes.kube.KubernetesJson.text;

import io.kubepods.agent.kubernetes.pods.QuantityReader;
import io.kubepods.model.kubelet.Quantities;
import io.kubepods.plugin.objects.Api;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import tools.jackson.databind.JsonNode;

/** Lists the objects of a cluster. {@link Cluster} asks its API server. */
@FunctionalInterface
public interface ObjectSource {
    /** The resource of ConfigMaps, of which only the metadata is requested. */
    String CONFIG_MAPS = "configmaps";

    /** The most objects that are fetched one by one. For more, all are listed. */
    int FEW = 8;

    /**
     * Passes each matching object to {@code items}.
     *
     * @param resource as in {@code pods} or {@code apps/v1/deployments}
     * @param namespace "" for all
     * @param labels a selector, or ""; the same for {@code fields}
     */
    void list(String resource, String namespace, String labels, String fields, Consumer<JsonNode> items)
            throws IOException, InterruptedException;

    /**
     * Says that this list will probably be needed, so that a {@link ParallelSource} can fetch it meanwhile.
     *
     * @param isNeeded selects the objects that the next read of the list must have. It runs on another thread
     */
    default void announce(
            String resource, String namespace, String labels, String fields, Predicate<JsonNode> isNeeded) {}

    default void announce(String resource, String namespace, String labels, String fields) {}

    /** Prefetches the answer of {@link #mayHave}. */
    default void announceCustom(String resource) {}

    /** Prefetches each object, and returns their field selectors. For many, only returns "", which selects all. */
    default List<String> announceByName(String resource, String namespace, Set<String> names) {
        if (names.size() > FEW) {
            return List.of("");
        }
        List<String> selectors =
                names.stream().map(name -> "metadata.name=" + name).toList();
        selectors.forEach(fields -> announce(resource, namespace, "", fields));
        return selectors;
    }

    /** False if a custom resource is known not to be installed. */
    default boolean mayHave(String resource) throws IOException, InterruptedException {
        return true;
    }

    default List<ClusterPod> pods(String namespace, String labels, String fields)
            throws IOException, InterruptedException {
        List<ClusterPod> pods = new ArrayList<>();
        list("pods", namespace, labels, fields, json -> ClusterPod.of(json).ifPresent(pods::add));
        return pods;
    }

    /** A node's size. No agent can run on Windows, Fargate and virtual-kubelet, which the chart leaves out. */
    record Node(Quantities allocatable, boolean canRunAgent) {
        static Node of(JsonNode node) {
            JsonNode labels = node.at("/metadata/labels");
            boolean isUnsupported = text(labels, "kubernetes.io/os").equals("windows")
                    || text(labels, "eks.amazonaws.com/compute-type").equals("fargate")
                    || text(labels, "type").equals("virtual-kubelet");
            return new Node(QuantityReader.quantities(node.at("/status/allocatable")), !isUnsupported);
        }
    }

    default Map<String, Node> nodes() throws IOException, InterruptedException {
        return nodes(Set.of());
    }

    /** Returns at least the named nodes, by name; all nodes if the set is empty. */
    default Map<String, Node> nodes(Set<String> names) throws IOException, InterruptedException {
        Map<String, Node> nodes = new TreeMap<>();
        for (String fields : names.isEmpty() ? List.of("") : announceByName("nodes", "", names)) {
            list("nodes", "", "", fields, node -> nodes.put(Api.name(node), Node.of(node)));
        }
        return nodes;
    }

    /** Fails if there is no such namespace or node. Accepts "", and any name that the user may not look up. */
    default void require(String kind, String name) throws IOException, InterruptedException {
        List<JsonNode> found = new ArrayList<>();
        try {
            if (!name.isEmpty()) {
                list(kind + "s", "", "", "metadata.name=" + name, found::add);
                if (found.isEmpty()) {
                    throw new IOException(
                            "The cluster has no " + kind + " " + name + ". Check the name and the context.");
                }
            }
        } catch (Cluster.ForbiddenException _) {
            // the answer is right without this check
        }
    }
}
