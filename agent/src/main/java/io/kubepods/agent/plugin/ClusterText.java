package io.kubepods.agent.plugin;

import io.kubepods.agent.plugin.cluster.Agents.Coverage;
import io.kubepods.agent.plugin.cluster.Explanation;
import io.kubepods.agent.plugin.cluster.Explanation.Replica;
import io.kubepods.agent.plugin.cluster.Incidents;
import io.kubepods.agent.plugin.cluster.Incidents.Incident;
import io.kubepods.agent.plugin.cluster.TopReport;
import io.kubepods.agent.view.ExplainText;
import io.kubepods.agent.view.ReportedProblems;
import io.kubepods.agent.view.SpecText;
import io.kubepods.agent.view.TopText;
import io.kubepods.diagnosis.HumanUnits;
import io.kubepods.diagnosis.ProblemLine;
import io.kubepods.report.PodReport;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The text of {@code top}, {@code incidents} and {@code explain}. */
record ClusterText(Terminal terminal, boolean isWide) {
    private static final int MAX_NODES = 20;
    private static final int MAX_PODS = 5;

    /** The lines that name the nodes without an answer. */
    List<String> gaps(Coverage coverage) {
        List<String> lines = new ArrayList<>();
        if (!coverage.unanswered().isEmpty()) {
            lines.add("INCOMPLETE: no full answer from " + coverage.unanswered().size() + " of "
                    + count(coverage.nodes(), "node") + ".");
            groups(coverage.unanswered().entrySet(), Map.Entry::getValue)
                    .forEach(same -> lines.add(
                            "  " + names(same.stream().map(Map.Entry::getKey).toList(), MAX_NODES) + ": "
                                    + same.get(0).getValue()));
        }
        return lines;
    }

    /** Comes last, where the eye is after a long answer. */
    void coverage(Coverage coverage) {
        coverage.notes().forEach(terminal::line);
        gaps(coverage).forEach(terminal::warning);
    }

    void top(TopReport top, String scope, Terminal.Size size) {
        Coverage coverage = top.coverage();
        if (!top.podsWithoutData().isEmpty()) {
            List<String> pods = top.podsWithoutData().entrySet().stream()
                    .map(pod -> pod.getKey() + " (" + pod.getValue() + ")")
                    .toList();
            coverage = coverage.with("No data about " + count(pods.size(), "pod") + ": " + names(pods, MAX_PODS) + ".");
        }
        if (top.total() > 0) {
            int below = 1
                    + Stream.concat(coverage.notes().stream(), gaps(coverage).stream())
                            .mapToInt(line -> 1 + line.length() / size.columns())
                            .sum();
            String summary = count(top.total(), "container") + scope + on(coverage) + ", "
                    + (coverage.unanswered().isEmpty() ? "" : "at least ") + top.inTrouble() + " in trouble · "
                    + (top.nodeMemory() == null ? "" : TopText.memory(top.nodeMemory()) + " · ")
                    + top.time().truncatedTo(ChronoUnit.SECONDS);
            TopText.of(
                            summary,
                            top.containers().stream()
                                    .map(TopReport.Row::container)
                                    .toList(),
                            top.total(),
                            isWide
                                    ? top.containers().stream()
                                            .map(TopReport.Row::node)
                                            .toList()
                                    : List.of(),
                            size.columns(),
                            Math.max(MAX_PODS, size.rows() - below))
                    .lines()
                    .forEach(terminal::line);
        } else if (coverage.unanswered().isEmpty()) {
            terminal.line("No running containers" + scope + ".");
        }
        coverage(coverage);
    }

    void incidents(Incidents report, String scope) {
        Coverage coverage = report.coverage();
        if (coverage.answered() > 0 || coverage.nodes() == 0) {
            terminal.line(count(report.incidents().size(), "incident") + scope + on(coverage) + " since "
                    + report.since() + ".");
        }
        List<List<Incident>> groups = groups(
                report.incidents(),
                each -> isWide ? each : List.of(each.podPath(), each.containers(), cause(each), each.node()));
        List<List<String>> rows =
                new ArrayList<>(List.of(List.of("LAST SEEN", "CAUSE", "COUNT", "POD", "CONTAINER", "NODE")));
        for (List<Incident> same : groups) {
            Incident last = same.get(0);
            String time = isWide
                    ? last.time().truncatedTo(ChronoUnit.SECONDS).toString()
                    : HumanUnits.duration(Duration.between(last.time(), Instant.now())) + " ago";
            rows.add(List.of(
                    time,
                    cause(last),
                    Integer.toString(same.size()),
                    last.podPath(),
                    String.join(",", last.containers()),
                    last.node()));
        }
        List<String> table = Terminal.table(rows);
        for (int i = 0; i < groups.size(); i++) {
            if (i == 0) {
                terminal.line(table.get(0));
            }
            terminal.heading(table.get(i + 1));
            terminal.line("  " + groups.get(i).get(0).sentence());
        }
        coverage(coverage);
    }

    private static String cause(Incident incident) {
        return incident.cause().label()
                + (incident.oomCause() == null ? "" : ":" + incident.oomCause().label());
    }

    void explanation(Explanation explanation) {
        List<Replica> pods = explanation.pods();
        if (isWide || pods.stream().map(Replica::pod).distinct().count() <= 1) {
            for (Replica pod : pods.stream()
                    .sorted(Comparator.comparing(each -> !each.isDeleted()))
                    .toList()) {
                terminal.heading("Pod " + pod.podPath() + (pod.node().isEmpty() ? "" : " on node " + pod.node()) + ": "
                        + pod.status());
                verdict(pod).forEach(terminal::line);
                if (pod.report() != null && !pod.report().hasEnded()) {
                    if (isWide) {
                        SpecText.of(pod.report()).forEach(terminal::line);
                    }
                    ExplainText.recommended(pod.report()).forEach(terminal::line);
                }
                terminal.line("");
            }
        } else {
            replicas(pods);
        }
        coverage(explanation.coverage());
    }

    private void replicas(List<Replica> pods) {
        List<List<Replica>> groups = groups(pods, ClusterText::kindOfVerdict);
        groups.sort(Comparator.comparing(
                        (List<Replica> same) -> problems(same.get(0)).isEmpty())
                .thenComparing(same -> -same.size()));
        for (List<Replica> same : groups) {
            Replica first = same.get(0);
            List<String> states = same.stream().map(Replica::status).distinct().toList();
            terminal.heading(same.size() + " of " + count(pods.size(), "pod") + " (" + String.join(", ", states) + "): "
                    + names(same.stream().map(Replica::pod).toList(), MAX_PODS));
            if (!problems(first).isEmpty() && !first.node().isEmpty()) {
                terminal.line("  " + (same.size() > 1 ? "For example " + first.pod() + " on" : "On") + " node "
                        + first.node() + ":");
            }
            verdict(first).forEach(line -> terminal.line("  " + line));
            terminal.line("");
        }
        Replica worst = groups.get(0).get(0);
        terminal.line("Details: kubectl kubepods explain " + worst.pod() + " -n " + worst.namespace());
    }

    private List<String> verdict(Replica pod) {
        // A crash loop has the same end several times. Lines about ends begin with the time.
        List<String> problems =
                groups(problems(pod), line -> isWide || !line.matches("\\d.*") ? line : withoutNumbers(line)).stream()
                        .map(same -> same.get(0))
                        .toList();
        return problems.isEmpty()
                ? List.of("No limit holds it back, and the agent knows of no abnormal end.")
                : problems;
    }

    private static List<String> problems(Replica pod) {
        List<String> lines = new ArrayList<>(
                pod.report() == null
                        ? List.of()
                        : ReportedProblems.of(pod.report()).problems().stream()
                                .map(each -> ProblemLine.of(pod.podPath(), each))
                                .toList());
        pod.ooms().stream()
                .limit(MAX_PODS)
                .forEach(oom -> lines.add(oom.time().truncatedTo(ChronoUnit.SECONDS) + " " + oom.sentence()));
        if (pod.report() == null && lines.isEmpty()) {
            lines.add(pod.node().isEmpty() ? "It is not scheduled." : "Unknown: no report from the agent of its node.");
        }
        if (!pod.message().isEmpty()
                && (pod.report() == null || pod.report().terminations().isEmpty())) {
            lines.add("Kubernetes says: " + pod.message());
        }
        return lines;
    }

    /** Equal for replicas that differ only in numbers. The last end decides, because a crash loop passes through many states. */
    private static Object kindOfVerdict(Replica pod) {
        PodReport report = pod.report();
        if (report == null) {
            return List.of(pod.status(), pod.ooms().isEmpty());
        }
        List<Object> kind = new ArrayList<>();
        report.terminations().stream().limit(1).forEach(end -> {
            kind.addAll(Arrays.asList(end.cause(), end.oomCause(), end.suspicion()));
            end.containers()
                    .forEach(each -> kind.addAll(Arrays.asList(
                            each.container(),
                            end.oomCause() != null || each.exit() == null
                                    ? null
                                    : each.exit().code())));
        });
        return !kind.isEmpty()
                ? kind
                : problems(pod).stream()
                        .map(line -> withoutNumbers(line.replace(pod.pod(), "").replaceFirst("\\. .*", "")))
                        .collect(Collectors.toSet());
    }

    private static String withoutNumbers(String line) {
        return line.replaceAll("(^| )(once|\\d\\S*( times)?)", "");
    }

    private static <T> List<List<T>> groups(Collection<T> all, Function<T, Object> key) {
        return new ArrayList<>(all.stream()
                .collect(Collectors.groupingBy(key, LinkedHashMap::new, Collectors.toList()))
                .values());
    }

    private static String on(Coverage coverage) {
        return " on " + (coverage.unanswered().isEmpty() ? "" : "only " + coverage.answered() + " of ")
                + count(coverage.nodes(), "node");
    }

    private String names(List<String> names, int most) {
        return isWide || names.size() <= most
                ? String.join(", ", names)
                : String.join(", ", names.subList(0, most)) + " and " + (names.size() - most) + " more (-o wide)";
    }

    static String count(long number, String noun) {
        return number + " " + noun + (number == 1 ? "" : "s");
    }
}
