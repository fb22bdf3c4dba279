package io.kubepods.plugin.check;

import static io.kubepods.agent.kubernetes.kube.KubernetesJson.text;

import io.kubepods.diagnosis.Acceptance;
import io.kubepods.diagnosis.Diagnosis;
import io.kubepods.diagnosis.Problem;
import io.kubepods.diagnosis.Trait;
import io.kubepods.diagnosis.checks.NotReady;
import io.kubepods.diagnosis.checks.ends.Ended;
import io.kubepods.ends.termination.TerminationCause;
import io.kubepods.model.kubelet.Pod;
import io.kubepods.plugin.check.log.LogEvidence;
import io.kubepods.plugin.check.probe.ProbeKill;
import io.kubepods.plugin.objects.ApiPod;
import io.kubepods.plugin.objects.Described;
import io.kubepods.plugin.objects.Events;
import io.kubepods.report.PodReport;
import io.kubepods.report.TerminationReport;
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
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * All that is known about one pod.
 *
 * @param pod its object in the API; a missing node if it no longer exists
 * @param events of all pods with its name
 * @param report null if no agent gave one
 * @param ooms the agent's OOM kills of a pod without a report
 */
public record PodDiagnosis(
        JsonNode pod,
        Events events,
        Related related,
        @Nullable PodReport report,
        List<Problem> ooms,
        Instant now) {
    /** An agent records an end within seconds. An older end that it lacks was planned, such as the restart for a new image. */
    public static final Duration UNRECORDED = Duration.ofMinutes(1);

    public static final String NO_REPORT =
            "CPU, memory and the kernel's OOM kills (no report from the agent of its node)";

    /** Returns what needs no report. {@code isIdle} tests the name of a container. */
    public static Diagnosis ofStatus(
            JsonNode pod, Events events, Related related, Predicate<String> isIdle, Instant now) {
        return new PodDiagnosis(pod, events, related, null, List.of(), now).diagnosis(isIdle);
    }

    /** Returns the problem of one end that an agent has recorded. */
    public static Problem ofEnd(TerminationReport.Entry entry, JsonNode pod, Events events, Instant now) {
        ApiPod api = ApiPod.of(pod, events, now).orElse(null);
        Problem problem = new EndProofs(api, events, Described.UNKNOWN, Activity.UNKNOWN, now, new HashSet<>())
                .join(AgentVerdicts.of(entry, api, now)).toBuilder().count(1).build();
        return api == null ? problem : LogEvidence.withoutLog(api, problem);
    }

    /** @param cores the average of the last minute */
    public static boolean isIdle(@Nullable Double cores) {
        return cores != null && cores < KeptRunning.IDLE_CORES;
    }

    public Diagnosis diagnosis() {
        return diagnosis(container -> report != null && isIdle(KeptRunning.coresOfLastMinute(container, report)));
    }

    private Diagnosis diagnosis(Predicate<String> isIdle) {
        ApiPod api = ApiPod.of(pod, events, now).orElse(null);
        AgentVerdicts agent = report == null ? AgentVerdicts.NONE : AgentVerdicts.of(report, api, now);
        Set<String> notChecked = new LinkedHashSet<>(agent.notChecked());
        Activity activity = new Activity(
                isIdle,
                name -> report != null && KeptRunning.coresOfLastMinute(name, report) != null,
                report == null ? List.of() : report.listening());
        List<Problem> found = new ArrayList<>(ooms);
        found.addAll(agent.others());
        step("terminations", found, notChecked, copy -> addTerminations(agent, api, activity, copy, notChecked));
        if (api != null) {
            KnownPod known = new KnownPod(api, related, List.copyOf(found), activity);
            for (PodCheck check : PluginCatalogue.CHECKS) {
                step(
                        check.getClass().getSimpleName(),
                        found,
                        notChecked,
                        copy -> check.run(known).forEach(copy::add));
            }
            for (Amendment amendment : api.hasEnded() ? List.<Amendment>of() : PluginCatalogue.AMENDMENTS) {
                step(amendment.getClass().getSimpleName(), found, notChecked, copy -> amendment.apply(known, copy));
            }
            step("logs", found, notChecked, copy -> LogEvidence.add(api, related.logs(), copy, notChecked));
            notChecked.addAll(gaps(api, found));
        }
        found.addAll(Warnings.forgottenVerdicts(events, report, ooms, now));
        if (api != null) {
            found.replaceAll(each -> Acceptance.apply(each, api.parsed().accepted()));
        }
        if (CompletedJob.owns(related.owners(), pod)) {
            found.replaceAll(CompletedJob::settle);
        }
        return Diagnosis.ordered(found, notChecked);
    }

    /** A step with a bug changes nothing, and is listed as not checked. */
    static void step(String name, List<Problem> problems, Set<String> notChecked, Consumer<List<Problem>> step) {
        List<Problem> copy = new ArrayList<>(problems);
        try {
            step.accept(copy);
            problems.clear();
            problems.addAll(copy);
        } catch (RuntimeException bug) {
            notChecked.add(Diagnosis.failure(name, bug));
        }
    }

    /** Adds the terminations that the agent, the status or Events know, each with the cause that Events prove. */
    private void addTerminations(
            AgentVerdicts agent, @Nullable ApiPod api, Activity activity, List<Problem> found, Set<String> notChecked) {
        List<End> ends = new ArrayList<>(agent.ends());
        if (api != null) {
            // The oldest agents have OOM kills, but no records of ends.
            boolean hasBareOoms = found.stream().anyMatch(each -> each.time() != null);
            End.ofStatus(api, report).stream()
                    .filter(end -> !hasBareOoms || end.facts().cause() != TerminationCause.OOM)
                    .forEach(ends::add);
        } else if (ends.stream().noneMatch(end -> end.facts().disruption() != null)) {
            ends.addAll(End.ofEvents(events, now));
        }
        EndProofs evidence = new EndProofs(api, events, related.node(), activity, now, notChecked);
        found.addAll(merged(ends.stream().map(evidence::join).toList()));
        if (report != null) {
            found.replaceAll(each -> LaterRaise.addTo(each, report, api, related.owners()));
        }
        if (api != null) {
            addKilledCompletions(api, found);
        }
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
        // In a crash loop, the newest end most likely has the cause of the others.
        List<Problem> known =
                byKind.values().stream().filter(each -> !each.isNote()).toList();
        byKind.values()
                .removeIf(each -> each.isNote()
                        && each.id().equals(Ended.ID)
                        && known.stream().anyMatch(other -> Objects.equals(other.container(), each.container())));
        return byKind.values();
    }

    /** Only an Event can prove that the kubelet has killed a container that exited with 0 and is not restarted. */
    private void addKilledCompletions(ApiPod api, List<Problem> found) {
        EndProofs evidence = new EndProofs(api, events, related.node(), Activity.UNKNOWN, now, new HashSet<>());
        for (End end : End.ofCompletions(api)) {
            Problem problem = evidence.join(end);
            if (PluginCatalogue.has(problem, Trait.KILLED_BY_KUBELET)
                    && problem.suspicion() == null
                    && found.stream().noneMatch(each -> Objects.equals(each.containerId(), problem.containerId()))) {
                found.add(problem);
            }
        }
    }

    private List<String> gaps(ApiPod api, List<Problem> found) {
        List<String> gaps = new ArrayList<>();
        if (report == null && text(api.status(), "phase").equals("Running")) {
            gaps.add(NO_REPORT);
        }
        boolean needsEvents = found.stream()
                .anyMatch(each -> each.id().equals(NotReady.ID) || each.id().equals(Startup.NOT_STARTED.id()));
        api.parsed().accepted().stream()
                .filter(id -> !PluginCatalogue.knows(id))
                .forEach(id -> gaps.add("whether " + id + " is accepted (the annotation " + Pod.ACCEPT
                        + " names it, but no problem has this id)"));
        if (!events.isReadable()) {
            gaps.add(Events.UNREAD);
        } else if (needsEvents && api.events().isEmpty()) {
            gaps.add("Events (the pod has none; they may have expired)");
        }
        return gaps;
    }
}
