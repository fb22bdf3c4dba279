package io.kubepods.plugin.fetch;

import static io.kubepods.agent.kubernetes.kube.KubernetesJson.text;

import io.kubepods.agent.view.Routes;
import io.kubepods.diagnosis.report.IncidentReport;
import io.kubepods.diagnosis.report.PodReport;
import io.kubepods.diagnosis.report.TerminationReport;
import io.kubepods.model.kubelet.Workload;
import io.kubepods.plugin.check.service.Service;
import io.kubepods.plugin.check.service.Services;
import io.kubepods.plugin.check.workload.Rollout;
import io.kubepods.plugin.fetch.Snapshot.ListedPod;
import io.kubepods.plugin.fetch.Snapshot.OnNode;
import io.kubepods.plugin.objects.ApiPod;
import io.kubepods.plugin.objects.Controller;
import io.kubepods.plugin.objects.Events;
import io.kubepods.plugin.objects.Requirement;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Fetches what the API server and the agents know about one pod or workload. */
final class TargetCollector {
    /** The most controllers that are fetched. Each takes a request, and a CronJob can have many Jobs. */
    private static final int MAX_OWNERS = 10;

    /** The most deleted pods per node. Each takes a port forwarding, and a Job can leave Events about hundreds. */
    private static final int MAX_DELETED = 5;

    private static final int MAX_SUGGESTED_NAMESPACES = 3;
    private static final int MAX_LOGS = 6;

    private static final String REMEMBERED =
            " Agents remember a deleted pod for three days, and only if it ended abnormally.";

    private final Collector sources;
    private final Target target;
    private final Collector.Extras extras;
    private final String namespace;
    private final ObjectCollector objects;
    private final TargetPods targetPods;
    private final Queue<OnNode<PodReport>> reports = new ConcurrentLinkedQueue<>();
    private final Queue<OnNode<IncidentReport.Incident>> ooms = new ConcurrentLinkedQueue<>();
    private final AtomicInteger skippedPods = new AtomicInteger();
    private final Set<String> incompleteNodes = ConcurrentHashMap.newKeySet();

    TargetCollector(Collector sources, Target target, Collector.Extras extras) {
        this.extras = extras;
        this.sources = sources;
        this.target = target;
        namespace = target.namespace();
        objects = new ObjectCollector(sources.cluster());
        targetPods = new TargetPods(sources, target, objects);
    }

    /** Fetches the pods, their Events and workloads, the agents' reports, and then what may explain failures. */
    Snapshot collect() throws IOException, InterruptedException {
        if (target.isService()) {
            addService();
        } else {
            targetPods.list(/* needsOthers= */ extras.since() != null);
        }
        announceSurroundings();
        List<ClusterPod> pods = objects.pods().stream().map(ListedPod::pod).toList();
        Events events = targetPods.addEvents();
        sources.agents().announce(podsByNode(pods, events).keySet());
        List<Controller> workloads = targetPods.isOnePod() ? List.of() : targetWorkloads();
        boolean hasNoObject = pods.isEmpty() && workloads.isEmpty();
        if (hasNoObject && target.mayBePod()) {
            workloads = jobOf(target.name());
        }
        objects.addWorkloads(namespace, workloads);
        Coverage coverage = objects.withNodes(askAgents(podsByNode(pods, events), hasNoObject))
                .withIncomplete(incompleteNodes, Routes.DROPPED);
        if (hasNoObject && workloads.isEmpty() && target.mayBePod() && isKnownToAgents()) {
            workloads = workloadsOfDeletedPod(target.name());
            objects.addWorkloads(namespace, workloads);
        }
        boolean hasNoTraceOfPods = pods.isEmpty() && events.isEmpty();
        if (hasNoTraceOfPods && extras.since() == null && objects.hasFailedJob() && !coverage.lacksAllAgents()) {
            coverage = coverage.with(
                    "Its pods and their Events are gone. Add --since 3d to ask all agents how they ended.");
        }
        if (hasReportedTermination()) {
            objects.addReplicaSets(_ -> true);
        }
        addOwners(pods, workloads);
        addSurroundings(events);
        coverage = withNotesOnDeletedPods(coverage, events);
        boolean isKnown = target.isService() || !pods.isEmpty() || !workloads.isEmpty() || isKnownToAgents();
        Snapshot.FromApi api = objects.result(isKnown ? "" : notFoundMessage(events));
        return new Snapshot(
                sources.clock().instant(),
                coverage,
                api,
                new Snapshot.FromAgents(List.copyOf(reports), List.of(), List.copyOf(ooms), Snapshot.Rows.NONE));
    }

    private boolean isKnownToAgents() {
        return !reports.isEmpty() || !ooms.isEmpty();
    }

    private boolean hasReportedTermination() {
        return !ooms.isEmpty()
                || reports.stream()
                        .anyMatch(each -> !each.value().terminations().isEmpty());
    }

    private Coverage withNotesOnDeletedPods(Coverage coverage, Events events) {
        if (skippedPods.get() > 0) {
            coverage = coverage.with("Older deleted pods with terminations are left out: " + skippedPods
                    + ". The command incidents lists them.");
        }
        return events.isReadable()
                ? coverage
                : coverage.with("Deleted pods may be missing without the permission to list events.");
    }

    private String notFoundMessage(Events events) throws InterruptedException {
        return target.notFound(targetPods.others) + (events.all().isEmpty() ? whereElseToLook() : REMEMBERED);
    }

    /** Fetches the Service that the target names, and its pods. Throws if there is no such Service. */
    private void addService() throws IOException, InterruptedException {
        List<Service> named = objects.services.list(namespace).stream()
                .filter(each -> each.ref().name().equals(target.name()))
                .toList();
        if (named.isEmpty()) {
            throw new IOException(
                    objects.notChecked().isEmpty()
                            ? "The namespace " + namespace + " has no Service " + target.name() + "."
                            : "Cannot read " + objects.notChecked().getFirst() + ".");
        }
        if (!named.getFirst().selector().isEmpty()) {
            sources.cluster()
                    .list(
                            "pods",
                            namespace,
                            Requirement.joined(named.getFirst().selector()),
                            "",
                            json -> ListedPod.of(json).ifPresent(objects::add));
            objects.services.addBackends(namespace, sources.clock().instant());
        }
        objects.services.select(named, sources.agents(), /* provesAll= */ true);
    }

    private List<Controller> targetWorkloads() throws InterruptedException {
        Services services = objects.services.result();
        return target.isService()
                ? objects.controllers(
                        namespace,
                        services.behind(services.judged().getFirst()).stream()
                                .map(each -> new Workload(
                                        each.workload().kind(), each.workload().name()))
                                .distinct()
                                .limit(MAX_OWNERS)
                                .toList())
                : objects.named(target);
    }

    private void announceSurroundings() {
        List<ApiPod> troubled = objects.troubled(sources.clock().instant());
        sources.agents()
                .announce(ClusterPod.nodes(
                        objects.pods().stream().map(ListedPod::pod).toList()));
        objects.announceSurroundings(troubled);
        LogSource logs = extras.logs();
        if (logs != null) {
            new LogCollector(logs, sources.clock()).announce(troubled, extras.container(), MAX_LOGS);
        }
    }

    /**
     * Returns the names of the pods that run or ran on each node. Events last an hour by default. They matter for an
     * existing pod too, because a pod of a StatefulSet keeps its name when it moves to another node.
     */
    private static Map<String, Set<String>> podsByNode(List<ClusterPod> pods, Events events) {
        Map<String, Set<String>> byNode = new HashMap<>();
        pods.forEach(pod ->
                byNode.computeIfAbsent(pod.node(), _ -> new LinkedHashSet<>()).add(pod.pod()));
        events.all()
                .forEach(event -> byNode.computeIfAbsent(event.node(), _ -> new LinkedHashSet<>())
                        .add(event.name()));
        byNode.remove("");
        return byNode;
    }

    /** Asks the agents of the pods' nodes. Asks all agents with --since, or if nothing is known about a pod's name. */
    private Coverage askAgents(Map<String, Set<String>> byNode, boolean hasNoObject) throws InterruptedException {
        Instant since = extras.since();
        Agents.Question question = (node, agent) -> {
            Set<String> pods =
                    new LinkedHashSet<>(byNode.getOrDefault(node, since == null ? Set.of(target.name()) : Set.of()));
            if (since != null) {
                pods.addAll(podsTerminatedSince(node, agent, since));
            }
            ask(agent, node, pods);
        };
        boolean mayBeDeletedPod = byNode.isEmpty() && hasNoObject && target.mayBePod();
        return since != null || mayBeDeletedPod
                ? sources.agents().askAll(question)
                : sources.agents().ask(byNode.keySet(), question);
    }

    /** Returns the target's pods with a termination since then. Marks the node if it may have dropped records. */
    private List<String> podsTerminatedSince(String node, Agents.Connection agent, Instant since)
            throws IOException, InterruptedException {
        Optional<TerminationReport> report = agent.find("/api/v1/terminations", TerminationReport.class);
        if (report.stream()
                .flatMap(all -> all.dropped().stream())
                .anyMatch(gap -> !gap.until().isBefore(since)
                        && gap.mayInclude(namespace)
                        && (gap.pod() == null || target.mayHaveOwned(gap.pod())))) {
            incompleteNodes.add(node);
        }
        return report.stream()
                .flatMap(all -> all.terminations().stream())
                .filter(end -> namespace.equals(end.namespace()) && !end.time().isBefore(since))
                .map(end -> String.valueOf(end.pod()))
                .filter(pod -> target.mayHaveOwned(pod)
                        && targetPods.others.stream()
                                .noneMatch(other -> other.pod().equals(pod)))
                .toList();
    }

    /** Fetches the agent's report about each pod, and the OOM kills of the pods without a report. */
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

    /** Returns the pods to ask for: all that exist. Of many deleted pods, only those with the newest terminations. */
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
        skippedPods.addAndGet(Math.max(0, ended.size() - MAX_DELETED));
        return Stream.concat(
                        paths.stream().filter(path -> !deleted.contains(path)),
                        ended.stream().limit(MAX_DELETED))
                .toList();
    }

    /** Fetches the controllers of the pods. A named CronJob counts too, because its Jobs may be deleted. */
    private void addOwners(List<ClusterPod> pods, List<Controller> named) throws InterruptedException {
        objects.addOwners(
                namespace,
                pods.stream()
                        .filter(pod -> !pod.status().equals("Succeeded"))
                        .map(ClusterPod::controller)
                        .distinct()
                        .limit(MAX_OWNERS)
                        .toList());
        objects.addOwners(
                namespace,
                named.stream()
                        .filter(each -> each.kind().equals("CronJob"))
                        .map(each -> new Workload(each.kind(), each.name()))
                        .toList());
    }

    /** Fetches what may explain unready or restarted pods, such as nodes, the rollout, logs and Services. */
    private void addSurroundings(Events events) throws InterruptedException {
        List<ApiPod> troubled = objects.troubled(sources.clock().instant());
        objects.addSurroundings(troubled);
        List<Workload> workloads =
                troubled.stream().map(pod -> pod.parsed().workload()).distinct().toList();
        if (workloads.size() == 1 && Rollout.KINDS.contains(workloads.getFirst().kind())) {
            objects.addRollout(
                    new RolloutCollector(sources.cluster(), sources.clock()), namespace, workloads.getFirst(), events);
        }
        LogSource logs = extras.logs();
        if (logs != null) {
            objects.addLogs(new LogCollector(logs, sources.clock()), troubled, extras.container(), MAX_LOGS);
        }
        objects.addNamedServices(troubled);
    }

    private String whereElseToLook() throws InterruptedException {
        List<String> namespaces = otherNamespaces();
        if (!namespaces.isEmpty()) {
            return namespaces.stream()
                    .limit(MAX_SUGGESTED_NAMESPACES)
                    .collect(Collectors.joining(" or -n ", " Try again with -n ", "."));
        }
        return " Check -n." + (extras.since() == null ? " For a deleted workload, add --since 3d." : "") + REMEMBERED;
    }

    /** Returns the other namespaces that have a pod or workload of this name, as far as the user may list them. */
    private List<String> otherNamespaces() throws InterruptedException {
        List<String> resources = new ArrayList<>(target.mayBePod() ? List.of("pods") : List.of());
        ObjectCollector.RESOURCES.forEach((kind, resource) -> {
            if (target.is(new Workload(kind, target.name()))) {
                resources.add(resource);
            }
        });
        Set<String> found = new TreeSet<>();
        try {
            for (String resource : resources) {
                sources.cluster()
                        .list(
                                resource,
                                "",
                                "",
                                "metadata.name=" + target.name(),
                                json -> found.add(text(json.path("metadata"), "namespace")));
            }
        } catch (IOException _) {
            // Many users may list only their own namespace.
        }
        found.remove(target.namespace());
        return List.copyOf(found);
    }

    /** Finds the workload of a deleted pod by its name. The workload may have been fixed since. */
    private List<Controller> workloadsOfDeletedPod(String pod) throws InterruptedException {
        String name = Target.withoutSuffix(pod);
        return objects.controllers(
                namespace,
                Rollout.KINDS.stream()
                        .filter(_ -> !name.equals(pod))
                        .sorted()
                        .map(kind -> new Workload(kind, name))
                        .toList());
    }

    /** Finds the Job of a deleted pod by the Job's Events. A Job deletes its pods at its deadline. */
    private List<Controller> jobOf(String pod) throws InterruptedException {
        Events created = objects.events(
                namespace, "involvedObject.kind=Job", event -> event.message().endsWith(" pod: " + pod));
        return objects.controllers(
                namespace,
                created.all().stream()
                        .map(event -> new Workload("Job", event.name()))
                        .toList());
    }
}
