package io.kubepods.plugin.fetch;

import static io.kubepods.agent.kubernetes.kube.KubernetesJson.text;

import io.kubepods.diagnosis.report.AlertReport;
import io.kubepods.diagnosis.report.ContainerReport;
import io.kubepods.diagnosis.report.NodeReport;
import io.kubepods.diagnosis.report.TerminationReport;
import io.kubepods.plugin.check.service.Service;
import io.kubepods.plugin.fetch.Snapshot.OnNode;
import io.kubepods.plugin.objects.ApiPod;
import io.kubepods.plugin.objects.Events;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.jspecify.annotations.Nullable;

/** Fetches all that has a problem in a namespace, on a node or in the cluster. Drops healthy pods while it lists. */
final class OverviewCollector {
    private static final int MAX_LOGS = 24;

    private final Collector sources;
    private final Selection selection;
    private final ObjectCollector objects;
    private final PodTriage triage = new PodTriage();
    private final Set<String> nodes = new TreeSet<>();
    private final Set<String> suspectPods = ConcurrentHashMap.newKeySet();
    private final Queue<OnNode<ContainerReport>> rows = new ConcurrentLinkedQueue<>();
    private final Queue<OnNode<TerminationReport.Entry>> terminations = new ConcurrentLinkedQueue<>();
    private final Queue<OnNode<AlertReport>> alerts = new ConcurrentLinkedQueue<>();
    private volatile NodeReport.@Nullable Memory nodeMemory;

    OverviewCollector(Collector sources, Selection selection) {
        this.sources = sources;
        this.selection = selection;
        objects = new ObjectCollector(sources.cluster());
    }

    /** Fetches the pods, then the reports of their agents, and then what may explain problems. Null reads no logs. */
    Snapshot collect(@Nullable LogSource logs) throws IOException, InterruptedException {
        Instant now = sources.clock().instant();
        sources.cluster()
                .list(
                        "pods",
                        selection.namespace(),
                        "",
                        selection.fields(),
                        json -> ApiPod.of(json, Events.UNREADABLE, now).ifPresent(this::add));
        selection.checkIfEmpty(List.copyOf(nodes), sources.cluster());
        if (isOneNode()) {
            nodes.add(selection.node());
            objects.addNodes(nodes);
        }
        Coverage coverage = objects.withNodes(sources.agents().ask(nodes, this::ask));
        if (!suspectPods.isEmpty()) {
            objects.addEventsByPath(selection.namespace(), suspectPods, _ -> false);
        }
        List<ApiPod> troubled = objects.troubled(now);
        objects.addSurroundings(troubled);
        new WorkloadCollector(objects, selection, now).collect();
        if (logs != null) {
            objects.addLogs(new LogCollector(logs, sources.clock()), troubled, "", MAX_LOGS);
        }
        if (!isOneNode()) { // a Service has pods on other nodes too
            List<Service> services = objects.services.list(selection.namespace());
            objects.services.select(services, sources.agents(), /* provesAll= */ false);
            objects.addNamedServices(selection.namespace().isEmpty() ? List.of() : troubled);
        }
        return new Snapshot(
                sources.clock().instant(),
                coverage,
                objects.result(""),
                new Snapshot.FromAgents(
                        List.of(),
                        List.copyOf(terminations),
                        List.of(),
                        new Snapshot.Rows(List.copyOf(rows), 0, 0, nodeMemory, List.copyOf(alerts))));
    }

    private boolean isOneNode() {
        return !selection.node().isEmpty();
    }

    /** Records the pod for Services. Unless it has succeeded, notes its node, and keeps it if it may have a problem. */
    private void add(ApiPod pod) {
        objects.services.add(pod);
        if (text(pod.status(), "phase").equals("Succeeded")) {
            return;
        }
        if (!pod.node().isEmpty()) {
            nodes.add(pod.node());
        }
        if (triage.mayHaveProblem(pod.json(), pod.now())) {
            Snapshot.ListedPod.of(pod.json()).ifPresent(objects::add);
            suspectPods.add(pod.ref().path());
        }
    }

    /** Adds an agent's alerts, and the rows and terminations of pods with a problem. For one node, adds all rows. */
    private void ask(String node, Agents.Connection agent) throws IOException, InterruptedException {
        NodeReport report = agent.report("/api/v1/node", NodeReport.class);
        nodeMemory = isOneNode() ? report.memory() : null;
        report.alerts().stream()
                .filter(selection.filter(List.of()))
                .forEach(alert -> alerts.add(new OnNode<>(node, alert)));
        List<ContainerReport> selected =
                report.containers().stream().filter(selection.filter(List.of())).toList();
        selected.stream().filter(row -> row.trouble() > 0).forEach(row -> suspectPods.add(row.podPath()));
        selected.stream()
                .filter(row -> isOneNode() || suspectPods.contains(row.podPath()))
                .forEach(row -> rows.add(new OnNode<>(node, row)));
        if (selected.stream().anyMatch(row -> suspectPods.contains(row.podPath()))) {
            agent.find("/api/v1/terminations", TerminationReport.class).stream()
                    .flatMap(all -> all.terminations().stream())
                    .filter(end -> suspectPods.contains(end.podPath()))
                    .forEach(end -> terminations.add(new OnNode<>(node, end)));
        }
    }
}
