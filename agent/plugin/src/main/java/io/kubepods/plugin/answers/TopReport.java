package io.kubepods.plugin.answers;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.kubepods.diagnosis.problems.ObjectRef;
import io.kubepods.diagnosis.problems.Problem;
import io.kubepods.diagnosis.problems.Trait;
import io.kubepods.diagnosis.report.ContainerOrder;
import io.kubepods.diagnosis.report.ContainerReport;
import io.kubepods.diagnosis.report.NodeReport;
import io.kubepods.plugin.check.PluginCatalogue;
import io.kubepods.plugin.fetch.Coverage;
import io.kubepods.plugin.fetch.Snapshot;
import io.kubepods.plugin.fetch.Target;
import io.kubepods.plugin.judge.Judge;
import io.kubepods.plugin.judge.Verdict;
import io.kubepods.plugin.judge.Verdicts;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The worst containers of many nodes.
 *
 * @param total the number of selected containers, of which {@code containers} has the worst
 * @param inTrouble the number of containers and workloads with a problem
 * @param workloads the workloads with a problem that no row shows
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
        List<Row> containers,
        List<TroubledWorkload> workloads) {
    private static final String EVICTION_ORDER =
            "This is the order of evictions if memory gets short. Running pods within their memory request go only after all others.";

    public record Row(String node, @JsonUnwrapped ContainerReport container) {
        private Row map(UnaryOperator<Problem> change) {
            List<Problem> changed = container.problems().stream().map(change).toList();
            return new Row(
                    node,
                    container.toBuilder()
                            .verdict(container.trouble(), container.reasons(), changed)
                            .build());
        }
    }

    public record TroubledWorkload(String kind, String namespace, String name, List<Problem> problems) {
        private TroubledWorkload map(UnaryOperator<Problem> change) {
            return new TroubledWorkload(
                    kind, namespace, name, problems.stream().map(change).toList());
        }
    }

    public static TopReport of(Snapshot snapshot, ContainerOrder order, int limit) {
        Snapshot.Rows fetched = snapshot.agents().rows();
        Verdicts verdicts = Judge.judge(snapshot);
        List<Row> rows = verdicts.pods().stream()
                .flatMap(each -> new TopRows(each, snapshot.time()).rows())
                .toList();
        List<TroubledWorkload> workloads = verdicts.workloads().stream()
                .flatMap(each -> troubled(each, rows).stream())
                .toList();

        Map<String, String> withoutData = new TreeMap<>();
        snapshot.api().pods().stream()
                .map(Snapshot.ListedPod::pod)
                .filter(pod -> !snapshot.coverage().lacksAgent(pod.node()))
                .forEach(pod -> withoutData.put(pod.podPath(), pod.status()));
        rows.forEach(row -> withoutData.remove(row.container.podPath()));

        Coverage coverage = snapshot.coverage().withFailedChecks(verdicts.failed());
        return new TopReport(
                snapshot.time(),
                order == ContainerOrder.EVICTION ? coverage.with(EVICTION_ORDER) : coverage,
                rows.size() + fetched.omitted() + countUnmeasured(snapshot, rows),
                (int) rows.stream().filter(row -> row.container.trouble() > 0).count()
                        + fetched.omittedInTrouble()
                        + workloads.size(),
                fetched.nodeMemory(),
                withoutData,
                rows.stream()
                        .sorted(Comparator.comparing(Row::container, order.withNames()))
                        .limit(limit)
                        .toList(),
                workloads);
    }

    public TopReport map(UnaryOperator<Problem> change) {
        return new TopReport(
                time,
                coverage,
                total,
                inTrouble,
                nodeMemory,
                podsWithoutData,
                containers.stream().map(each -> each.map(change)).toList(),
                workloads.stream().map(each -> each.map(change)).toList());
    }

    /** Counts the containers that have neither an agent nor a problem. */
    private static int countUnmeasured(Snapshot snapshot, List<Row> rows) {
        Set<String> shown = rows.stream().map(row -> row.container.path()).collect(Collectors.toSet());
        return (int) snapshot.api().pods().stream()
                .map(Snapshot.ListedPod::pod)
                .filter(pod -> snapshot.coverage().lacksAgent(pod.node())
                        && !pod.status().equals("Succeeded"))
                .flatMap(pod -> pod.spec().containers().stream().map(each -> pod.podPath() + "/" + each.name()))
                .filter(path -> !shown.contains(path))
                .count();
    }

    /** Returns the workload with its problems, if it has any. Leaves out those that follow from a pod's row. */
    private static Optional<TroubledWorkload> troubled(Verdict verdict, List<Row> rows) {
        ObjectRef workload = verdict.subject();
        Target target = new Target(workload.namespace(), workload.kind().toLowerCase(Locale.ROOT), workload.name());
        boolean hasRow = rows.stream()
                .map(Row::container)
                .anyMatch(row -> row.trouble() > 0
                        && row.namespace().equals(workload.namespace())
                        && target.mayHaveOwned(row.pod()));
        List<Problem> problems = verdict.diagnosis().problems().stream()
                .filter(each -> !hasRow || !PluginCatalogue.has(each, Trait.FOLLOWS_PODS))
                .toList();
        return problems.isEmpty()
                ? Optional.empty()
                : Optional.of(new TroubledWorkload(workload.kind(), workload.namespace(), workload.name(), problems));
    }
}
