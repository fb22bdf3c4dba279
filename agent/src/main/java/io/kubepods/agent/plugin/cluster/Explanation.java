package io.kubepods.agent.plugin.cluster;

import static io.kubepods.agent.kube.KubernetesJson.text;

import io.kubepods.agent.plugin.cluster.Incidents.Incident;
import io.kubepods.report.IncidentReport;
import io.kubepods.report.PodName;
import io.kubepods.report.PodReport;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/** What the agents know about one pod, or about the replicas of a workload. */
public record Explanation(Agents.Coverage coverage, List<Replica> pods) {
    private static final String DELETED = "Deleted";

    /**
     * @param node "" if it has none
     * @param status as in {@code kubectl get pods}, or Deleted
     * @param report null if no agent gave one
     * @param ooms of a pod without a report
     */
    public record Replica(
            String namespace,
            String pod,
            String node,
            String status,
            String message,
            @Nullable PodReport report,
            List<Incident> ooms)
            implements PodName {
        static Replica of(ClusterPod pod) {
            return new Replica(pod.namespace(), pod.pod(), pod.node(), pod.status(), pod.message(), null, List.of());
        }

        static Replica deleted(Target target, String pod, String node) {
            return new Replica(target.namespace(), pod, node, DELETED, "", null, List.of());
        }

        private List<String> key() {
            return List.of(pod, node);
        }

        public boolean isDeleted() {
            return status.equals(DELETED);
        }

        private Replica ask(Agents.Connection agent) throws IOException, InterruptedException {
            PodReport found = agent.find("/api/v1/explain?pod=" + Cluster.encode(podPath()), PodReport.class)
                    .filter(each -> each.podPath().equals(podPath())) // the agent also matches the start of a name
                    .orElse(null);
            List<Incident> kills = found != null
                    ? List.of()
                    : agent.report("/api/v1/oom", IncidentReport.class).incidents().stream()
                            .filter(oom -> oom.podPath().equals(podPath()))
                            .map(oom -> Incident.of(node, oom))
                            .toList();
            return new Replica(namespace, pod, node, status, message, found, kills);
        }
    }

    public static Explanation ask(Cluster cluster, Agents agents, Target target)
            throws IOException, InterruptedException {
        List<ClusterPod> named =
                target.mayBePod() ? cluster.pods(target.namespace(), "", "metadata.name=" + target.name()) : List.of();
        List<ClusterPod> all = named.isEmpty() ? cluster.pods(target.namespace(), "", "") : named;
        Map<List<String>, Replica> pods = Collections.synchronizedMap(new LinkedHashMap<>());
        all.stream().filter(target::includes).map(Replica::of).forEach(pod -> pods.put(pod.key(), pod));
        String note = "";
        try {
            Set<String> others = all.stream()
                    .filter(pod -> !target.includes(pod))
                    .map(ClusterPod::pod)
                    .collect(Collectors.toSet());
            fromEvents(cluster, target, !named.isEmpty()).stream()
                    .filter(pod -> !others.contains(pod.pod))
                    .forEach(pod -> pods.putIfAbsent(pod.key(), pod));
        } catch (Cluster.ForbiddenException e) {
            note = "Deleted pods may be missing. " + e.getMessage();
        }
        Map<String, List<Replica>> byNode =
                pods.values().stream().filter(pod -> !pod.node.isEmpty()).collect(Collectors.groupingBy(Replica::node));
        Agents.Question question = (node, agent) -> {
            for (Replica pod : byNode.getOrDefault(node, List.of(Replica.deleted(target, target.name(), node)))) {
                pods.put(pod.key(), pod.ask(agent));
            }
        };
        Agents.Coverage coverage =
                pods.isEmpty() && target.mayBePod() ? agents.askAll(question) : agents.ask(byNode.keySet(), question);
        List<Replica> found = pods.values().stream()
                .filter(pod -> !pod.isDeleted() || pod.report != null || !pod.ooms.isEmpty())
                .toList();
        if (found.isEmpty()) {
            note = target.notFound(all) + elsewhere(cluster, target);
            if (coverage.unanswered().isEmpty()) {
                throw new IOException(note);
            }
        }
        return new Explanation(note.isEmpty() ? coverage : coverage.with(note), found);
    }

    /**
     * Finds where pods ran. Events last an hour by default, as an agent's record of a deleted pod does. They matter for an existing pod too,
     * because that of a StatefulSet keeps its name when it moves to another node.
     */
    private static List<Replica> fromEvents(Cluster cluster, Target target, boolean isOnePod)
            throws IOException, InterruptedException {
        List<Replica> pods = new ArrayList<>();
        cluster.list(
                "events",
                target.namespace(),
                "",
                "involvedObject.kind=Pod" + (isOnePod ? ",involvedObject.name=" + target.name() : ""),
                event -> {
                    String pod = text(event.path("involvedObject"), "name");
                    JsonNode source = event.path("source");
                    if (text(source, "component").equals("kubelet") && source.has("host") && target.mayHaveOwned(pod)) {
                        pods.add(Replica.deleted(target, pod, text(source, "host")));
                    }
                });
        return pods;
    }

    private static String elsewhere(Cluster cluster, Target target) throws IOException, InterruptedException {
        String otherwise = " Check -n. Agents remember a deleted pod for an hour, and only if it ended abnormally.";
        try {
            return cluster.pods("", "", "metadata.name=" + target.name()).stream()
                    .map(pod -> " There is such a pod with -n " + pod.namespace() + ".")
                    .findFirst()
                    .orElse(otherwise);
        } catch (Cluster.ForbiddenException e) {
            return otherwise;
        }
    }
}
