package io.kubepods.agent.plugin.evidence;

import static io.kubepods.agent.kube.KubernetesJson.text;

import io.kubepods.agent.view.ReportedProblems;
import io.kubepods.diagnosis.Diagnosis;
import io.kubepods.diagnosis.Facts;
import io.kubepods.diagnosis.Problem;
import io.kubepods.diagnosis.checks.NotReady;
import io.kubepods.kubelet.Pod;
import io.kubepods.report.PodReport;
import io.kubepods.report.TerminationReport;
import io.kubepods.termination.TerminationCause;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

/**
 * All that is known about one pod.
 *
 * @param pod its object in the API; a missing node if it no longer exists
 * @param events of all pods with its name
 * @param node its object in the API; a missing node if it is unknown
 * @param owners workloads, among which may be its controller
 * @param report null if no agent gave one
 * @param ooms the agent's OOM kills of a pod without a report
 */
public record PodEvidence(
        JsonNode pod,
        Events events,
        JsonNode node,
        List<Controller> owners,
        @Nullable PodReport report,
        List<Problem> ooms,
        Instant now) {
    /** An agent records an end within seconds. An older end that it lacks was planned, such as the restart for a new image. */
    public static final Duration UNRECORDED = Duration.ofMinutes(1);

    /** The agent knows these from the status too, but without messages and Events. */
    private static final Set<String> OF_STATUS = Set.of(NotReady.ID, "not_running");

    /** These checks need only the spec. */
    private static final Set<String> OF_SPEC = Set.of("memory_unit", "resize_infeasible");

    private static final Set<String> KILLS = Set.of(ProbeKill.ID, PluginKind.HOOK_FAILED.id());

    /** Returns the problems that need no report and no other object. {@code isIdle} tests the name of a container. */
    public static List<Problem> ofStatus(JsonNode pod, Events events, Predicate<String> isIdle, Instant now) {
        return new PodEvidence(pod, events, MissingNode.getInstance(), List.of(), null, List.of(), now)
                .diagnosis(isIdle)
                .problems();
    }

    /** Returns the problem of one end that an agent has recorded. */
    public static Problem ofEnd(TerminationReport.Entry entry, JsonNode pod, Events events, Instant now) {
        ApiPod api = ApiPod.of(pod, events, now).orElse(null);
        End end = entry.problems().isEmpty()
                ? End.ofReleasedAgent(entry, api, now)
                : End.ofAgent(entry.problems().get(0), entry);
        return new EndEvidence(api, events, now, new HashSet<>())
                .join(end).toBuilder().count(1).build();
    }

    /** @param cores the average of the last minute */
    public static boolean isIdle(@Nullable Double cores) {
        return cores != null && cores < Stalemates.IDLE_CORES;
    }

    public Diagnosis diagnosis() {
        return diagnosis(container -> report != null && isIdle(Stalemates.coresOfLastMinute(container, report)));
    }

    private Diagnosis diagnosis(Predicate<String> isIdle) {
        ApiPod api = ApiPod.of(pod, events, now).orElse(null);
        Set<String> notChecked = new LinkedHashSet<>();
        List<Problem> found = new ArrayList<>(ooms);
        List<End> ends = new ArrayList<>();
        if (report != null) {
            notChecked.addAll(readReport(report, api, found, ends));
        }
        if (api != null) {
            // The oldest agents have OOM kills, but no records of ends.
            boolean hasBareOoms = found.stream().anyMatch(each -> each.time() != null);
            End.ofStatus(api, report).stream()
                    .filter(end -> !hasBareOoms || end.facts().cause() != TerminationCause.OOM)
                    .forEach(ends::add);
        } else if (ends.stream().noneMatch(end -> end.facts().disruption() != null)) {
            ends.addAll(End.ofEvents(events, now));
        }
        EndEvidence evidence = new EndEvidence(api, events, now, notChecked);
        found.addAll(merged(ends.stream().map(evidence::join).toList()));
        if (report != null) {
            found.replaceAll(each -> LaterRaise.addTo(each, report, api, owners));
        }
        if (api != null) {
            addKilledCompletions(api, found);
            addStatus(api, isIdle, found);
            notChecked.addAll(gaps(api, found));
        }
        found.addAll(Warnings.forgottenVerdicts(events, report, ooms, now));
        return Diagnosis.ordered(found, notChecked);
    }

    /** Returns what the agent has not checked. */
    private List<String> readReport(PodReport agent, @Nullable ApiPod api, List<Problem> found, List<End> ends) {
        boolean hasProblems = agent.time() != null;
        Diagnosis reported = ReportedProblems.of(agent);
        for (Problem problem : Stream.concat(reported.problems().stream(), reported.notes().stream())
                .toList()) {
            End end = hasProblems && problem.time() != null ? End.ofAgent(problem, agent) : null;
            boolean isOldEnd = !hasProblems
                    && agent.terminations().stream()
                            .anyMatch(each -> each.sentence().equals(problem.title()));
            if (end != null) {
                ends.add(end);
            } else if (!isOldEnd && (api == null || !OF_STATUS.contains(problem.id()))) {
                found.add(problem);
            }
        }
        if (!hasProblems) {
            agent.terminations().forEach(entry -> ends.add(End.ofReleasedAgent(entry, api, now)));
        }
        return reported.notChecked();
    }

    /** Ends with different exit codes can have one cause. */
    private static Collection<Problem> merged(List<Problem> ends) {
        Map<List<?>, Problem> byKind = new LinkedHashMap<>();
        ends.stream()
                .sorted(Comparator.comparing(Problem::time, Comparator.nullsFirst(Comparator.<Instant>naturalOrder()))
                        .reversed())
                .forEach(end -> {
                    // The count of a probe is that of its Event, which includes the earlier ends.
                    boolean isProbe = end.id().equals(ProbeKill.ID);
                    byKind.merge(
                            Arrays.asList(end.id(), end.container(), isProbe ? "" : end.title()),
                            end,
                            (last, earlier) -> last.toBuilder()
                                    .count(
                                            isProbe
                                                    ? Math.max(last.count(), earlier.count())
                                                    : last.count() + earlier.count())
                                    .build());
                });
        return byKind.values();
    }

    /** Only an Event can prove that the kubelet has killed a container that exited with 0 and is not restarted. */
    private void addKilledCompletions(ApiPod api, List<Problem> found) {
        EndEvidence evidence = new EndEvidence(api, events, now, new HashSet<>());
        for (End end : End.ofCompletions(api)) {
            Problem problem = evidence.join(end);
            if (KILLS.contains(problem.id())
                    && problem.suspicion() == null
                    && found.stream().noneMatch(each -> Objects.equals(each.containerId(), problem.containerId()))) {
                found.add(problem);
            }
        }
    }

    private void addStatus(ApiPod api, Predicate<String> isIdle, List<Problem> found) {
        if (api.isDeleted()) {
            found.add(Shutdown.deletion(api));
        }
        if (api.hasEnded()) {
            if (text(api.status(), "phase").equals("Succeeded")
                    && api.parsed().lifecycle().disruption() == null
                    && !api.isDeleted()
                    && found.stream().noneMatch(each -> !each.isNote() && KILLS.contains(each.id()))) {
                found.add(Shutdown.completed(api));
            } else if (text(api.status(), "phase").equals("Failed")
                    && !api.isDeleted()
                    && found.stream().allMatch(Problem::isNote)) {
                found.add(Shutdown.failed(api));
            }
            return;
        }
        addSpec(api, found);
        Optional<Problem> nodeDown = Shutdown.nodeNotReady(api, node);
        if (nodeDown.isPresent()) {
            found.add(nodeDown.get());
        } else if (api.node().isEmpty() && !api.isDeleted()) {
            found.add(Scheduling.problem(api));
        } else if (!api.isDeleted()) {
            api.statuses().forEach(status -> beingKilled(api, status, found));
            Set<String> ended = found.stream()
                    .filter(each -> each.time() != null)
                    .flatMap(each -> Stream.ofNullable(each.container()))
                    .collect(Collectors.toSet());
            found.addAll(Startup.problems(api, ended));
            found.addAll(Readiness.problems(api, found));
            Stalemates.keptRunning(api, isIdle).ifPresent(found::add);
        }
        owners.forEach(owner -> Settings.addTemplate(api, owner, found));
        owners.forEach(owner -> Stalemates.addOutdatedReplica(api, owner, found));
        Settings.addResize(api, found);
        found.addAll(Warnings.notes(api, found));
    }

    private void addSpec(ApiPod api, List<Problem> found) {
        Pod parsed = api.parsed();
        List<Facts> facts = new ArrayList<>(List.of(Facts.ofSpec(now, null, parsed)));
        parsed.info().spec().allContainers().forEach(each -> facts.add(Facts.ofSpec(now, each.name(), parsed)));
        Set<String> known = found.stream().map(Problem::id).collect(Collectors.toSet());
        Diagnosis.of(facts, List.of()).problems().stream()
                .filter(each -> OF_SPEC.contains(each.id()) && !known.contains(each.id()))
                .forEach(found::add);
    }

    /** A program that ignores SIGTERM runs on for its grace period, and only an Event shows that. */
    private void beingKilled(ApiPod api, JsonNode status, List<Problem> found) {
        String name = text(status, "name");
        Instant startedAt = Api.time(status.at("/state/running"), "startedAt");
        List<Problem> own =
                found.stream().filter(each -> name.equals(each.container())).toList();
        if (startedAt == null || own.stream().anyMatch(each -> each.id().equals(ProbeKill.ID) && !each.isNote())) {
            return;
        }
        ProbeKill probe = new ProbeKill(name, api.specOf(name), api.events(), startedAt, now);
        List<Problem> current = own.stream().filter(each -> each.time() == null).toList();
        probe.proof()
                .ifPresent(kill -> found.add(probe.problem(kill, "being killed", current, now)
                        .severity(ProbeKill.SEVERITY)
                        .container(name, null)
                        .build()));
    }

    private List<String> gaps(ApiPod api, List<Problem> found) {
        List<String> gaps = new ArrayList<>();
        if (report == null && text(api.status(), "phase").equals("Running")) {
            gaps.add("CPU, memory and the kernel's OOM kills (no report from the agent of its node)");
        }
        boolean needsEvents = found.stream()
                .anyMatch(each -> each.id().equals(NotReady.ID) || each.id().equals(PluginKind.NOT_STARTED.id()));
        if (!events.isReadable()) {
            gaps.add(Events.UNREAD);
        } else if (needsEvents && api.events().isEmpty()) {
            gaps.add("Events (the pod has none; they may have expired)");
        }
        return gaps;
    }
}
