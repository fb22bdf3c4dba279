package io.kubepods.diagnosis.alert;

import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;

import io.kubepods.diagnosis.problems.Acceptance;
import io.kubepods.diagnosis.problems.Alert;
import io.kubepods.diagnosis.problems.Catalogue;
import io.kubepods.diagnosis.problems.Edit;
import io.kubepods.diagnosis.problems.HumanUnits;
import io.kubepods.diagnosis.problems.Problem;
import io.kubepods.diagnosis.problems.Raise;
import io.kubepods.diagnosis.problems.Step;
import io.kubepods.diagnosis.problems.TerminationProblems;
import io.kubepods.diagnosis.problems.Trigger;
import io.kubepods.diagnosis.problems.checks.Drift;
import io.kubepods.diagnosis.problems.checks.termination.LargestPart;
import io.kubepods.diagnosis.problems.checks.termination.OomKilled;
import io.kubepods.diagnosis.problems.checks.termination.ProbeFailed;
import io.kubepods.linux.cgroup.Value;
import io.kubepods.measure.Clients;
import io.kubepods.measure.Known;
import io.kubepods.model.kubelet.ContainerExit;
import io.kubepods.model.kubelet.Lifecycle;
import io.kubepods.model.kubelet.OomScoreAdj;
import io.kubepods.model.kubelet.Owner;
import io.kubepods.model.kubelet.Pod;
import io.kubepods.model.kubelet.PodSpec;
import io.kubepods.model.kubelet.Workload;
import io.kubepods.oom.incident.OomCause;
import io.kubepods.oom.incident.OomIncident;
import io.kubepods.termination.Recovery;
import io.kubepods.termination.Shortage;
import io.kubepods.termination.Termination;
import io.kubepods.termination.TerminationCause;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Turns the problems and terminations of one pod into harms, which may open alerts.
 *
 * @param pod null if the API server does not have the pod
 * @param nodeMemory the node's memory in bytes; negative if it is unknown
 */
public record PodHarms(
        String uid, String namespace, String name, @Nullable Pod pod, long nodeMemory, Instant now) {

    /** Returns the pod's harms. {@code addValues} puts the recommended values into a problem's fix. */
    public List<Harm> of(
            List<Problem> problems, List<TerminationProblems.Judged> terminations, UnaryOperator<Problem> addValues) {
        if (namespace.isEmpty()) {
            return List.of(); // only the uid is known, so the node's alert reports the pod's OOM kills
        }
        List<Harm> harms = new ArrayList<>(0);
        for (Problem problem : problems) {
            Set<Alert> alerts = EnumSet.noneOf(Alert.class); // of several triggers for one alert, the first counts
            for (Trigger trigger : Catalogue.triggers(problem.id())) {
                if (!trigger.countsTerminations() && isHarm(problem, trigger) && alerts.add(trigger.alert())) {
                    harms.add(lastingHarm(trigger, problem, addValues.apply(problem)));
                }
            }
        }
        for (TerminationProblems.Judged each : terminations) {
            for (Trigger trigger : Catalogue.triggers(each.problem().id())) {
                if (trigger.countsTerminations() && trigger.counts().test(each.end()) && isHarm(each)) {
                    harms.add(terminationHarm(trigger, each, addValues.apply(each.problem())));
                }
            }
        }
        return List.copyOf(harms);
    }

    private boolean isHarm(Problem problem, Trigger trigger) {
        boolean isUnprovenVictim = trigger.alert().joinsVictims() && problem.hasSuspicion();
        return problem.severity() >= trigger.leastSeverity() && !isUnprovenVictim && isNamed(problem.container());
    }

    /** False while a problem has the start of a container's id instead of its name, because the API has not named the container yet. */
    private boolean isNamed(@Nullable String container) {
        return container == null
                || pod == null
                || spec().allContainers().anyMatch(each -> each.name().equals(container))
                || pod.containers().values().stream()
                        .anyMatch(each -> each.name().equals(container));
    }

    /** Returns true for a recent termination that waits for no names, and is neither accepted nor cured. */
    private boolean isHarm(TerminationProblems.Judged judged) {
        Termination termination = judged.end();
        boolean isAccepted = judged.problem().isNote()
                || (pod != null && Acceptance.isAccepted(judged.problem().id(), pod.accepted()));
        boolean isCured = termination.isLimitRaised() != null || changeOfLimit(termination) > 0;
        return termination.isSettled() && OpenAlerts.isRecent(termination.time(), now) && !isAccepted && !isCured;
    }

    /** Returns a positive number if the termination's limit has since risen, a negative one if it fell, or 0. */
    private int changeOfLimit(Termination termination) {
        return pod == null ? 0 : Recovery.changeOfLimit(termination, pod);
    }

    private PodSpec spec() {
        return pod == null ? PodSpec.NONE : pod.info().spec();
    }

    private Harm lastingHarm(Trigger trigger, Problem problem, Problem withValues) {
        SpecLimits limits = SpecLimits.of(problem, spec());
        String cause = switch (trigger.alert()) {
            case POD_DOWN -> waitingReason(problem.container());
            case THROTTLED -> isOverloaded(problem) ? AlertLabels.OVERLOADED : "";
            default -> "";
        };
        AlertLabels labels = labels(
                trigger,
                problem,
                withValues,
                cause,
                raisedLimit(problem, limits),
                /* isLeak= */ false,
                /* culprit= */ null);
        return new Harm.Lasting(
                trigger, labels, uid, problem.severity(), limits, problem.history(), hasNoRoom(withValues));
    }

    /** Returns true if a problem of throttling is an overload. Its history has a delay of 0 while the container stays at its limit. */
    private boolean isOverloaded(Problem problem) {
        return Objects.equals(problem.history().value(), 0.0)
                && Clients.canOverload(pod, requireNonNullElse(problem.container(), ""));
    }

    /** Returns the limit that the fix raises, or that the kernel's quota should equal; "" if there is none. */
    private static String raisedLimit(Problem problem, SpecLimits limits) {
        if (problem.id().equals(Drift.ID)) {
            return limits.text(/* isOfPod= */ problem.container() == null);
        }
        return problem.raise()
                .filter(Raise::isLimit)
                .map(raise -> limits.text(raise.isOfPod()))
                .orElse("");
    }

    private static boolean hasNoRoom(Problem withValues) {
        return withValues.steps().stream()
                .anyMatch(each -> each instanceof Step.NoRoom || each instanceof Step.DoesNotFit);
    }

    private Harm terminationHarm(Trigger trigger, TerminationProblems.Judged judged, Problem withValues) {
        Termination termination = judged.end();
        Problem problem = judged.problem().toBuilder()
                .container(Known.text(termination.containerName()), null)
                .build();
        boolean isLeak = problem.id().equals(OomKilled.ID) && OomKilled.suspectsLeak(termination);
        SpecLimits limits = causeLabel(termination).equals(OomCause.INNER_LIMIT.label())
                ? SpecLimits.NONE
                : SpecLimits.of(problem, spec());
        String limit = problem.id().equals(ProbeFailed.ID) ? raisedLimit(problem, limits) : oomLimitLabel(termination);
        String cause = switch (trigger.alert()) {
            case POD_DOWN -> exitReason(termination);
            case RESTARTS_WHILE_THROTTLED ->
                termination.containers().stream().anyMatch(each -> each.overloaded() != null)
                        ? AlertLabels.OVERLOADED
                        : "";
            default -> causeLabel(termination);
        };
        AlertLabels labels = labels(
                trigger,
                problem,
                withValues,
                cause,
                limit,
                isLeak,
                trigger.alert() == Alert.EVICTED ? NodeHarms.culprit(termination) : null);
        int severity = (int) Math.ceil(judged.severity());
        int oomScoreAdj = OomScoreAdj.of(spec(), spec().container(termination.container()), Math.max(1, nodeMemory));
        return new Harm.Terminated(
                trigger,
                labels,
                uid,
                severity,
                limits,
                requireNonNull(termination.id()),
                termination.time(),
                hasNoRoom(withValues),
                LargestPart.of(termination, oomScoreAdj),
                evictedAboveRequest(termination));
    }

    /** Returns the pod's memory use if it was evicted for memory while above its request; otherwise null. */
    private static Shortage.@Nullable Use evictedAboveRequest(Termination termination) {
        Shortage shortage = termination.cause() == TerminationCause.EVICTED ? termination.shortage() : null;
        Shortage.Use victim = shortage == null ? null : shortage.victim();
        return victim != null && victim.aboveRequest() > 0 ? victim : null;
    }

    /**
     * Returns why the container waits, or "". The kubelet alternates between two reasons for a failed pull. They are
     * merged, or replicas would have two alerts.
     */
    private String waitingReason(@Nullable String container) {
        return Stream.ofNullable(pod)
                .flatMap(each -> each.lifecycle().unready().stream())
                .filter(each -> each.container().equals(container))
                .flatMap(each -> Stream.ofNullable(each.waiting()))
                .findFirst()
                .orElse("")
                .replace("ErrImagePull", "ImagePullBackOff");
    }

    private static String exitReason(Termination termination) {
        ContainerExit exit = termination.containers().isEmpty()
                ? null
                : termination.containers().getFirst().exit();
        return exit == null ? "" : (exit.reason() + " (exit code " + exit.code() + ")").strip();
    }

    /** Returns the cause of an OOM kill, or the resource for which the pod was evicted; otherwise "". */
    private static String causeLabel(Termination termination) {
        OomIncident oom = termination.oom();
        if (termination.followsFailedResize()) {
            return AlertLabels.FAILED_RESIZE;
        }
        if (termination.isSuspectedOom()) {
            return OomCause.UNKNOWN.label();
        }
        if (termination.cause() == TerminationCause.OOM) {
            return (oom == null ? OomCause.UNKNOWN : oom.cause()).label();
        }
        Lifecycle.Disruption disruption = termination.disruption();
        return disruption == null ? "" : requireNonNullElse(disruption.resource(), "");
    }

    /**
     * Returns the limit that an OOM kill has hit, or "". It is "" also after a change of the limit or a failed resize.
     * With the old limit, the rules would bring back the alert from before the resize, and its advice.
     */
    private String oomLimitLabel(Termination termination) {
        OomIncident oom = termination.cause() == TerminationCause.OOM ? termination.oom() : null;
        return oom != null
                        && Value.isNumber(oom.limitBytes())
                        && changeOfLimit(termination) == 0
                        && !termination.followsFailedResize()
                ? HumanUnits.limit(oom.limitBytes())
                : "";
    }

    private AlertLabels labels(
            Trigger trigger,
            Problem problem,
            Problem withValues,
            String cause,
            String limit,
            boolean isLeak,
            @Nullable String culprit) {
        Optional<String> raisedSetting =
                problem.raise().filter(_ -> problem.raisesFirst()).map(Raise::setting);
        // An alert has only the first choice of a fix.
        Optional<Edit> edit = withValues.edits().stream().findFirst().filter(each -> each.container() == null);
        String setting = edit.map(Edit::field).or(() -> raisedSetting).orElse("");
        String container = requireNonNullElse(problem.container(), "");
        String oomLimit = problem.id().equals(OomKilled.ID) ? limit : "";
        return new AlertLabels(
                trigger.alert().label(),
                namespace,
                name,
                container,
                problem.id(),
                cause,
                limit,
                setting,
                edit.map(Edit::to).orElse(""),
                isLeak,
                pod == null ? new Workload("Pod", name) : Owner.of(pod).workload(),
                pod == null ? Map.of() : pod.info().labels(),
                culprit,
                mutedBy(trigger.alert()),
                /* outsidePods= */ null,
                FixLabels.of(
                        withValues,
                        setting,
                        spec().container(container).resources(),
                        oomLimit,
                        pod != null && pod.lifecycle().container(container).hasExecProbe()));
    }

    private @Nullable String mutedBy(Alert alert) {
        if (alert == Alert.NODE_OOM_VICTIM) {
            return AlertLabels.NODE_ALERT;
        }
        return isExpectedOfBatch(alert) ? AlertLabels.BATCH : null;
    }

    /**
     * Returns true for the CPU waits and the OOM loops of batch work. Such work is meant to use all the CPU that it
     * gets, and its retries are no reason to page someone.
     */
    private boolean isExpectedOfBatch(Alert alert) {
        if (pod == null || !pod.isBatch()) {
            return false;
        }
        return switch (alert) {
            case OOM_LOOP -> true;
            case THROTTLED, CPU_CONTENTION -> Clients.of(pod) == Clients.NONE;
            default -> false;
        };
    }
}
