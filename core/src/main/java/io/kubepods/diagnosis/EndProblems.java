package io.kubepods.diagnosis;

import io.kubepods.diagnosis.checks.ends.Ended;
import io.kubepods.ends.oom.OomIncident;
import io.kubepods.ends.termination.EndedContainer;
import io.kubepods.ends.termination.Termination;
import io.kubepods.ends.termination.TerminationCause;
import io.kubepods.measure.Known;
import io.kubepods.model.kubelet.ContainerExit;
import io.kubepods.model.kubelet.Lifecycle.RestartPolicy;
import io.kubepods.model.kubelet.Pod;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Turns the records of ends into problems. */
public final class EndProblems {
    /** An end has its full severity for this long. */
    public static final Duration JUST_NOW = Duration.ofMinutes(10);

    private static final Duration LATELY = Duration.ofHours(1);

    /** An end of at most this severity was planned, and is over when the pod runs again. */
    private static final int PLANNED = 10;

    private static final int UNEXPLAINED = 50;

    private EndProblems() {}

    /** What has become of a container or pod since its end. */
    public enum Since {
        DOWN,
        RUNS_AGAIN,
        SUCCEEDED
    }

    /**
     * @param pod the one that had this end; null if the API does not have it
     * @param runs true if a container that the end concerns runs now
     */
    public static Since since(Termination end, @Nullable Pod pod, boolean runs) {
        if (end.disruption() != null) {
            return Since.DOWN;
        }
        if (pod != null && hasSucceeded(end, pod)) {
            return Since.SUCCEEDED;
        }
        boolean isMissed = !runs && (pod == null || !(wasRestarted(end, pod) || wasEphemeral(end, pod)));
        return isMissed ? Since.DOWN : Since.RUNS_AGAIN;
    }

    private static boolean wasEphemeral(Termination end, Pod pod) {
        return end.containers().stream()
                .anyMatch(
                        each -> pod.containers().containsKey(each.containerId()) && pod.isEphemeral(each.container()));
    }

    /** A sidecar cannot succeed by itself, because the kubelet stops it. */
    private static boolean hasSucceeded(Termination end, Pod pod) {
        if (end.containers().isEmpty()) {
            return pod.hasCompleted();
        }
        String name = end.containers().get(0).container();
        if (isServer(pod, name)) {
            return false;
        }
        return (end.cause() != TerminationCause.EXITED && pod.hasSucceeded(name))
                || (pod.hasCompleted() && pod.info().spec().container(name).sidecar() && !end.isSlowDeletion());
    }

    /** Such a container has no work to complete. If it answers the SIGTERM of a deletion with 0, the pod's phase is Succeeded all the same. */
    private static boolean isServer(Pod pod, String name) {
        return pod.lifecycle().container(name).policy() == RestartPolicy.ALWAYS
                && pod.info().spec().isMain(name);
    }

    /** If the container is down now, that is for a later end. */
    private static boolean wasRestarted(Termination end, Pod pod) {
        return pod.containers().entrySet().stream()
                .filter(each -> end.containers().stream()
                        .noneMatch(ended -> ended.containerId().equals(each.getKey())))
                .map(Map.Entry::getValue)
                .filter(each -> each.current() && end.concerns(each.name()))
                .flatMap(each -> Stream.ofNullable(each.startedAt()))
                .anyMatch(end.time()::isBefore);
    }

    /** Returns the problem of one end, with those from just before it. */
    public static Problem problem(Termination end) {
        return problem(end, bug -> {});
    }

    /** If a check has a bug, the next one decides. */
    private static Problem problem(Termination end, Consumer<RuntimeException> onFailure) {
        EndedContainer only = end.disruption() == null && !end.containers().isEmpty()
                ? end.containers().get(0)
                : null;
        OomIncident oom = end.oom();
        String container = only != null ? only.container() : oom == null ? null : Known.text(oom.container());
        Facts facts = Facts.ofEnd(end, container);
        Problem.Builder verdict = Problem.titled(
                        "ended with the cause " + end.cause().label())
                .id(Ended.ID)
                .severity(UNEXPLAINED);
        String failure = "";
        for (Check check : Catalogue.CHECKS) {
            Check.Result result = Catalogue.scope(check) == Check.Scope.END
                    ? Diagnosis.run(check, facts, onFailure)
                    : Check.Result.FINE;
            Problem found = result.problem();
            if (found != null) {
                verdict = found.toBuilder().id(check.kind().id());
                break;
            }
            failure = result.notChecked() == null ? failure : "Not checked: " + result.notChecked() + ".";
        }
        Problem problem = verdict.evidence(failure)
                .container(container, only == null ? null : only.containerId())
                .time(end.time())
                .build();
        return problem.toBuilder()
                .before(before(end).stream()
                        .filter(each -> !Catalogue.explains(problem, each))
                        .toList())
                .build();
    }

    /** Runs the checks on the facts from just before the end. */
    public static List<Problem> before(Termination end) {
        Stream<Facts> containers = end.measurements().stream().map(each -> Facts.ofEnd(end, each.container()));
        return Diagnosis.of(
                        Stream.concat(Stream.of(Facts.ofEnd(end, null)), containers)
                                .toList(),
                        List.of())
                .problems();
    }

    /**
     * Returns one problem for each kind of end, with a count. Its severity falls with its age.
     *
     * @param ends of one pod, the newest first
     */
    public static List<Problem> summarize(
            List<Termination> ends,
            Instant now,
            Function<Termination, Since> since,
            Consumer<RuntimeException> onFailure) {
        Map<List<?>, Problem> byKind = new LinkedHashMap<>();
        for (Termination end : ends) {
            Problem problem = problem(end, onFailure);
            Problem aged = problem.toBuilder()
                    .severity(aged(problem.severity(), Duration.between(end.time(), now), since.apply(end)))
                    .build();
            byKind.merge(
                    kindOf(end, problem),
                    aged,
                    (last, earlier) -> last.toBuilder().count(last.count() + 1).build());
        }
        return List.copyOf(byKind.values());
    }

    private static List<?> kindOf(Termination end, Problem problem) {
        OomIncident oom = end.cause() == TerminationCause.OOM ? end.oom() : null;
        List<Integer> codes = end.containers().stream()
                .flatMap(each -> Stream.ofNullable(each.exit()))
                .map(ContainerExit::code)
                .toList();
        return Arrays.asList(problem.id(), problem.container(), oom == null ? codes : oom.cause());
    }

    private static double aged(int severity, Duration age, Since since) {
        boolean isOver = severity <= PLANNED || age.compareTo(LATELY) >= 0;
        if (since == Since.SUCCEEDED || (since == Since.RUNS_AGAIN && isOver)) {
            return 0;
        }
        return age.compareTo(JUST_NOW) < 0 ? severity : severity / 2.0;
    }
}
