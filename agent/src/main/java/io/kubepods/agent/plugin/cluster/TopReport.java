package io.kubepods.agent.plugin.cluster;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.kubepods.agent.client.AgentAnswer;
import io.kubepods.agent.view.AgentVersion.Ability;
import io.kubepods.report.ContainerOrder;
import io.kubepods.report.ContainerReport;
import io.kubepods.report.NodeReport;
import io.kubepods.report.PodName;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The worst containers of many nodes.
 *
 * @param total the number of selected containers, of which {@code containers} has the worst
 * @param nodeMemory null unless one node was selected
 * @param podsWithoutData the status of each selected pod without a row, such as one that is starting
 */
public record TopReport(
        Instant time,
        Agents.Coverage coverage,
        int total,
        int inTrouble,
        NodeReport.@Nullable Memory nodeMemory,
        Map<String, String> podsWithoutData,
        List<Row> containers) {
    private static final String EVICTION_ORDER =
            "This is the order of evictions if memory gets short. Running pods within their memory request go only after all others.";

    public record Row(String node, @JsonUnwrapped ContainerReport container) {}

    public static TopReport ask(Cluster cluster, Agents agents, Selection selection, ContainerOrder order, int limit)
            throws IOException, InterruptedException {
        boolean isEveryPod =
                selection.namespace().isEmpty() && selection.labels().isEmpty();
        StatusRows statuses = new StatusRows();
        List<ClusterPod> pods = pods(cluster, selection, isEveryPod, statuses);
        Predicate<PodName> isSelected = selection.filter(pods);
        Ranking ranking = new Ranking(order, limit, statuses);
        pods.stream()
                .filter(pod -> !statuses.has(pod.podPath()))
                .forEach(pod -> ranking.unseen.put(pod.podPath(), pod.status()));
        ProbeSuspicions probes = new ProbeSuspicions();
        Agents.Question question = (node, agent) -> {
            AgentAnswer<NodeReport> answer = agent.ask("/api/v1/node", NodeReport.class);
            NodeReport report = answer.required();
            if (report.containers().isEmpty() && !answer.agent().has(Ability.GAPS)) {
                throw new IOException("the agent sees no container, not even its own");
            }
            List<ContainerReport> rows =
                    report.containers().stream().filter(isSelected).toList();
            ranking.add(node, rows);
            if (!selection.namespace().isEmpty()) {
                probes.add(node, agent, rows);
            }
            if (node.equals(selection.node())) {
                ranking.nodeMemory = report.memory();
            }
        };
        Agents.Coverage coverage =
                isEveryPod ? selection.askNodes(agents, question) : agents.ask(ClusterPod.nodes(pods), question);
        ranking.add(statuses.rest(Instant.now()));
        return new TopReport(
                Instant.now(),
                order == ContainerOrder.EVICTION ? coverage.with(EVICTION_ORDER) : coverage,
                ranking.total,
                ranking.inTrouble,
                ranking.nodeMemory,
                ranking.unseen,
                probes.check(cluster, ranking.worst));
    }

    /** A list of all pods would take longer than asking the agents, which know the running ones. */
    private static List<ClusterPod> pods(Cluster cluster, Selection selection, boolean onlyPending, StatusRows statuses)
            throws IOException, InterruptedException {
        List<String> fields = new ArrayList<>(onlyPending ? List.of("status.phase=Pending") : List.of());
        if (!selection.node().isEmpty()) {
            fields.add("spec.nodeName=" + selection.node());
        }
        List<ClusterPod> pods = new ArrayList<>();
        Instant now = Instant.now();
        try {
            cluster.list(
                    "pods",
                    selection.namespace(),
                    selection.labels(),
                    String.join(",", fields),
                    json -> ClusterPod.of(json)
                            .filter(pod -> !pod.status().equals("Succeeded"))
                            .ifPresent(pod -> {
                                pods.add(pod);
                                statuses.add(pod, json, now);
                            }));
        } catch (Cluster.ForbiddenException e) {
            if (!onlyPending) {
                throw e;
            }
        }
        if (!selection.namespace().isEmpty()) {
            statuses.addEvents(new Surroundings(cluster, selection.namespace()), now);
        }
        return pods;
    }

    /** Keeps only the worst rows. All rows of 500 nodes would take hundreds of MiB. */
    private static final class Ranking {
        final List<Row> worst = new ArrayList<>();
        final Map<String, String> unseen = new TreeMap<>();
        final Comparator<Row> order;
        final int limit;
        final StatusRows statuses;
        int total;
        int inTrouble;
        NodeReport.@Nullable Memory nodeMemory;

        Ranking(ContainerOrder order, int limit, StatusRows statuses) {
            this.statuses = statuses;
            this.order = Comparator.comparing(Row::container, order.withNames());
            this.limit = limit;
        }

        synchronized void add(String node, List<ContainerReport> containers) {
            Instant now = Instant.now();
            add(containers.stream()
                    .map(each -> new Row(node, statuses.join(each, now)))
                    .toList());
        }

        synchronized void add(List<Row> rows) {
            for (Row row : rows) {
                ContainerReport container = row.container();
                total++;
                inTrouble += container.trouble() > 0 ? 1 : 0;
                unseen.remove(container.podPath());
                if (worst.size() < limit || order.compare(row, worst.get(limit - 1)) < 0) {
                    worst.add(row);
                }
            }
            worst.sort(order);
            worst.subList(Math.min(limit, worst.size()), worst.size()).clear();
        }
    }
}
