package io.kubepods.plugin.check;

import static io.kubepods.agent.kubernetes.kube.KubernetesJson.text;

import io.kubepods.diagnosis.problems.Check;
import io.kubepods.diagnosis.problems.Check.Kind;
import io.kubepods.diagnosis.problems.Problem;
import io.kubepods.diagnosis.problems.checks.NotReady;
import io.kubepods.diagnosis.report.PodReport;
import io.kubepods.plugin.objects.Api;
import io.kubepods.plugin.objects.ApiPod;
import io.kubepods.plugin.objects.Event;
import io.kubepods.plugin.objects.Events;
import io.kubepods.termination.TerminatedContainer;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/** Adds up to three notes for warning Events that no problem accounts for. Skips those that are normal or over. */
final class Warnings implements Amendment {
    static final Kind WARNING = new Kind(
            "warning",
            Check.Scope.POD,
            "The pod has a warning Event that no other problem explains, such as an occasional probe failure. This is only a note.",
            "Read it.");

    private static final int MAX_NOTES = 3;

    /** Reasons that keep a pod from starting, and are over once it runs. A running pod can get FailedMount too. */
    private static final Set<String> SETUP_REASONS = Set.of(
            "FailedMount",
            "FailedMapVolume",
            "FailedAttachVolume",
            "FailedCreatePodSandBox",
            "FailedPodSandBoxStatus",
            "FailedCreatePodContainer",
            "FailedPrepareDynamicResources",
            "NetworkNotReady",
            "Failed");

    /** Reasons that get no note, because the pod's status shows whether they still hold. */
    private static final Set<String> REASONS_IN_STATUS = Set.of(
            "FailedScheduling",
            "BackOff",
            "InspectFailed",
            "ErrImageNeverPull",
            "Evicted",
            "Preempting",
            "ResizeDeferred",
            "ResizeInfeasible",
            "ResizeError");

    /** The time after a container's start in which a failed readiness probe is normal. */
    private static final Duration START_TIME = Duration.ofSeconds(30);

    @Override
    public List<Kind> kinds() {
        return List.of(WARNING);
    }

    @Override
    public void apply(KnownPod pod, List<Problem> problems) {
        problems.addAll(notes(pod.api(), problems));
    }

    static boolean blocksSetup(Event event) {
        return SETUP_REASONS.contains(event.reason());
    }

    private static List<Problem> notes(ApiPod pod, List<Problem> known) {
        Map<List<String>, Problem> notes = new LinkedHashMap<>();
        for (Event event : pod.events().all()) {
            boolean isQuoted =
                    known.stream().anyMatch(problem -> problem.quoted().contains(event.id()));
            if (event.isWarning() && !isQuoted && deservesNote(pod, event, known)) {
                notes.putIfAbsent(
                        List.of(event.container(), event.reason()),
                        WARNING.note("a warning of Kubernetes: " + event.reason())
                                .container(event.container().isEmpty() ? null : event.container(), null)
                                .evidence(event.quote(pod.now()))
                                .build());
            }
        }
        return notes.values().stream().limit(MAX_NOTES).toList();
    }

    /** Returns notes for the problems that only an agent's Events still have, as the agent or its record is gone. */
    static List<Problem> forgottenVerdicts(Events events, @Nullable PodReport report, List<Problem> ooms, Instant now) {
        Map<String, Problem> notes = new LinkedHashMap<>();
        for (Event event : events.where(Event::isOfAgent).all()) {
            boolean isKnown = report == null
                    ? event.reason().equals("OOMKill") && !ooms.isEmpty()
                    : event.reason().equals("MemoryGrows") || hasRecord(report, event);
            if (!isKnown) {
                notes.putIfAbsent(
                        event.reason(),
                        WARNING.note("an earlier verdict of the agent")
                                .evidence(event.quote(now))
                                .build());
            }
        }
        return notes.values().stream().limit(MAX_NOTES).toList();
    }

    /**
     * Returns true if the agent has a record from the Event's time or later. A container's record must be one that the
     * agent watched, because an agent that has lost its state knows terminations only from the status.
     */
    private static boolean hasRecord(PodReport report, Event event) {
        return report.ooms().stream().anyMatch(oom -> !oom.time().isBefore(event.first()))
                || report.terminations().stream()
                        .filter(end -> !end.time().isBefore(event.first()))
                        .anyMatch(end -> end.containers().isEmpty()
                                || end.containers().stream().anyMatch(TerminatedContainer::watched));
    }

    private static boolean deservesNote(ApiPod pod, Event event, List<Problem> known) {
        if (REASONS_IN_STATUS.contains(event.reason()) || event.reason().equals(text(pod.status(), "reason"))) {
            return false;
        }
        if (blocksSetup(event)) {
            JsonNode ready = Api.condition(pod.json(), "Ready", "True");
            return event.last().isAfter(Api.time(ready, "lastTransitionTime", Instant.MAX));
        }
        if (!event.reason().equals("Unhealthy")) {
            return true;
        }
        Instant startedAt = Api.time(pod.statusOf(event.container()).at("/state/running"), "startedAt");
        boolean isReadiness = event.message().startsWith("Readiness");
        return startedAt != null
                && !pod.isDeleted()
                && !event.message().startsWith("Startup")
                && event.last().isAfter(isReadiness ? startedAt.plus(START_TIME) : startedAt)
                && known.stream().noneMatch(each -> isReadiness && each.id().equals(NotReady.ID));
    }
}
