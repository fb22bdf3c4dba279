package io.kubepods.plugin.fetch;

import static io.kubepods.agent.kubernetes.kube.KubernetesJson.text;

import io.kubepods.agent.kubernetes.kube.KubernetesJson;
import io.kubepods.plugin.fetch.Snapshot.ListedPod;
import io.kubepods.plugin.fetch.Snapshot.OnNode;
import io.kubepods.plugin.objects.Controller;
import io.kubepods.plugin.objects.Events;
import io.kubepods.report.IncidentReport;
import io.kubepods.report.PodReport;
import io.kubepods.report.TerminationReport;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/** Fetches what the API server and the agents know about one pod or workload. */
final class TargetCollector {
    /** Each takes a request. A CronJob can have many Jobs. */
    private static final int MAX_OWNERS = 10;

    /** Of one node. Each takes a port forwarding, and a Job can leave Events about hundreds. */
    private static final int MAX_DELETED = 5;

    private static final String REMEMBERED =
            " Agents remember a deleted pod for an hour, and only if it ended abnormally.";

    private final Collector sources;
    private final Target target;
    private final String namespace;
    private final ObjectCollector objects;
    private final List<ClusterPod> others = new ArrayList<>();
    private final Queue<OnNode<PodReport>> reports = new ConcurrentLinkedQueue<>();
    private final Queue<OnNode<IncidentReport.Incident>> ooms = new ConcurrentLinkedQueue<>();
    private final AtomicInteger skipped = new AtomicInteger();
    private @Nullable String error;

    TargetCollector(Collector sources, Target target) {
        this.sources = sources;
        this.target = target;
        namespace = target.namespace();
        objects = new ObjectCollector(sources.cluster());
    }

    Snapshot collect() throws IOException, InterruptedException {
        if (target.mayBePod()) {
            listPods("metadata.name=" + target.name());
        }
        boolean isOnePod = !objects.pods().isEmpty();
        if (!isOnePod) {
            listPods("");
        }
        List<ClusterPod> pods = objects.pods().stream().map(ListedPod::pod).toList();
        Events events = addEvents(pods, isOnePod);
        List<Controller> workloads = isOnePod ? List.of() : objects.named(target);
        Coverage coverage = askAgents(podsByNode(pods, events), pods.isEmpty() && workloads.isEmpty());
        if (pods.isEmpty() && workloads.isEmpty() && target.mayBePod()) {
            workloads = objects.jobOf(namespace, target.name());
        }
        addOwners(pods);
        addNodes();
        objects.addWorkloads(namespace, workloads);
        if (skipped.get() > 0) {
            coverage = coverage.with("Older deleted pods with terminations are left out: " + skipped
                    + ". See kubectl kubepods incidents.");
        }
        if (!events.isReadable()) {
            coverage = coverage.with("Deleted pods may be missing without the permission to list events.");
        }
        boolean isKnown = !pods.isEmpty() || !workloads.isEmpty() || !reports.isEmpty() || !ooms.isEmpty();
        Snapshot.FromApi api = objects.result(
                isKnown ? "" : target.notFound(others) + (events.all().isEmpty() ? elsewhere() : REMEMBERED));
        return new Snapshot(
                sources.clock().instant(),
                coverage,
                api,
                new Snapshot.FromAgents(List.copyOf(reports), List.of(), List.copyOf(ooms), Snapshot.Rows.NONE, error));
    }

    private void listPods(String fields) throws IOException, InterruptedException {
        sources.cluster()
                .list(
                        "pods",
                        namespace,
                        "",
                        fields,
                        json -> ClusterPod.of(json).ifPresent(pod -> {
                            if (target.includes(pod)) {
                                objects.add(ListedPod.of(pod, json));
                            } else {
                                others.add(pod);
                            }
                        }));
    }

    private Events addEvents(List<ClusterPod> pods, boolean isOnePod) throws InterruptedException {
        Set<String> own = pods.stream().map(ClusterPod::pod).collect(Collectors.toSet());
        Set<String> foreign = others.stream().map(ClusterPod::pod).collect(Collectors.toSet());
        Events events = objects.podEvents(
                namespace,
                isOnePod ? ",involvedObject.name=" + target.name() : "",
                name -> own.contains(name) || (target.mayHaveOwned(name) && !foreign.contains(name)));
        Set<String> names = new LinkedHashSet<>();
        events.all().forEach(event -> names.add(event.name()));
        names.addAll(own);
        names.add(target.name());
        objects.addEvents(namespace, names, events);
        return events;
    }

    /**
     * Finds where pods run and ran. Events last an hour by default, as an agent's record of a deleted pod does. They matter for an existing pod
     * too, because that of a StatefulSet keeps its name when it moves to another node.
     */
    private static Map<String, Set<String>> podsByNode(List<ClusterPod> pods, Events events) {
        Map<String, Set<String>> byNode = new HashMap<>();
        pods.forEach(pod -> byNode.computeIfAbsent(pod.node(), node -> new LinkedHashSet<>())
                .add(pod.pod()));
        events.all()
                .forEach(event -> byNode.computeIfAbsent(event.node(), node -> new LinkedHashSet<>())
                        .add(event.name()));
        byNode.remove("");
        return byNode;
    }

    /** Asks all agents if nothing else is known about the name. */
    private Coverage askAgents(Map<String, Set<String>> byNode, boolean hasNoObject)
            throws IOException, InterruptedException {
        Agents.Question question = (node, agent) -> ask(agent, node, byNode.getOrDefault(node, Set.of(target.name())));
        try {
            return byNode.isEmpty() && hasNoObject && target.mayBePod()
                    ? sources.agents().askAll(question)
                    : sources.agents().ask(byNode.keySet(), question);
        } catch (IOException e) {
            if (byNode.isEmpty()) {
                throw e;
            }
            // Without any agent, Kubernetes' own evidence remains.
            error = e.getMessage();
            Map<String, String> unanswered = new TreeMap<>();
            byNode.keySet().forEach(node -> unanswered.put(node, "no agent was found"));
            return new Coverage(byNode.size(), unanswered, List.of());
        }
    }

    private void ask(Agents.Connection agent, String node, Set<String> pods) throws IOException, InterruptedException {
        Set<String> withoutReport =
                pods.stream().map(pod -> namespace + "/" + pod).collect(Collectors.toCollection(LinkedHashSet::new));
        for (String path : worthAsking(agent, withoutReport)) {
            agent.find("/api/v1/explain?pod=" + Cluster.encode(path), PodReport.class)
                    .filter(each -> each.podPath().equals(path)) // the agent also matches the start of a name
                    .ifPresent(report -> {
                        reports.add(new OnNode<>(node, report));
                        withoutReport.remove(path);
                    });
        }
        if (!withoutReport.isEmpty()) {
            agent.report("/api/v1/oom", IncidentReport.class).incidents().stream()
                    .filter(oom -> withoutReport.contains(oom.podPath()))
                    .forEach(oom -> ooms.add(new OnNode<>(node, oom)));
        }
    }

    /** Of many deleted pods, keeps only those with the newest terminations. */
    private List<String> worthAsking(Agents.Connection agent, Set<String> paths)
            throws IOException, InterruptedException {
        Set<String> deleted = new HashSet<>(paths);
        objects.pods().forEach(each -> deleted.remove(each.pod().podPath()));
        if (deleted.size() <= MAX_DELETED) {
            return List.copyOf(paths);
        }
        List<String> ended = agent.find("/api/v1/terminations", TerminationReport.class).stream()
                .flatMap(report -> report.terminations().stream())
                .map(TerminationReport.Entry::podPath)
                .filter(deleted::contains)
                .distinct()
                .toList();
        skipped.addAndGet(Math.max(0, ended.size() - MAX_DELETED));
        return Stream.concat(
                        paths.stream().filter(path -> !deleted.contains(path)),
                        ended.stream().limit(MAX_DELETED))
                .toList();
    }

    private void addOwners(List<ClusterPod> pods) throws InterruptedException {
        objects.addOwners(
                namespace,
                pods.stream()
                        .filter(pod -> !pod.status().equals("Succeeded"))
                        .map(ClusterPod::controller)
                        .distinct()
                        .limit(MAX_OWNERS)
                        .toList());
    }

    /** A node may be down only if its pod is not ready, or its agent gave no report. */
    private void addNodes() throws InterruptedException {
        Set<OnNode<String>> reported = reports.stream()
                .map(each -> new OnNode<>(each.node(), each.value().pod()))
                .collect(Collectors.toSet());
        objects.addNodes(ClusterPod.nodes(objects.pods().stream()
                .filter(each -> !isReady(each.json())
                        || !reported.contains(
                                new OnNode<>(each.pod().node(), each.pod().pod())))
                .map(ListedPod::pod)
                .toList()));
    }

    private static boolean isReady(JsonNode pod) {
        return text(KubernetesJson.find(pod.path("status"), "conditions", "type", "Ready"), "status")
                .equals("True");
    }

    private String elsewhere() throws InterruptedException {
        String otherwise = " Check -n." + REMEMBERED;
        try {
            return sources.cluster().pods("", "", "metadata.name=" + target.name()).stream()
                    .map(pod -> " There is such a pod with -n " + pod.namespace() + ".")
                    .findFirst()
                    .orElse(otherwise);
        } catch (IOException e) {
            return otherwise;
        }
    }
}
