package io.kubepods.diagnosis.problems;

import io.kubepods.diagnosis.problems.checks.termination.Terminated;
import io.kubepods.diagnosis.problems.checks.termination.Exited;
import io.kubepods.oom.OomIncident;
import io.kubepods.termination.TerminatedContainer;
import io.kubepods.termination.Recovery;
import io.kubepods.termination.Termination;
import io.kubepods.termination.TerminationCause;
import io.kubepods.linux.cgroup.Value;
import io.kubepods.measure.Known;
import io.kubepods.model.kubelet.ContainerExit;
import io.kubepods.model.kubelet.Pod;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Turns the records of ends into problems. */
public final class TerminationProblems {
    /** An end has its full severity for this long. */
    public static final Duration JUST_NOW = Duration.ofMinutes(10);

    private static final Duration LATELY = Duration.ofHours(1);

    /** An end of at most this severity was planned, and is over when the pod runs again. */
    private static final int PLANNED = 10;

    /** Workers that the kernel kills within this time are no loop. */
    public static final Duration TOGETHER = Duration.ofSeconds(1);

    private static final int UNEXPLAINED = 50;

    private TerminationProblems() {}

    /** What has become of a container or pod since its end. */
    public enum Since {
        DOWN,
        /** It runs, but is in a crash loop. */
        LOOPS,
        RUNS_AGAIN,
        /** See {@link Recovery}. */
        OVER
    }

    /**
     * @param pod the one that had this end; null if the API does not have it
     * @param runs true if a container that the end concerns runs now
     */
    public static Since since(Termination end, @Nullable Pod pod, boolean runs, Instant now) {
        if (end.isOver() != null || (pod != null && Recovery.isOver(end, pod, now))) {
            return Since.OVER;
        }
        if (end.disruption() != null
                || (!runs && (pod == null || !(wasRestarted(end, pod) || wasEphemeral(end, pod))))) {
            return Since.DOWN;
        }
        return pod != null && isLoop(end, pod) ? Since.LOOPS : Since.RUNS_AGAIN;
    }

    /** The earlier ends may have no record. */
    private static boolean isLoop(Termination end, Pod pod) {
        return end.containers().stream()
                .anyMatch(each -> each.ended()
                        && pod.restarts(each.container()) > 2
                        && each.startedAt() != null
                        && each.startedAt().plus(JUST_NOW).isAfter(end.time()));
    }

    private static boolean wasEphemeral(Termination end, Pod pod) {
        return end.containers().stream()
                .anyMatch(
                        each -> pod.containers().containsKey(each.containerId()) && pod.isEphemeral(each.container()));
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
        return problem(end, _ -> {});
    }

    /** If a check has a bug, the next one decides. */
    private static Problem problem(Termination end, Consumer<Bug> onFailure) {
        TerminatedContainer only = end.disruption() == null && !end.containers().isEmpty()
                ? end.containers().getFirst()
                : null;
        String container = Known.text(end.container());
        Facts facts = Facts.ofEnd(end, container);
        Problem.Builder verdict = Problem.titled(
                        "ended with the cause " + end.cause().label())
                .id(Terminated.ID)
                .severity(UNEXPLAINED);
        String failure = "";
        for (Check check : Catalogue.CHECKS) {
            Check.Result result = Catalogue.kind(check).scope() == Check.Scope.END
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
        Cause cause = problem.cause().is(Cause.Kind.UNKNOWN) ? cause(end, only) : problem.cause();
        List<Problem> before = before(end, onFailure).stream()
                .filter(each -> !Catalogue.explains(problem, each))
                .toList();
        return Acceptance.apply(problem.toBuilder().cause(cause).before(before).build(), end.acceptedIds());
    }

    private static Cause cause(Termination end, @Nullable TerminatedContainer container) {
        OomIncident oom = end.cause() == TerminationCause.OOM ? end.oom() : null;
        if (oom != null) {
            return new Cause(
                    Cause.Kind.MEMORY_LIMIT,
                    oom.cause().label() + (Value.isNumber(oom.limitBytes()) ? " " + oom.limitBytes() : ""));
        }
        ContainerExit exit = container == null ? null : container.exit();
        return exit == null ? Cause.UNKNOWN : new Cause(Cause.Kind.EXIT_CODE, Integer.toString(exit.code()));
    }

    /** Runs the checks on the facts from just before the end. */
    public static List<Problem> before(Termination end) {
        return before(end, _ -> {});
    }

    private static List<Problem> before(Termination end, Consumer<Bug> onFailure) {
        Stream<Facts> containers = end.measurements().stream().map(each -> Facts.ofEnd(end, each.container()));
        return Diagnosis.of(
                        Stream.concat(Stream.of(Facts.ofEnd(end, null)), containers)
                                .toList(),
                        List.of(),
                        onFailure)
                .problems();
    }

    /**
     * A termination with its verdict.
     *
     * @param problem as it was at the time of the termination
     * @param severity now. It falls with the age
     */
    public record Judged(Termination end, Problem problem, double severity) {}

    /** @param ends of one pod, the newest first */
    public static List<Judged> judge(
            List<Termination> ends, Instant now, Function<Termination, Since> since, Consumer<Bug> onFailure) {
        List<Judged> all = new ArrayList<>();
        for (Termination end : ends) {
            Problem problem = problem(end, onFailure);
            Since state = since.apply(end);
            if (state == Since.RUNS_AGAIN && isRepeated(end, problem, ends)) {
                state = Since.LOOPS;
            }
            all.add(new Judged(end, problem, aged(problem.severity(), Duration.between(end.time(), now), state)));
        }
        return all;
    }

    /** Returns one problem for each kind of end, with a count. */
    public static List<Problem> summarize(List<Judged> ends) {
        Map<List<?>, Problem> byKind = new LinkedHashMap<>();
        for (Judged each : ends) {
            byKind.merge(
                    kindOf(each.end, each.problem),
                    each.problem.toBuilder().severity(each.severity).build(),
                    (last, earlier) -> last.toBuilder()
                            .severity(Math.max(last.severity(), earlier.severity()))
                            .count(last.count() + 1)
                            .build());
        }
        return List.copyOf(byKind.values());
    }

    /** A program that waits for its database often fails twice. */
    private static boolean isRepeated(Termination end, Problem problem, List<Termination> all) {
        long earlier = all.stream()
                .filter(other -> other.cause() == end.cause()
                        && !other.time().plus(TOGETHER).isAfter(end.time())
                        && other.time().plus(LATELY).isAfter(end.time()))
                .count();
        boolean isOwnExit =
                end.cause() == TerminationCause.ERROR || problem.id().equals(Exited.ID);
        return earlier > (isOwnExit ? 1 : 0);
    }

    private static List<?> kindOf(Termination end, Problem problem) {
        OomIncident oom = end.cause() == TerminationCause.OOM ? end.oom() : null;
        List<Integer> codes = end.containers().stream()
                .flatMap(each -> Stream.ofNullable(each.exit()))
                .map(ContainerExit::code)
                .toList();
        return Arrays.asList(problem.id(), problem.container(), oom == null ? codes : problem.cause());
    }

    private static double aged(int severity, Duration age, Since since) {
        boolean isOver = severity <= PLANNED || age.compareTo(LATELY) >= 0;
        if (since == Since.OVER || (since != Since.DOWN && isOver)) {
            return 0;
        }
        if (age.compareTo(JUST_NOW) >= 0) {
            return severity / 2.0;
        }
        // A single end is a warning if the container runs again. It still comes before all other warnings.
        return since == Since.RUNS_AGAIN && severity >= Problem.CRITICAL
                ? Problem.CRITICAL - 1 - (100 - severity) / 10.0
                : severity;
    }
}
