package io.kubepods.plugin.fetch;

import io.kubepods.diagnosis.report.PodName;
import io.kubepods.model.Gap;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** The pods that a command is about. An empty text selects all. */
public record Selection(String namespace, String labels, String node) {
    public List<ClusterPod> pods(ObjectSource cluster) throws IOException, InterruptedException {
        return cluster.pods(namespace, labels, fields());
    }

    String fields() {
        return node.isEmpty() ? "" : "spec.nodeName=" + node;
    }

    boolean isWholeCluster() {
        return namespace.isEmpty() && labels.isEmpty() && node.isEmpty();
    }

    /** Returns a test for the namespace or labels. Agents know no labels, so only the given pods match those. */
    Predicate<PodName> filter(List<ClusterPod> selected) {
        Set<String> names = selected.stream().map(ClusterPod::podPath).collect(Collectors.toSet());
        return pod -> labels.isEmpty()
                ? namespace.isEmpty() || namespace.equals(pod.namespace())
                : names.contains(pod.podPath());
    }

    /** True if the records that an agent has dropped may be about a selected pod. */
    boolean mayLack(Gap gap, List<ClusterPod> selected) {
        return labels.isEmpty()
                ? namespace.isEmpty() || gap.mayInclude(namespace)
                : selected.stream().anyMatch(pod -> gap.mayInclude(pod.namespace(), pod.pod()));
    }

    /** Asks the selected node, or else all nodes, without regard to where pods are now. */
    Coverage askNodes(Agents agents, Agents.Question question) throws InterruptedException {
        return node.isEmpty() ? agents.askAll(question) : agents.ask(Set.of(node), question);
    }

    /** Throws if the result is empty and the namespace or node does not exist. A typo must not look healthy. */
    public void checkIfEmpty(List<?> result, ObjectSource cluster) throws IOException, InterruptedException {
        if (result.isEmpty()) {
            cluster.require("namespace", namespace);
            cluster.require("node", node);
        }
    }

    /** Describes the labels and the namespace, in words that continue a text such as "3 containers". */
    public String words() {
        return (labels.isEmpty() ? "" : " with " + labels)
                + (namespace.isEmpty() ? "" : " in the namespace " + namespace);
    }
}
