package io.kubepods.agent.plugin.cluster;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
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
 * @param podsWithoutData the status of each selected pod that its agent does not show, or that has no node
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
        List<ClusterPod> pods = isEveryPod
                ? pending(cluster, selection)
                : selection.pods(cluster).stream()
                        .filter(pod -> !pod.status().equals("Succeeded"))
                        .toList();
        Predicate<PodName> isSelected = selection.filter(pods);
        Ranking ranking = new Ranking(order, limit);
        pods.forEach(pod -> ranking.unseen.put(pod.podPath(), pod.status()));
        Agents.Question question = (node, agent) -> {
            NodeReport report = agent.report("/api/v1/node", NodeReport.class);
            if (report.containers().isEmpty()) { // older agents do not say that they are blind
                throw new IOException("the agent sees no container, not even its own");
            }
            ranking.add(node, report.containers().stream().filter(isSelected).toList());
            if (node.equals(selection.node())) {
                ranking.nodeMemory = report.memory();
            }
        };
        Agents.Coverage coverage =
                isEveryPod ? selection.askNodes(agents, question) : agents.ask(ClusterPod.nodes(pods), question);
        return new TopReport(
                Instant.now(),
                order == ContainerOrder.EVICTION ? coverage.with(EVICTION_ORDER) : coverage,
                ranking.total,
                ranking.inTrouble,
                ranking.nodeMemory,
                ranking.unseen,
                ranking.worst);
    }

    /** A list of all pods would take longer than asking the agents. */
    private static List<ClusterPod> pending(Cluster cluster, Selection selection)
            throws IOException, InterruptedException {
        try {
            return cluster.pods(
                    "",
                    "",
                    "status.phase=Pending" + (selection.node().isEmpty() ? "" : ",spec.nodeName=" + selection.node()));
        } catch (Cluster.ForbiddenException e) {
            return List.of(); // they have no containers to show
        }
    }

    /** Keeps only the worst rows. All rows of 500 nodes would take hundreds of MiB. */
    private static final class Ranking {
        final List<Row> worst = new ArrayList<>();
        final Map<String, String> unseen = new TreeMap<>();
        final Comparator<Row> order;
        final int limit;
        int total;
        int inTrouble;
        NodeReport.@Nullable Memory nodeMemory;

        Ranking(ContainerOrder order, int limit) {
            this.order = Comparator.comparing(Row::container, order.withNames());
            this.limit = limit;
        }

        synchronized void add(String node, List<ContainerReport> containers) {
            for (ContainerReport container : containers) {
                total++;
                inTrouble += container.trouble() > 0 ? 1 : 0;
                unseen.remove(container.podPath());
                Row row = new Row(node, container);
                if (worst.size() < limit || order.compare(row, worst.get(limit - 1)) < 0) {
                    worst.add(row);
                }
            }
            worst.sort(order);
            worst.subList(Math.min(limit, worst.size()), worst.size()).clear();
        }
    }
}
