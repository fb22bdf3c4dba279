package io.kubepods.lab.replay;

import io.kubepods.diagnosis.problems.ObjectRef;
import io.kubepods.diagnosis.problems.Problem;
import io.kubepods.diagnosis.problems.Trait;
import io.kubepods.diagnosis.report.ContainerReport;
import io.kubepods.diagnosis.tracking.OngoingProblem;
import io.kubepods.lab.exam.Expectation;
import io.kubepods.plugin.answers.Explanation;
import io.kubepods.plugin.answers.Explanation.Replica;
import io.kubepods.plugin.answers.Incidents;
import io.kubepods.plugin.answers.Overview;
import io.kubepods.plugin.answers.TopReport;
import io.kubepods.plugin.check.PluginCatalogue;
import io.kubepods.plugin.fetch.Selection;
import io.kubepods.plugin.fetch.Target;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Compares {@code top}, {@code incidents} and the namespace's entries with {@code explain}, for one namespace. Each may say less.
 * None may report a problem that explain does not know, or another cause or value for the same termination.
 */
final class Agreement {

    /** top and incidents take most of the replay's time. They are asked after each change of explain or the metric, and otherwise so often. */
    private static final Duration UNCHANGED = Duration.ofSeconds(30);

    private final String namespace;
    private final Commands commands;
    private final Predicate<String> isWatchBehind;
    private String summary = "";
    private List<Object> lastState = List.of();
    private Instant lastAskedAt = Instant.EPOCH;

    /** @param isWatchBehind takes a pod's path */
    Agreement(String namespace, Commands commands, Predicate<String> isWatchBehind) {
        this.namespace = namespace;
        this.commands = commands;
        this.isWatchBehind = isWatchBehind;
    }

    List<String> contradictions(Explanation explanation, List<OngoingProblem> series, Instant now)
            throws IOException, InterruptedException {
        List<Object> state = List.of(
                series,
                explanation.problems().size(),
                explanation.pods().stream().map(Agreement::ids).toList());
        if (state.equals(lastState) && now.isBefore(lastAskedAt.plus(UNCHANGED))) {
            return List.of();
        }
        lastState = state;
        lastAskedAt = now;
        TopReport top = commands.top(namespace);
        Incidents incidents = commands.incidents(namespace);
        summary = "top: "
                + distinct(Stream.concat(
                                top.containers().stream().flatMap(row -> row.container().problems().stream()),
                                ofWorkloads(top))
                        .map(Problem::id))
                + ", incidents: "
                + distinct(incidents.incidents().stream()
                        .map(each -> each.problems().getFirst().id()));
        List<String> found = new ArrayList<>();
        compareWorkloads(explanation, top, found);
        compareEntries(explanation, found);
        for (Replica pod : pods(explanation)) {
            compareTop(pod, top, found);
            compareIncidents(pod, incidents, found);
        }
        return List.copyOf(found);
    }

    /** An entry for the namespace is its pod's answer, shortened. */
    private void compareEntries(Explanation explanation, List<String> found) throws IOException, InterruptedException {
        for (Overview.Entry entry :
                commands.overview(new Selection(namespace, "", "")).causes()) {
            ObjectRef pod = entry.example();
            Problem problem = entry.problem();
            if (!pod.isPod()
                    || pods(explanation).stream()
                            .noneMatch(each -> each.podPath().equals(pod.path()))) {
                continue;
            }
            List<List<?>> answers =
                    commands.explain(new Target(pod.namespace(), "pod", pod.name())).printed().pods().stream()
                            .flatMap(Agreement::verdicts)
                            .<List<?>>map(Agreement::causeAndFix)
                            .toList();
            if (!Expectation.isProvisional(problem) && !answers.contains(causeAndFix(problem))) {
                found.add("the namespace's entry has " + causeAndFix(problem) + ", but its pod has " + answers);
            }
        }
    }

    private static List<?> causeAndFix(Problem problem) {
        return List.of(problem.id(), problem.cause(), problem.edits());
    }

    /** A new pod without a node may have the name of an earlier one. */
    static List<Replica> pods(Explanation explanation) {
        return explanation.pods().stream()
                .filter(pod -> !pod.node().isEmpty() || explanation.pods().size() == 1)
                .toList();
    }

    /** For the golden file, because a source that says nothing contradicts nothing. */
    String summary() {
        return summary;
    }

    static List<String> distinct(Stream<String> ids) {
        return ids.distinct().sorted().toList();
    }

    static Stream<Problem> verdicts(Replica pod) {
        return Stream.concat(pod.problems().stream(), pod.notes().stream());
    }

    static String ids(Replica pod) {
        return pod.problems().stream().map(Problem::id).toList().toString();
    }

    private static void compareTop(Replica pod, TopReport top, List<String> found) {
        List<ContainerReport> rows = top.containers().stream()
                .map(TopReport.Row::container)
                .filter(row -> row.podPath().equals(pod.podPath()))
                .toList();
        List<Problem> problems =
                rows.stream().flatMap(row -> row.problems().stream()).toList();
        for (Problem problem : problems) {
            compareFix("top", problem, pod, found);
            if (!Expectation.isProvisional(problem)
                    && pod.problems().stream().noneMatch(each -> each.id().equals(problem.id()))) {
                found.add("top has " + problem.id() + ", but explain has " + ids(pod));
            }
        }
        // top reads no Events of a running pod, so it cannot know that a kill has begun.
        boolean hasRowInTrouble = pod.problems().stream()
                .filter(each -> each.time() != null || !each.id().equals("probe_failed"))
                .anyMatch(each -> rows.stream()
                        .anyMatch(row ->
                                each.container() == null || row.container().equals(each.container())));
        if (hasRowInTrouble && problems.isEmpty()) {
            found.add("top has no problem, but explain has " + ids(pod));
        }
    }

    private void compareIncidents(Replica pod, Incidents incidents, List<String> found) {
        for (Incidents.Incident incident : incidents.incidents()) {
            Problem problem = incident.problems().getFirst();
            if (incident.podPath().equals(pod.podPath()) && !mayMissRaise(incident, pod)) {
                compareFix("incidents", problem, pod, found);
            }
            if (incident.podPath().equals(pod.podPath())
                    && verdicts(pod).noneMatch(each -> each.id().equals(problem.id()))) {
                found.add("incidents has " + problem.id() + ", but explain has " + ids(pod));
            }
        }
    }

    /** incidents fetches no pod for an OOM kill. So it learns of a raised limit only when the agent does, and explain drops the values first. */
    private boolean mayMissRaise(Incidents.Incident incident, Replica pod) {
        Problem kill = incident.problems().getFirst();
        return incident.oomCause() != null
                && isWatchBehind.test(pod.podPath())
                && pod.problems().stream()
                        .anyMatch(each -> each.isSameEnd(kill) && each.edits().isEmpty());
    }

    private static Stream<Problem> ofWorkloads(TopReport top) {
        return top.workloads().stream().flatMap(each -> each.problems().stream());
    }

    /** top leaves out a workload's problem only if it follows from a row. */
    private static void compareWorkloads(Explanation explanation, TopReport top, List<String> found) {
        for (Problem problem : explanation.problems()) {
            boolean followsRow = PluginCatalogue.has(problem, Trait.FOLLOWS_PODS)
                    && top.inTrouble() > top.workloads().size();
            if (!followsRow && ofWorkloads(top).noneMatch(problem::equals)) {
                found.add("top lacks the workload's " + problem.id());
            }
        }
        if (!top.workloads().isEmpty()
                && Observer.problems(explanation).stream().allMatch(Problem::isNote)) {
            found.add("top has a workload in trouble, but explain has no problem");
        }
    }

    /** A log can show another cause, and only explain has the sockets and the history by which a probe gets its values. */
    private static void compareFix(String command, Problem problem, Replica pod, List<String> found) {
        for (Problem explained : pod.problems()) {
            boolean isSame = explained.isSameEnd(problem)
                    && Objects.equals(explained.container(), problem.container())
                    && explained.cause().equals(problem.cause());
            boolean isOfProbe = explained.id().matches("not_ready|probe_failed") && explained.resource() == null;
            if (isSame && !isOfProbe && !explained.edits().equals(problem.edits())) {
                found.add(command + " fixes " + problem.id() + " with " + problem.edits() + ", but explain with "
                        + explained.edits());
            }
        }
    }
}
