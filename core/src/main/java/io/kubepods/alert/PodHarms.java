package io.kubepods.alert;

import static java.util.Objects.requireNonNullElse;

import io.kubepods.diagnosis.Catalogue;
import io.kubepods.diagnosis.Course;
import io.kubepods.diagnosis.Edit;
import io.kubepods.diagnosis.HumanUnits;
import io.kubepods.diagnosis.Problem;
import io.kubepods.diagnosis.Trait;
import io.kubepods.diagnosis.Trigger;
import io.kubepods.diagnosis.checks.ends.OomKilled;
import io.kubepods.ends.oom.OomCause;
import io.kubepods.ends.oom.OomIncident;
import io.kubepods.ends.termination.Termination;
import io.kubepods.ends.termination.TerminationCause;
import io.kubepods.linux.cgroup.Value;
import io.kubepods.model.kubelet.Lifecycle;
import io.kubepods.model.kubelet.Pod;
import io.kubepods.model.kubelet.PodSpec;
import io.kubepods.model.kubelet.Resize;
import io.kubepods.model.kubelet.Workload;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Turns the problems of one pod into harms.
 *
 * @param pod null if the API does not have it
 * @param ends the terminations of all pods, the newest first
 */
public record PodHarms(
        String uid, String namespace, String name, @Nullable Pod pod, List<Termination> ends, Instant now) {
    /** An alert's labels cannot change, so it waits this long for the names of a new termination. */
    static final Duration NAMING = Duration.ofSeconds(20);

    /** @param addValues puts the recommended values into a problem's fix */
    public List<Harm> of(List<Problem> problems, UnaryOperator<Problem> addValues) {
        if (namespace.isEmpty()) {
            return List.of(); // nobody could act on a uid. The node reports its OOM kills
        }
        List<Harm> harms = new ArrayList<>(0);
        for (Problem problem : problems) {
            for (Trigger trigger : Catalogue.triggers(problem.id())) {
                if (trigger.countsTerminations()) {
                    ofTerminations(trigger, addValues.apply(problem)).ifPresent(harms::add);
                } else if (problem.severity() >= trigger.leastSeverity()) {
                    harms.add(lasting(trigger, addValues.apply(problem)));
                }
            }
        }
        return harms;
    }

    /** True while {@link #of} leaves out a termination that may still get its names. */
    public boolean isWaitingForNames() {
        return ends.stream().anyMatch(end -> end.podUid().equals(uid) && lacksNames(end));
    }

    private boolean lacksNames(Termination end) {
        OomIncident oom = end.oom();
        return end.time().plus(NAMING).isAfter(now)
                && !end.time().isAfter(now)
                && oom != null
                && (!oom.hasName() || container(end).isEmpty());
    }

    private Harm lasting(Trigger trigger, Problem problem) {
        SpecLimits limits = SpecLimits.of(
                problem.has(Trait.OF_NODE) ? "" : requireNonNullElse(problem.resource(), ""),
                requireNonNullElse(problem.container(), ""),
                pod == null ? PodSpec.NONE : pod.info().spec());
        String limit = problem.raise()
                .filter(raise -> raise.setting().endsWith(raise.resource().limitName))
                .map(raise -> limits.text(raise.isOfPod()))
                .orElse("");
        AlertLabels labels = labels(trigger, problem, "", limit, false);
        return new Harm(trigger, labels, uid, problem.severity(), problem.course(), limits, List.of());
    }

    private Optional<Harm> ofTerminations(Trigger trigger, Problem problem) {
        Termination last = ends.stream()
                .filter(end -> end.belongsTo(uid, namespace, name) && isOf(problem, end))
                .findFirst()
                .orElse(null);
        if (last == null || lacksNames(last)) {
            return Optional.empty();
        }
        List<Instant> times = ends.stream()
                .filter(end -> end.belongsTo(uid, namespace, name) && isAlike(end, last))
                .filter(trigger.counts())
                .map(Termination::time)
                .filter(time -> time.plus(AlertHistory.LONGEST_HOLD).isAfter(now))
                .sorted()
                .toList();
        boolean isLeak = problem.id().equals(OomKilled.ID) && OomKilled.suspectsLeak(last);
        AlertLabels labels = labels(trigger, named(problem, last), cause(last), limit(last), isLeak);
        return times.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        new Harm(trigger, labels, uid, problem.severity(), Course.UNKNOWN, SpecLimits.NONE, times));
    }

    /** A record has the container's id until the status shows its exit. An alert gets the name instead, or no container. */
    private Problem named(Problem problem, Termination end) {
        OomIncident oom = end.oom();
        if (oom == null || oom.hasName() || !oom.container().equals(problem.container())) {
            return problem;
        }
        OomIncident named = pod == null ? oom : oom.named(pod);
        return problem.toBuilder()
                .container(named.hasName() ? named.container() : null, null)
                .build();
    }

    private static boolean isOf(Problem problem, Termination end) {
        return end.time().equals(problem.time()) && container(end).equals(requireNonNullElse(problem.container(), ""));
    }

    private boolean isAlike(Termination end, Termination other) {
        return end.cause() == other.cause()
                && container(end).equals(container(other))
                && cause(end).equals(cause(other))
                && limit(end).equals(limit(other));
    }

    /** Returns "" for a termination of the whole pod. */
    private static String container(Termination end) {
        if (end.disruption() == null && !end.containers().isEmpty()) {
            return end.containers().get(0).container();
        }
        OomIncident oom = end.oom();
        return oom == null ? "" : oom.container();
    }

    private static String cause(Termination end) {
        OomIncident oom = end.oom();
        if (end.isSuspectedOom()) {
            return OomCause.UNKNOWN.label();
        }
        if (end.cause() == TerminationCause.OOM) {
            return (oom == null ? OomCause.UNKNOWN : oom.cause()).label();
        }
        Lifecycle.Disruption disruption = end.disruption();
        return disruption == null ? "" : requireNonNullElse(disruption.resource(), "");
    }

    /** The spec has the limit of a container that no agent has read, unless the pod was resized. */
    private String limit(Termination end) {
        OomIncident oom = end.cause() == TerminationCause.OOM ? end.oom() : null;
        if (oom == null) {
            return "";
        }
        PodSpec spec = pod == null || !end.podUid().equals(uid)
                ? PodSpec.NONE
                : pod.info().spec();
        if (oom.cause() == OomCause.CONTAINER_LIMIT
                && spec.isKnown()
                && spec.resize() == Resize.NONE
                && !Value.isNumber(oom.limitBytes())) {
            return SpecLimits.of(Problem.MEMORY, container(end), spec).text(false);
        }
        return Value.isNumber(oom.limitBytes()) ? HumanUnits.limit(oom.limitBytes()) : "";
    }

    private AlertLabels labels(Trigger trigger, Problem problem, String cause, String limit, boolean isLeak) {
        Optional<Edit> edit = problem.edits().stream().findFirst().filter(each -> each.container() == null);
        return new AlertLabels(
                trigger.alert().label(),
                namespace,
                name,
                requireNonNullElse(problem.container(), ""),
                problem.id(),
                cause,
                limit,
                edit.map(Edit::field).orElse(""),
                edit.map(Edit::to).orElse(""),
                isLeak,
                pod == null ? Workload.NONE : pod.workload(),
                pod == null ? Map.of() : pod.info().labels());
    }
}
