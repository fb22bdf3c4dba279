package io.kubepods.plugin.fetch;

import static io.kubepods.agent.kubernetes.kube.KubernetesJson.objects;
import static io.kubepods.agent.kubernetes.kube.KubernetesJson.text;

import io.kubepods.agent.kubernetes.kube.KubernetesJson;
import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.stream.Stream;
import picocli.CommandLine.Option;
import tools.jackson.databind.JsonNode;

/** Finds the agents' pods by their labels. */
public final class AgentFinder {
    private static final String USUAL_NAME = "kubepods-exporter";
    private static final int USUAL_PORT = 10_990;
    /** The label of all agents. The chart's nameOverride changes the label with the name, but not this one. */
    private static final String SELECTOR = "kubepods-exporter/agent=true";

    /** An agent's pod, and how to reach it. */
    public record AgentPod(
            String namespace,
            String name,
            String uid,
            int port,
            boolean hasTls,
            String daemonSet,
            String created,
            boolean isRunning,
            boolean isReady) {
        /** The service account whose tokens the agent accepts. */
        String reader() {
            return daemonSet + "-plugin";
        }
    }

    @Option(names = "--agent-namespace", paramLabel = "NAME", description = "Look for agents only in this namespace.")
    private String namespace = "";

    @Option(
            names = "--agent-selector",
            paramLabel = "LABELS",
            description = "Labels of the agents' pods, if they are not the chart's.")
    private String selector = "";

    @Option(names = "--no-agents", description = "Ask only Kubernetes. Missing agents are then no error.")
    private boolean isOff;

    /** Returns the flags that the user has set, so that printed commands can repeat them. */
    public List<String> flags() {
        return isOff
                ? List.of("--no-agents")
                : Stream.of("--agent-namespace=" + namespace, "--agent-selector=" + selector)
                        .filter(flag -> !flag.endsWith("="))
                        .toList();
    }

    public boolean isOff() {
        return isOff;
    }

    /**
     * Returns the agents by their node. Throws if it finds no agent at all.
     *
     * @param node the only node that matters, or "" for all. If it has no agent, all agents are returned
     */
    Map<String, AgentPod> find(ObjectSource cluster, String node) throws IOException, InterruptedException {
        Map<String, AgentPod> found;
        try {
            found = list(cluster, namespace, node);
        } catch (Cluster.ForbiddenException e) {
            if (!namespace.isEmpty()) {
                throw e;
            }
            found = listInUsualNamespace(cluster, e);
        }
        if (found.isEmpty() && node.isEmpty()) {
            throw new IOException("Found no agent" + (selector.isEmpty() ? "" : " with the labels " + selector)
                    + (namespace.isEmpty() ? "" : " in the namespace " + namespace)
                    + ". Install kubepods-exporter, or " + (namespace.isEmpty() ? "set" : "change --agent-namespace or")
                    + " --agent-selector.");
        }
        return found.isEmpty() ? find(cluster, "") : found;
    }

    /** Prefetches the list that {@link #find} will read. */
    void announce(ObjectSource cluster, String node) {
        cluster.announce("pods", namespace, labels(), fields(node));
    }

    private String labels() {
        return selector.isEmpty() ? SELECTOR : selector;
    }

    private static String fields(String node) {
        return node.isEmpty() ? "" : "spec.nodeName=" + node;
    }

    private Map<String, AgentPod> listInUsualNamespace(ObjectSource cluster, Cluster.ForbiddenException refusal)
            throws IOException, InterruptedException {
        try {
            return list(cluster, USUAL_NAME, "");
        } catch (Cluster.ForbiddenException e) {
            throw new IOException(
                    "Cannot look for agents. " + refusal.getMessage()
                            + " With --agent-namespace, that namespace is enough.",
                    e);
        }
    }

    /** Lists the healthiest agent of each node. An empty {@code where} searches all namespaces. */
    private Map<String, AgentPod> list(ObjectSource cluster, String where, String node)
            throws IOException, InterruptedException {
        Map<String, AgentPod> byNode = new TreeMap<>();
        BinaryOperator<AgentPod> healthier =
                BinaryOperator.maxBy(Comparator.comparing(AgentPod::isRunning).thenComparing(AgentPod::isReady));
        cluster.list("pods", where, labels(), fields(node), pod -> {
            JsonNode spec = pod.path("spec");
            if (!text(spec, "nodeName").isEmpty() && (!where.isEmpty() || mountsCgroups(spec))) {
                byNode.merge(text(spec, "nodeName"), agent(pod), healthier);
            }
        });
        return byNode;
    }

    /** True if the pod mounts the node's cgroups. Any tenant can copy the agents' labels, but not this access. */
    private static boolean mountsCgroups(JsonNode spec) {
        return objects(spec, "volumes")
                .anyMatch(volume -> text(volume.path("hostPath"), "path").matches("(/sys(/fs(/cgroup)?)?/?)|/"));
    }

    private static AgentPod agent(JsonNode pod) {
        JsonNode metadata = pod.path("metadata");
        JsonNode named = KubernetesJson.find(pod.path("spec"), "containers", "name", "exporter");
        JsonNode container = named.isMissingNode() ? pod.at("/spec/containers/0") : named;
        JsonNode probe = container.path("livenessProbe"); // the chart's is a tcpSocket if clients need certificates
        JsonNode status = pod.path("status");
        return new AgentPod(
                text(metadata, "namespace"),
                text(metadata, "name"),
                text(metadata, "uid"),
                container.at("/ports/0/containerPort").asInt(USUAL_PORT),
                probe.has("tcpSocket") || text(probe.path("httpGet"), "scheme").equals("HTTPS"),
                metadata.at("/ownerReferences/0/name").asString(USUAL_NAME),
                text(metadata, "creationTimestamp"),
                text(status, "phase").equals("Running"),
                text(KubernetesJson.find(status, "conditions", "type", "Ready"), "status")
                        .equals("True"));
    }
}
