package io.kubepods.plugin.print;

import static io.kubepods.diagnosis.problems.HumanUnits.count;

import io.kubepods.agent.view.AdviceText;
import io.kubepods.agent.view.ExplainText;
import io.kubepods.agent.view.ProblemText;
import io.kubepods.agent.view.SpecText;
import io.kubepods.diagnosis.problems.Acceptance;
import io.kubepods.diagnosis.problems.Cause;
import io.kubepods.diagnosis.problems.Diagnosis;
import io.kubepods.diagnosis.problems.Problem;
import io.kubepods.diagnosis.problems.Trait;
import io.kubepods.diagnosis.problems.checks.NotReady;
import io.kubepods.diagnosis.problems.checks.termination.Failed;
import io.kubepods.diagnosis.problems.checks.termination.Terminated;
import io.kubepods.diagnosis.report.AlertReport;
import io.kubepods.diagnosis.report.PodReport;
import io.kubepods.plugin.answers.Explanation;
import io.kubepods.plugin.answers.Explanation.Replica;
import io.kubepods.plugin.check.PluginCatalogue;
import io.kubepods.plugin.check.PodDiagnosis;
import io.kubepods.plugin.check.Startup;
import io.kubepods.plugin.check.TemplateDifference;
import io.kubepods.plugin.check.workload.RolloutVerdict;
import io.kubepods.plugin.objects.Destination;
import io.kubepods.plugin.objects.Events;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Prints {@code explain} for a pod, a workload or a Service.
 *
 * @param container "" for all
 */
public record ExplanationText(
        Terminal terminal, Destination destination, boolean isWide, int columns, String container, Instant now) {
    private static final int MAX_PODS = 5;

    /** The text for a healthy pod after a problem. "No problem found" would read like the verdict on the workload. */
    private static final String ELSEWHERE = "Nothing found here. The problem is the one above.";

    public void print(Explanation explanation) {
        Explanation.Needed needed = explanation.needed();
        if (needed != null) {
            terminal.heading(
                    "The likely cause is the Service " + needed.service().path() + ", which it needs:");
            terminal.line("");
            printOwn(needed.explanation(), /* isCause= */ true);
            terminal.heading("What follows from it:");
            terminal.line("");
        }
        printOwn(explanation, /* isCause= */ false);
        if (explanation.problems().isEmpty()
                && explanation.pods().stream()
                        .allMatch(pod -> pod.diagnosis().first().isEmpty() && !pod.hasOpenAlert())) {
            terminal.line(OverviewText.NOT_COVERED);
        }
    }

    /** Prints the rollout, the workload's problems and the pods. Problems that follow from the pods come after them. */
    private void printOwn(Explanation explanation, boolean isCause) {
        ProblemText text = new ProblemText(columns, now, List.of());
        // Without agents, the last line says for all pods what is not checked.
        List<Replica> pods = explanation.pods().stream()
                .map(pod ->
                        explanation.coverage().lacksAllAgents() ? pod.withoutNotChecked(PodDiagnosis.NO_REPORT) : pod)
                .toList();
        RolloutVerdict.Summary rollout = explanation.rollout();
        if (rollout != null) {
            text.wrapped("", rollout.sentence()).forEach(terminal::heading);
            terminal.line("");
        }
        boolean followsFromPods = pods.stream().anyMatch(pod -> !pod.problems().isEmpty())
                && explanation.problems().stream().allMatch(each -> PluginCatalogue.has(each, Trait.FOLLOWS_PODS));
        if (!followsFromPods && (!explanation.problems().isEmpty() || (pods.isEmpty() && !isCause))) {
            terminal.problems(ofWorkload(text, explanation), explanation.problems());
        }
        boolean hasProblem = !explanation.problems().isEmpty()
                || pods.stream().anyMatch(pod -> !pod.problems().isEmpty());
        if (isWide || pods.stream().map(Replica::pod).distinct().count() <= 1) {
            boolean isAfterProblem = !followsFromPods && !explanation.problems().isEmpty();
            for (Replica pod : pods.stream()
                    .sorted(Comparator.comparing(Replica::isDeleted))
                    .toList()) {
                printPod(pod, isAfterProblem);
                isAfterProblem |= !pod.problems().isEmpty();
            }
        } else {
            printGroups(pods, hasProblem);
        }
        if (followsFromPods && !explanation.problems().isEmpty()) {
            terminal.problems(ofWorkload(text, explanation), explanation.problems());
        }
        printNotes(explanation, text);
    }

    private void printNotes(Explanation explanation, ProblemText text) {
        for (Problem note : explanation.notes()) {
            text.wrapped(
                            "Note: ",
                            String.join(" ", note.title() + ".", String.join(" ", note.evidence()))
                                    .strip())
                    .forEach(terminal::line);
        }
        if (!explanation.notChecked().isEmpty()) {
            text.wrapped("Not checked: ", String.join("; ", explanation.notChecked()) + ".")
                    .forEach(terminal::line);
        }
    }

    private static List<String> ofWorkload(ProblemText text, Explanation explanation) {
        if (!explanation.problems().isEmpty()) {
            return text.of(new Diagnosis(explanation.problems(), List.of(), List.of()));
        }
        return explanation.coverage().unanswered().isEmpty()
                ? List.of("No problem found, and no pods.", "")
                : List.of();
    }

    private void printPod(Replica pod, boolean isAfterProblem) {
        terminal.heading(
                "Pod " + pod.podPath() + (pod.node().isEmpty() ? "" : " on node " + pod.node()) + ": " + status(pod));
        terminal.line("");
        printVerdict(pod, isAfterProblem);
        PodReport report = pod.report();
        if (report != null && !report.hasEnded()) {
            List<String> lines = new ArrayList<>(isWide ? SpecText.of(report) : List.of());
            ExplainText.recommended(report, container, each -> block(pod, each)).stream()
                    .skip(isWide ? 0 : 1)
                    .forEach(lines::add);
            new ProblemText(columns, now, List.of()).reflowed(lines).forEach(terminal::line);
            if (!lines.isEmpty()) {
                terminal.line("");
            }
        }
    }

    /**
     * Returns the lines with the agent's recommended resources, unless the pod differs from its template. The agent
     * knows only the pod's values. Its advice could lower the template's, or change the ratio that an autoscaler keeps.
     */
    private List<String> block(Replica pod, PodReport.Recommended advice) {
        boolean differs = Stream.concat(pod.problems().stream(), pod.notes().stream())
                .anyMatch(each -> each.id().equals(TemplateDifference.DIFFERS_FROM_TEMPLATE.id())
                        && advice.container().equals(each.container()));
        if (!differs) {
            return AdviceText.block(advice);
        }
        return List.of(
                "  No values to copy, because the template has other ones than the pod.",
                "  Run: " + destination.plugin("advise", pod.pod(), "-n", pod.namespace()));
    }

    private void printVerdict(Replica pod, boolean isAfterProblem) {
        // The last lines say once why Events are missing.
        List<String> notChecked = pod.notChecked().stream()
                .filter(each -> !each.equals(Events.UNREAD))
                .toList();
        Diagnosis diagnosis = new Diagnosis(pod.problems(), pod.notes(), notChecked);
        PodReport report = pod.report();
        String noProblem = report != null && report.runsInSandbox() ? ProblemText.SANDBOX : ProblemText.NO_PROBLEM;
        terminal.problems(
                new ProblemText(columns, now, report == null ? List.of() : report.history())
                        .of(
                                isWide ? diagnosis : diagnosis.withoutStyle(),
                                alerts(pod),
                                isAfterProblem ? ELSEWHERE : noProblem),
                diagnosis.first());
    }

    /**
     * Returns the open alerts, and others if the pod still has their problem, which Events can overrule. With {@code
     * -c}, the alerts of other containers are dropped.
     */
    private List<AlertReport> alerts(Replica pod) {
        return pod.alerts().stream()
                .filter(each -> container.isEmpty() || each.container() == null || container.equals(each.container()))
                .filter(each -> each.isOpen()
                        || pod.problems().stream()
                                .anyMatch(problem ->
                                        Acceptance.isAccepted(String.valueOf(each.problem()), List.of(problem.id()))))
                .toList();
    }

    private static String status(Replica pod) {
        return pod.status() + (pod.restarts() == 0 ? "" : ", " + count(pod.restarts(), "restart"));
    }

    /** Groups pods with the same problems, the worst first, and prints one example of each group. */
    private void printGroups(List<Replica> pods, boolean hasProblem) {
        List<Replica> worstFirst = pods.stream()
                .sorted(Comparator.comparingInt(
                                (Replica pod) -> -pod.diagnosis().severity())
                        .thenComparing(pod -> pod.diagnosis().first().isEmpty())
                        .thenComparing(pod -> !pod.hasOpenAlert() || pod.isDeleted()))
                .toList();
        List<List<Replica>> groups = ClusterText.groups(worstFirst, ExplanationText::kindOfVerdict).stream()
                .flatMap(ExplanationText::byLoggedCause)
                .toList();
        for (List<Replica> same : groups) {
            Replica first = Collections.max(same, Comparator.comparingInt(ExplanationText::detailScore));
            List<String> states = same.stream().map(Replica::status).distinct().toList();
            terminal.heading(same.size() + " of " + count(pods.size(), "pod") + " (" + String.join(", ", states) + "): "
                    + ClusterText.names(same.stream().map(Replica::pod).toList(), MAX_PODS));
            if (!first.problems().isEmpty() && !first.node().isEmpty()) {
                terminal.line((same.size() > 1 ? "For example " + first.pod() + " on" : "On") + " node " + first.node()
                        + ": " + status(first));
            }
            terminal.line("");
            printVerdict(first, hasProblem);
        }
        Replica worst = worstFirst.getFirst();
        terminal.line("Details: " + destination.plugin("explain", worst.pod(), "-n", worst.namespace()));
    }

    /** Splits a group by the causes in its logs. If all read logs agree, the other pods probably agree too. */
    private static Stream<List<Replica>> byLoggedCause(List<Replica> pods) {
        long causes = pods.stream()
                .map(ExplanationText::loggedCauses)
                .filter(each -> !each.isEmpty())
                .distinct()
                .count();
        return causes <= 1 ? Stream.of(pods) : ClusterText.groups(pods, ExplanationText::loggedCauses).stream();
    }

    private static Set<Cause> loggedCauses(Replica pod) {
        return pod.problems().stream()
                .filter(each -> each.id().equals(Failed.ID) && !each.log().isEmpty())
                .map(Problem::cause)
                .filter(cause -> !cause.is(Cause.Kind.UNKNOWN))
                .collect(Collectors.toSet());
    }

    /** Rates a pod as an example. Only a few pods have their log, and only the newest revision's have its changes. */
    private static int detailScore(Replica pod) {
        boolean hasChanges =
                pod.problems().stream().anyMatch(each -> !each.changed().isEmpty());
        boolean hasLog =
                pod.diagnosis().first().stream().anyMatch(each -> !each.log().isEmpty());
        return (hasChanges ? 4 : 0) + (hasLog ? 2 : 0) + (pod.hasOpenAlert() ? 1 : 0);
    }

    /** True for "not ready" or "terminated" beside another termination. These come and go in a crash loop. */
    private static boolean isPhaseOfLoop(Problem problem, Replica pod) {
        return (problem.id().equals(NotReady.ID) || problem.id().equals(Terminated.ID))
                && pod.problems().stream()
                        .anyMatch(end -> end.time() != null
                                && !end.id().equals(Terminated.ID)
                                && Objects.equals(end.container(), problem.container()));
    }

    /** Returns the key that groups pods. A pod that was not checked must not be counted among the healthy ones. */
    private static Object kindOfVerdict(Replica pod) {
        if (pod.diagnosis().first().isEmpty()) {
            return Arrays.asList(
                    pod.status(),
                    pod.report() == null,
                    pod.hasOpenAlert(),
                    pod.notes().stream().anyMatch(Startup.STARTING::matches));
        }
        return pod.diagnosis().first().stream()
                .filter(each -> !isPhaseOfLoop(each, pod))
                .map(each -> Arrays.asList(each.id(), each.container(), each.isNote()))
                .collect(Collectors.toSet());
    }
}
