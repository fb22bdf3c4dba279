package io.kubepods.agent.plugin.cluster;

import io.kubepods.agent.plugin.cluster.Incidents.Incident;
import io.kubepods.diagnosis.Diagnosis;
import io.kubepods.diagnosis.Problem;
import io.kubepods.diagnosis.checks.ends.ProbeFailed;
import io.kubepods.report.ContainerReport;
import io.kubepods.report.TerminationReport;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Checks the probes that agents suspect in the rows of {@code top} against Events, so that it agrees with {@code explain}. */
final class ProbeSuspicions {
    private final Map<Incident, TerminationReport.Entry> ends = new ConcurrentHashMap<>();

    /** Asks the agent for its records if one of its rows has such a suspicion. */
    void add(String node, Agents.Connection agent, List<ContainerReport> rows)
            throws IOException, InterruptedException {
        Set<String> instances = rows.stream()
                .flatMap(row -> row.problems().stream())
                .filter(problem -> problem.id().equals(ProbeFailed.ID))
                .flatMap(problem -> Stream.ofNullable(problem.containerId()))
                .collect(Collectors.toSet());
        if (!instances.isEmpty()) {
            agent.report("/api/v1/terminations", TerminationReport.class).terminations().stream()
                    .filter(end -> end.containers().stream().anyMatch(each -> instances.contains(each.containerId())))
                    .forEach(end -> ends.put(Incident.of(node, end), end));
        }
    }

    /** Returns the rows with the verdicts that Events prove. */
    List<TopReport.Row> check(Cluster cluster, List<TopReport.Row> rows) throws InterruptedException {
        List<Incident> incidents = new ArrayList<>(ends.keySet());
        new IncidentEvidence(incidents, ends).join(cluster);
        List<Problem> verdicts =
                incidents.stream().flatMap(each -> each.problems().stream()).toList();
        return rows.stream().map(row -> with(row, verdicts)).toList();
    }

    private static TopReport.Row with(TopReport.Row row, List<Problem> verdicts) {
        List<Problem> problems = row.container().problems().stream()
                .map(problem -> verdict(problem, verdicts))
                .toList();
        return problems.equals(row.container().problems())
                ? row
                : new TopReport.Row(
                        row.node(),
                        StatusRows.with(row.container(), Diagnosis.ordered(problems, List.of()), Instant.now()));
    }

    /** The agent's severity stays, because it knows the age of the end. */
    private static Problem verdict(Problem problem, List<Problem> verdicts) {
        String instance = problem.id().equals(ProbeFailed.ID) ? problem.containerId() : null;
        return verdicts.stream()
                .filter(each -> instance != null && instance.equals(each.containerId()))
                .findFirst()
                .map(each -> each.toBuilder()
                        .severity(problem.severity())
                        .count(problem.count())
                        .build())
                .orElse(problem);
    }
}
