package io.kubepods.plugin.answers;

import io.kubepods.diagnosis.problems.ObjectRef;
import io.kubepods.diagnosis.problems.Problem;
import io.kubepods.diagnosis.report.AlertReport;
import io.kubepods.plugin.check.log.ContainerLog;
import io.kubepods.plugin.fetch.Coverage;
import io.kubepods.plugin.fetch.Selection;
import io.kubepods.plugin.fetch.Snapshot;
import io.kubepods.plugin.judge.Judge;
import io.kubepods.plugin.judge.Verdicts;
import java.time.Instant;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The causes of trouble in a namespace, on a node or in the cluster, the worst first. The components are fields of the JSON.
 *
 * @param pods the number of pods that were checked
 * @param recovered the number of pods that have failed earlier, and have been ready for a while or were replaced
 * @param node null unless one node was selected
 * @param alerts the open alerts
 */
public record Overview(
        Instant time,
        Coverage coverage,
        int pods,
        int recovered,
        List<Entry> causes,
        List<String> notChecked,
        @Nullable NodeSummary node,
        List<OpenAlert> alerts) {
    public record OpenAlert(String node, AlertReport alert) {}

    /**
     * One cause, with all that suffers from it.
     *
     * @param subject what is at fault: a workload, a pod without one, a Service, a node or a quota
     * @param example the pod or other object of which {@code problem} is the verdict
     * @param isOutage true if a workload has no ready pod because of this cause, or a Service reaches none
     * @param pods the number of pods that suffer from the cause
     * @param affected the other workloads that suffer from the cause
     */
    public record Entry(
            ObjectRef subject,
            ObjectRef example,
            Problem problem,
            boolean isOutage,
            int pods,
            List<ObjectRef> affected) {
        public Entry with(Problem other) {
            return new Entry(subject, example, other, isOutage, pods, affected);
        }
    }

    public static Overview of(Snapshot snapshot, Selection selection, @Nullable NodeSummary node) {
        Verdicts verdicts = Judge.judge(snapshot);
        Symptoms symptoms = new Symptoms(snapshot, verdicts);
        Set<String> notChecked = new LinkedHashSet<>(snapshot.api().notChecked());
        snapshot.api().surroundings().logs().values().stream()
                .flatMap(List::stream)
                .map(ContainerLog::failure)
                .filter(failure -> !failure.isEmpty())
                .findFirst()
                .ifPresent(failure -> notChecked.add("some logs (" + failure + ")"));
        long pods = snapshot.api().surroundings().workloadOfPod().values().stream()
                .filter(each -> List.of("", each.namespace()).contains(selection.namespace()))
                .count();
        return new Overview(
                snapshot.time(),
                snapshot.coverage().withFailedChecks(verdicts.failed()),
                (int) pods,
                symptoms.recovered(),
                new CauseGroups(symptoms.all(), snapshot.api().surroundings().services()).entries(),
                List.copyOf(notChecked),
                node,
                snapshot.agents().rows().alerts().stream()
                        .map(each -> new OpenAlert(each.node(), each.value()))
                        .sorted(Comparator.comparing(OpenAlert::node).thenComparing(each -> each.alert.podPath()))
                        .toList());
    }

    public Overview map(UnaryOperator<Problem> change) {
        return with(causes.stream()
                .map(each -> each.with(change.apply(each.problem)))
                .toList());
    }

    public Overview with(List<Entry> entries) {
        return new Overview(time, coverage, pods, recovered, entries, notChecked, node, alerts);
    }
}
