package io.kubepods.lab.replay;

import static io.kubepods.report.ContainerOrder.TROUBLE;

import io.kubepods.agent.kubernetes.pods.PodEvents.PodEvent;
import io.kubepods.diagnosis.Catalogue;
import io.kubepods.diagnosis.Problem;
import io.kubepods.diagnosis.Trait;
import io.kubepods.lab.exam.Expectation;
import io.kubepods.lab.exam.Trouble;
import io.kubepods.plugin.answers.Explanation;
import io.kubepods.plugin.answers.Explanation.Replica;
import io.kubepods.plugin.answers.Incidents;
import io.kubepods.plugin.answers.TopReport;
import io.kubepods.plugin.fetch.Selection;
import io.kubepods.report.ContainerReport;
import io.kubepods.report.OngoingProblem;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * Compares {@code top}, {@code incidents}, the problem metric and the agent's Events with {@code explain}, for one namespace. Each may say less.
 * None may report a problem that explain does not know, or another cause for the same termination.
 */
final class Agreement {
    /** The metric keeps a problem for two minutes, and finds its end up to a minute later. */
    private static final Duration HELD = Duration.ofMinutes(3);

    /** top and incidents take most of the replay's time. They are asked after each change of explain or the metric, and otherwise so often. */
    private static final Duration UNCHANGED = Duration.ofSeconds(30);

    private static final int ALL_ROWS = Integer.MAX_VALUE;

    /** The plugin has Events and messages, so it can name the cause of what the agent sees. */
    private static final Map<String, List<String>> MORE_EXACT = Map.of(
            "not_running", List.of("not_started"),
            "error", List.of("probe_failed", "hook_failed"),
            "stopped", List.of("deadline_exceeded", "hook_failed"));

    private static final Map<String, String> PROBLEM_OF_EVENT = Map.of(
            "OOMKill", "oom_killed|node_oom_killed",
            "OOMHandlerKill", "oom_handler_killed",
            "CgroupDriversDiffer", "stopped_for_cgroup_drivers",
            "KilledAfterGracePeriod", "grace_period_exceeded",
            "EvictionCause", "evicted",
            "ExitCause", "probe_failed|error|killed|exited",
            "MemoryGrows", "memory_grows");

    private final Expectation expected;
    private final Selection selection;
    private final Variant variant;
    /** When explain has last reported each problem of each pod. */
    private final Map<List<String>, Instant> explained = new HashMap<>();

    private int checkedEvents;
    private String summary = "";
    private List<Object> lastState = List.of();
    private Instant lastAskedAt = Instant.EPOCH;

    Agreement(Trouble trouble, Variant variant) {
        expected = trouble.expected();
        selection = new Selection(trouble.name(), "", "");
        this.variant = variant;
    }

    List<String> contradictions(Explanation explanation, Instant now) throws IOException, InterruptedException {
        List<String> found = new ArrayList<>();
        List<OngoingProblem> series = variant.problems().stream()
                .filter(each -> each.namespace().equals(selection.namespace()))
                .toList();
        // A new pod without a node may have the name of an earlier one.
        List<Replica> pods = explanation.pods().stream()
                .filter(pod -> !pod.node().isEmpty() || explanation.pods().size() == 1)
                .toList();
        for (Replica pod : pods) {
            possibleInAgent(pod).forEach(each -> explained.put(List.of(pod.pod(), each.id()), now));
            compareMetric(pod, series, now, found);
            compareEvents(pod, found);
        }
        checkedEvents = variant.agent.events.size();

        List<Object> state =
                List.of(series, explanation.pods().stream().map(Agreement::ids).toList());
        if (!state.equals(lastState) || !now.isBefore(lastAskedAt.plus(UNCHANGED))) {
            lastState = state;
            lastAskedAt = now;
            TopReport top = TopReport.of(variant.collector.collect(selection, TROUBLE, ALL_ROWS), TROUBLE, ALL_ROWS);
            Incidents incidents = Incidents.of(variant.collector.collect(selection, Instant.EPOCH), Instant.EPOCH);
            summary = "top: "
                    + distinct(top.containers().stream()
                            .flatMap(row -> row.container().problems().stream())
                            .map(Problem::id))
                    + ", incidents: "
                    + distinct(incidents.incidents().stream()
                            .map(each -> each.problems().get(0).id()))
                    + ", metric: " + distinct(series.stream().map(OngoingProblem::id)) + "\n";
            for (Replica pod : pods) {
                compareTop(pod, top, found);
                compareIncidents(pod, incidents, found);
            }
        }
        return found;
    }

    /** For the golden file, because a source that says nothing contradicts nothing. */
    String summary() {
        return summary;
    }

    private static List<String> distinct(Stream<String> ids) {
        return ids.distinct().sorted().toList();
    }

    private static Stream<Problem> verdicts(Replica pod) {
        return Stream.concat(pod.problems().stream(), pod.notes().stream());
    }

    /** Only the plugin knows that the trouble of an ended pod is over, because its Job has succeeded or its template has changed. */
    private static Stream<Problem> possibleInAgent(Replica pod) {
        return pod.status().equals("Running") ? pod.problems().stream() : verdicts(pod);
    }

    private static String ids(Replica pod) {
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
            if (!Expectation.isProvisional(problem)
                    && possibleInAgent(pod).noneMatch(each -> each.id().equals(problem.id()))) {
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

    private static void compareIncidents(Replica pod, Incidents incidents, List<String> found) {
        for (Incidents.Incident incident : incidents.incidents()) {
            Problem problem = incident.problems().get(0);
            if (incident.podPath().equals(pod.podPath())
                    && verdicts(pod).noneMatch(each -> each.id().equals(problem.id()))) {
                found.add("incidents has " + problem.id() + ", but explain has " + ids(pod));
            }
        }
    }

    private void compareMetric(Replica pod, List<OngoingProblem> series, Instant now, List<String> found) {
        for (OngoingProblem each : series) {
            boolean isExplained = Stream.concat(
                            Stream.of(each.id()), MORE_EXACT.getOrDefault(each.id(), List.of()).stream())
                    .anyMatch(id -> explained
                            .getOrDefault(List.of(pod.pod(), id), Instant.MIN)
                            .plus(HELD)
                            .isAfter(now));
            if (each.pod().equals(pod.pod()) && !each.isSuspected() && !isExplained && !isOfLateStatus(each)) {
                found.add("the metric has " + each.id() + ", but explain has " + ids(pod));
            }
        }
    }

    /** With a delayed watch, a true problem of the status lasts longer for the agent, and may reach its threshold only there. */
    private boolean isOfLateStatus(OngoingProblem problem) {
        return !variant.isPlain()
                && Catalogue.has(problem.id(), Trait.OF_STATUS)
                && expected.also().contains(problem.id());
    }

    private void compareEvents(Replica pod, List<String> found) {
        List<PodEvent> events = variant.agent.events;
        for (PodEvent event : events.subList(checkedEvents, events.size())) {
            String ids = Objects.requireNonNull(PROBLEM_OF_EVENT.get(event.reason()), event.reason());
            if (event.namespace().equals(pod.namespace())
                    && event.pod().equals(pod.pod())
                    && verdicts(pod).noneMatch(each -> each.id().matches(ids))) {
                found.add("an Event has " + event.reason() + ", but explain has " + ids(pod));
            }
        }
    }
}
