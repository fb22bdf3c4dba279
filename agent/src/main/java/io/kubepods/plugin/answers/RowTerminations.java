package io.kubepods.plugin.answers;

import io.kubepods.diagnosis.Diagnosis;
import io.kubepods.diagnosis.Problem;
import io.kubepods.plugin.fetch.Snapshot;
import io.kubepods.report.ContainerReport;
import io.kubepods.report.TerminationReport;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Checks the terminations in the rows of {@code top} against Events, so that it agrees with {@code explain}. */
final class RowTerminations {
    private final Map<String, List<TerminationReport.Entry>> byPod;
    private final TerminationJoin join;
    private final Instant now;

    RowTerminations(Snapshot snapshot, TerminationJoin join) {
        byPod = snapshot.agents().terminations().stream()
                .map(Snapshot.OnNode::value)
                .collect(Collectors.groupingBy(TerminationReport.Entry::podPath));
        this.join = join;
        now = snapshot.time();
    }

    /** Returns the row with the verdicts that Events prove. */
    ContainerReport check(ContainerReport row) {
        List<TerminationReport.Entry> records = byPod.getOrDefault(row.podPath(), List.of());
        List<Problem> problems = row.problems().stream()
                .map(problem -> verdict(problem, records))
                .toList();
        return problems.equals(row.problems())
                ? row
                : StatusRows.with(row, Diagnosis.ordered(problems, List.of()), now);
    }

    /** The agent's severity stays, because it knows the age of the end. */
    private Problem verdict(Problem problem, List<TerminationReport.Entry> records) {
        return records.stream()
                .filter(end -> end.problems().stream().anyMatch(problem::isSameEnd))
                .findFirst()
                .map(join::problem)
                .map(each -> each.toBuilder()
                        .severity(each.isNote() ? 0 : problem.severity())
                        .count(problem.count())
                        .build())
                .orElse(problem);
    }
}
