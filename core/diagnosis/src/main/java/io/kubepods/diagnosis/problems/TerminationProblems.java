package io.kubepods.diagnosis.problems;

import io.kubepods.diagnosis.problems.checks.termination.Exited;
import io.kubepods.diagnosis.problems.checks.termination.Terminated;
import io.kubepods.linux.cgroup.Value;
import io.kubepods.measure.Known;
import io.kubepods.model.kubelet.ContainerExit;
import io.kubepods.model.kubelet.Pod;
import io.kubepods.oom.incident.OomIncident;
import io.kubepods.termination.Recovery;
import io.kubepods.termination.TerminatedContainer;
import io.kubepods.termination.Termination;
import io.kubepods.termination.TerminationCause;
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

/**
 * Turns the records of terminations into problems, whose severity falls with their age. For example, a single crash has
 * the severity 80. If the container runs again, that is 67 for ten minutes, then 40, and 0 after an hour.
 */
public final class TerminationProblems {
    /** The time for which a termination is new. After that, it has at most half of its full severity. */
    public static final Duration JUST_NOW = Duration.ofMinutes(10);

    private static final Duration RECENT = Duration.ofHours(1);

    /** The highest severity of a planned termination, which is over as soon as the pod runs again. */
    private static final int MAX_PLANNED_SEVERITY = 10;

    /** Workers that the kernel kills within this time are no loop. */
    public static final Duration TOGETHER = Duration.ofSeconds(1);

    private static final int UNEXPLAINED_SEVERITY = 50;

    private TerminationProblems() {}

    /** What has become of a container or pod since its termination. */
    public enum Since {
        DOWN,
        /** The container runs, but is in a crash loop. */
        LOOPS,
        RUNS_AGAIN,
        /** The cause is gone. See {@link Recovery}. */
        OVER
    }

    /**
     * Returns what has become of the container or pod since the termination.
     *
     * @param pod the pod that had the termination; null if the API does not have it
     * @param runs true if a container that the termination concerns runs now
     */
    public static Since since(Termination termination, @Nullable Pod pod, boolean runs, Instant now) {
        if (termination.isOver() != null || (pod != null && Recovery.isOver(termination, pod, now))) {
            return Since.OVER;
        }
        if (termination.disruption() != null) {
            return Since.DOWN;
        }
        boolean isUp = runs || (pod != null && (wasRestarted(termination, pod) || wasEphemeral(termination, pod)));
        if (!isUp) {
            return Since.DOWN;
        }
        return pod != null && isLoop(termination, pod) ? Since.LOOPS : Since.RUNS_AGAIN;
    }

    /** Returns true after a short run and three or more restarts. The earlier terminations may have no record. */
    private static boolean isLoop(Termination termination, Pod pod) {
        return termination.containers().stream()
                .anyMatch(each -> each.ended()
                        && pod.restarts(each.container()) > 2
                        && each.startedAt() != null
                        && each.startedAt().plus(JUST_NOW).isAfter(termination.time()));
    }

    private static boolean wasEphemeral(Termination termination, Pod pod) {
        return termination.containers().stream()
                .anyMatch(
                        each -> pod.containers().containsKey(each.containerId()) && pod.isEphemeral(each.container()));
    }

    /** Returns true if a new instance has started since. If that one is down, a later termination is the reason. */
    private static boolean wasRestarted(Termination termination, Pod pod) {
        return pod.containers().entrySet().stream()
                .filter(each -> termination.containers().stream()
                        .noneMatch(terminated -> terminated.containerId().equals(each.getKey())))
                .map(Map.Entry::getValue)
                .filter(each -> each.current() && termination.concerns(each.name()))
                .flatMap(each -> Stream.ofNullable(each.startedAt()))
                .anyMatch(termination.time()::isBefore);
    }

    /** Returns the problem of one termination, which includes the problems from just before it. */
    public static Problem problem(Termination termination) {
        return problem(termination, _ -> {});
    }

    private static Problem problem(Termination termination, Consumer<Bug> onFailure) {
        boolean isOfContainer =
                termination.disruption() == null && !termination.containers().isEmpty();
        TerminatedContainer instance = isOfContainer ? termination.containers().getFirst() : null;
        String container = Known.text(termination.container());
        Problem problem = firstMatch(termination, Facts.ofTermination(termination, container), onFailure)
                .container(container, instance == null ? null : instance.containerId())
                .time(termination.time())
                .build();
        Cause cause = problem.cause().is(Cause.Kind.UNKNOWN) ? limitOrExitCode(termination, instance) : problem.cause();
        List<Problem> before = before(termination, onFailure).stream()
                .filter(each -> !Catalogue.explains(problem, each))
                .toList();
        return Acceptance.apply(problem.toBuilder().cause(cause).before(before).build(), termination.acceptedIds());
    }

    /** Returns the problem of the first check that matches. If a check has a bug, the next check decides. */
    private static Problem.Builder firstMatch(Termination termination, Facts facts, Consumer<Bug> onFailure) {
        String failure = "";
        for (Check check : Catalogue.CHECKS) {
            Check.Result result = Catalogue.kind(check).scope() == Check.Scope.END
                    ? Diagnosis.run(check, facts, onFailure)
                    : Check.Result.FINE;
            Problem found = result.problem();
            if (found != null) {
                return found.toBuilder().id(check.kind().id()).evidence(failure);
            }
            if (result.notChecked() != null) {
                failure = "Not checked: " + result.notChecked() + ".";
            }
        }
        return Problem.titled("ended with the cause " + termination.cause().label())
                .id(Terminated.ID)
                .severity(UNEXPLAINED_SEVERITY)
                .evidence(failure);
    }

    private static Cause limitOrExitCode(Termination termination, @Nullable TerminatedContainer container) {
        OomIncident oom = termination.cause() == TerminationCause.OOM ? termination.oom() : null;
        if (oom != null) {
            return new Cause(
                    Cause.Kind.MEMORY_LIMIT,
                    oom.cause().label() + (Value.isNumber(oom.limitBytes()) ? " " + oom.limitBytes() : ""));
        }
        ContainerExit exit = container == null ? null : container.exit();
        return exit == null ? Cause.UNKNOWN : new Cause(Cause.Kind.EXIT_CODE, Integer.toString(exit.code()));
    }

    /** Runs the checks on the facts from just before the termination, and returns their problems. */
    public static List<Problem> before(Termination termination) {
        return before(termination, _ -> {});
    }

    private static List<Problem> before(Termination termination, Consumer<Bug> onFailure) {
        Stream<Facts> containers =
                termination.measurements().stream().map(each -> Facts.ofTermination(termination, each.container()));
        Facts pod = Facts.ofTermination(termination, /* container= */ null);
        List<Facts> all = Stream.concat(Stream.of(pod), containers).toList();
        return Diagnosis.of(all, List.of(), onFailure).problems();
    }

    /**
     * A termination with its problem.
     *
     * @param problem the problem with its full severity, as at the time of the termination
     * @param severity the current severity, which falls with the age
     */
    public record Judged(Termination end, Problem problem, double severity) {}

    /** Returns the problem and the current severity of each termination. Pass those of one pod, the newest first. */
    public static List<Judged> judge(
            List<Termination> terminations, Instant now, Function<Termination, Since> since, Consumer<Bug> onFailure) {
        List<Judged> all = new ArrayList<>();
        for (Termination termination : terminations) {
            Problem problem = problem(termination, onFailure);
            Since state = since.apply(termination);
            if (state == Since.RUNS_AGAIN && isRepeated(termination, problem, terminations)) {
                state = Since.LOOPS;
            }
            Duration age = Duration.between(termination.time(), now);
            all.add(new Judged(termination, problem, severityAtAge(problem.severity(), age, state)));
        }
        return all;
    }

    /** Returns one problem for each kind of termination, with a count and the highest current severity. */
    public static List<Problem> summarize(List<Judged> terminations) {
        Map<List<?>, Problem> byKind = new LinkedHashMap<>();
        for (Judged each : terminations) {
            byKind.merge(
                    groupKey(each.end, each.problem),
                    each.problem.toBuilder().severity(each.severity).build(),
                    (last, earlier) -> last.toBuilder()
                            .severity(Math.max(last.severity(), earlier.severity()))
                            .count(last.count() + 1)
                            .build());
        }
        return List.copyOf(byKind.values());
    }

    /** Returns true if the hour before had a termination with the same cause. A program's own exit needs two. */
    private static boolean isRepeated(Termination termination, Problem problem, List<Termination> all) {
        // A program that waits for its database often fails twice.
        long earlierCount = all.stream()
                .filter(other -> other.cause() == termination.cause()
                        && !other.time().plus(TOGETHER).isAfter(termination.time())
                        && other.time().plus(RECENT).isAfter(termination.time()))
                .count();
        boolean isOwnExit =
                termination.cause() == TerminationCause.ERROR || problem.id().equals(Exited.ID);
        return earlierCount > (isOwnExit ? 1 : 0);
    }

    private static List<?> groupKey(Termination termination, Problem problem) {
        OomIncident oom = termination.cause() == TerminationCause.OOM ? termination.oom() : null;
        List<Integer> codes = termination.containers().stream()
                .flatMap(each -> Stream.ofNullable(each.exit()))
                .map(ContainerExit::code)
                .toList();
        return Arrays.asList(problem.id(), problem.container(), oom == null ? codes : problem.cause());
    }

    private static double severityAtAge(int severity, Duration age, Since since) {
        boolean isOver = severity <= MAX_PLANNED_SEVERITY || age.compareTo(RECENT) >= 0;
        if (since == Since.OVER || (since != Since.DOWN && isOver)) {
            return 0;
        }
        if (age.compareTo(JUST_NOW) >= 0) {
            return severity / 2.0;
        }
        // A single termination is a warning if the container runs again. It still comes before all other warnings.
        return since == Since.RUNS_AGAIN && severity >= Problem.CRITICAL
                ? Problem.CRITICAL - 1 - (100 - severity) / 10.0
                : severity;
    }
}
