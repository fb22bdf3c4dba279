package io.kubepods.plugin.answers;

import static io.kubepods.agent.kubernetes.kube.KubernetesJson.elements;
import static io.kubepods.agent.kubernetes.kube.KubernetesJson.text;

import io.kubepods.diagnosis.Diagnosis;
import io.kubepods.diagnosis.Problem;
import io.kubepods.diagnosis.ProblemLine;
import io.kubepods.diagnosis.Trait;
import io.kubepods.diagnosis.checks.NotReady;
import io.kubepods.model.kubelet.ContainerSpec;
import io.kubepods.plugin.check.PodDiagnosis;
import io.kubepods.plugin.check.Related;
import io.kubepods.plugin.check.WithoutAgent;
import io.kubepods.plugin.fetch.ClusterPod;
import io.kubepods.plugin.fetch.Coverage;
import io.kubepods.plugin.fetch.Snapshot;
import io.kubepods.plugin.objects.Events;
import io.kubepods.report.ContainerReport;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** The problems that {@code top} takes from the pods' status. A pod may have no node yet, and an older agent does not report them. */
final class StatusRows {
    private record Troubled(ClusterPod pod, String qosClass, Set<String> running, List<Problem> problems) {}

    private final Map<String, Troubled> byPod = new LinkedHashMap<>();
    /** The pods for which a check has failed. */
    final Set<String> failed = new TreeSet<>();

    private final Set<String> listed = new HashSet<>();
    /** The paths of containers. */
    private final Set<String> idle;

    private final Set<String> shown = new HashSet<>();

    private final Instant now;
    private final Coverage coverage;

    StatusRows(Snapshot snapshot) {
        now = snapshot.time();
        coverage = snapshot.coverage();
        idle = snapshot.agents().rows().kept().stream()
                .map(Snapshot.OnNode::value)
                .filter(row -> PodDiagnosis.isIdle(row.cpu().cores()))
                .map(ContainerReport::path)
                .collect(Collectors.toSet());
        snapshot.api()
                .pods()
                .forEach(each -> add(
                        each.pod(),
                        each.json(),
                        snapshot.api().eventsOf(each.pod().podPath()),
                        snapshot.api()
                                .surroundings()
                                .of(each.pod().pod(), each.pod().node())));
    }

    private void add(ClusterPod pod, JsonNode json, Events events, Related related) {
        listed.add(pod.podPath());
        Diagnosis diagnosis =
                PodDiagnosis.ofStatus(json, events, related, name -> idle.contains(pod.podPath() + "/" + name), now);
        if (diagnosis.hasFailure()) {
            failed.add(pod.podPath());
        }
        // An agent knows more about ends, but needs some seconds to record one.
        boolean lacksAgent = coverage.lacksAgent(pod.node());
        List<Problem> problems = diagnosis.problems().stream()
                .filter(each -> lacksAgent
                        || each.time() == null
                        || each.time().plus(PodDiagnosis.UNRECORDED).isAfter(now))
                .map(each -> lacksAgent ? withRestarts(WithoutAgent.reworded(each), json) : each)
                .toList();
        if (!problems.isEmpty()) {
            Set<String> running = elements(json.path("status"), "initContainerStatuses", "containerStatuses").stream()
                    .filter(each -> lacksAgent && each.path("state").has("running"))
                    .map(each -> text(each, "name"))
                    .collect(Collectors.toSet());
            byPod.put(pod.podPath(), new Troubled(pod, text(json.path("status"), "qosClass"), running, problems));
        }
    }

    /** The status has only the last termination, so a crash loop would look like a single failure. */
    private static Problem withRestarts(Problem problem, JsonNode pod) {
        int restarts = elements(pod.path("status"), "initContainerStatuses", "containerStatuses").stream()
                .filter(each -> text(each, "name").equals(problem.container()))
                .mapToInt(each -> each.path("restartCount").asInt(0))
                .sum();
        return problem.time() == null || restarts < 2
                ? problem
                : problem.toBuilder()
                        .title(restarts + " restarts, " + problem.title())
                        .build();
    }

    boolean has(String podPath) {
        return byPod.containsKey(podPath);
    }

    /** Replaces what an agent's row says about the status, and adds what it lacks. */
    ContainerReport join(ContainerReport row) {
        Troubled troubled = byPod.get(row.podPath());
        if (troubled == null) {
            List<Problem> others = row.problems().stream()
                    .filter(each -> !listed.contains(row.podPath()) || !each.has(Trait.OF_STATUS))
                    .toList();
            return others.equals(row.problems()) ? row : with(row, Diagnosis.ordered(others, List.of()), now);
        }
        shown.add(row.path());
        List<Problem> own = about(troubled, row.container());
        List<Problem> all = new ArrayList<>(row.problems());
        boolean hasEnd = all.stream().anyMatch(each -> each.time() != null);
        all.removeIf(each -> each.has(Trait.OF_STATUS));
        own.stream()
                .filter(each -> each.time() == null || !hasEnd)
                .filter(each -> all.stream().noneMatch(known -> known.id().equals(each.id())))
                .forEach(all::add);
        return with(row, Diagnosis.ordered(all, List.of()), now);
    }

    /** Returns a row for each container with a problem that no agent has shown. A problem of the whole pod gets one row. */
    List<TopReport.Row> rest() {
        List<TopReport.Row> rows = new ArrayList<>();
        for (Troubled troubled : byPod.values()) {
            ClusterPod pod = troubled.pod;
            String first = pod.spec().containers().stream()
                    .map(ContainerSpec::name)
                    .findFirst()
                    .orElse("");
            troubled.problems.stream()
                    .map(each -> Objects.requireNonNullElse(each.container(), first))
                    .distinct()
                    .filter(name -> !shown.contains(pod.podPath() + "/" + name))
                    .map(name ->
                            with(unmeasured(troubled, name), Diagnosis.ordered(about(troubled, name), List.of()), now))
                    .forEach(row -> rows.add(new TopReport.Row(pod.node(), row)));
        }
        return rows;
    }

    private static List<Problem> about(Troubled troubled, String container) {
        return new Diagnosis(troubled.problems, List.of(), List.of())
                .about(container)
                .problems();
    }

    private static ContainerReport unmeasured(Troubled troubled, String container) {
        ClusterPod pod = troubled.pod;
        boolean isRunning = troubled.running.contains(container)
                || about(troubled, container).stream()
                        .anyMatch(each -> each.id().equals(NotReady.ID));
        return ContainerReport.builder(pod.namespace(), pod.pod(), container)
                .state(troubled.qosClass, isRunning)
                .build();
    }

    static ContainerReport with(ContainerReport row, Diagnosis diagnosis, Instant now) {
        // A released agent has only reasons.
        Stream<String> reasons = Stream.concat(
                diagnosis.problems().stream().map(each -> ProblemLine.title(each, now)),
                row.problems().isEmpty() ? row.reasons().stream() : Stream.empty());
        int trouble = Math.max(row.problems().isEmpty() ? row.trouble() : 0, diagnosis.severity());
        return row.toBuilder()
                .verdict(trouble, reasons.toList(), diagnosis.problems())
                .build();
    }
}
