package io.kubepods.plugin.answers;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.kubepods.plugin.fetch.Coverage;
import io.kubepods.plugin.fetch.Snapshot;
import io.kubepods.report.ContainerOrder;
import io.kubepods.report.ContainerReport;
import io.kubepods.report.NodeReport;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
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
        Coverage coverage,
        int total,
        int inTrouble,
        NodeReport.@Nullable Memory nodeMemory,
        Map<String, String> podsWithoutData,
        List<Row> containers) {
    private static final String EVICTION_ORDER =
            "This is the order of evictions if memory gets short. Running pods within their memory request go only after all others.";

    public record Row(String node, @JsonUnwrapped ContainerReport container) {}

    public static TopReport of(Snapshot snapshot, ContainerOrder order, int limit) {
        Snapshot.Rows fetched = snapshot.agents().rows();
        StatusRows statuses = new StatusRows(snapshot);
        List<Row> rows = new ArrayList<>();
        TerminationJoin join = new TerminationJoin(snapshot);
        RowTerminations terminations = new RowTerminations(snapshot, join);
        fetched.kept().forEach(each -> rows.add(new Row(each.node(), statuses.join(terminations.check(each.value())))));
        rows.addAll(statuses.rest());

        Map<String, String> withoutData = new TreeMap<>();
        snapshot.api().pods().stream()
                .map(Snapshot.ListedPod::pod)
                .filter(pod ->
                        !statuses.has(pod.podPath()) && !snapshot.coverage().lacksAgent(pod.node()))
                .forEach(pod -> withoutData.put(pod.podPath(), pod.status()));
        rows.forEach(row -> withoutData.remove(row.container.podPath()));

        statuses.failed.addAll(join.failed);
        Coverage coverage = snapshot.coverage().withFailedChecks(statuses.failed);
        return new TopReport(
                snapshot.time(),
                order == ContainerOrder.EVICTION ? coverage.with(EVICTION_ORDER) : coverage,
                rows.size() + fetched.omitted() + unmeasured(snapshot, rows),
                (int) rows.stream().filter(row -> row.container.trouble() > 0).count() + fetched.omittedInTrouble(),
                fetched.nodeMemory(),
                withoutData,
                rows.stream()
                        .sorted(Comparator.comparing(Row::container, order.withNames()))
                        .limit(limit)
                        .toList());
    }

    /** Counts the containers that have neither an agent nor a problem. */
    private static int unmeasured(Snapshot snapshot, List<Row> rows) {
        Set<String> shown = rows.stream().map(row -> row.container.path()).collect(Collectors.toSet());
        return (int) snapshot.api().pods().stream()
                .map(Snapshot.ListedPod::pod)
                .filter(pod -> snapshot.coverage().lacksAgent(pod.node())
                        && !pod.status().equals("Succeeded"))
                .flatMap(pod -> pod.spec().containers().stream().map(each -> pod.podPath() + "/" + each.name()))
                .filter(path -> !shown.contains(path))
                .count();
    }
}
