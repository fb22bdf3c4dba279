package io.kubepods.diagnosis.problems.checks.termination;

import io.kubepods.diagnosis.problems.Alert;
import io.kubepods.diagnosis.problems.Check;
import io.kubepods.diagnosis.problems.Facts;
import io.kubepods.diagnosis.problems.Problem;
import io.kubepods.diagnosis.problems.Step;
import io.kubepods.diagnosis.problems.TerminationProblems;
import io.kubepods.diagnosis.problems.Trait;
import io.kubepods.diagnosis.problems.Trigger;
import io.kubepods.model.kubelet.Lifecycle;
import io.kubepods.termination.TerminatedContainer;
import io.kubepods.termination.Termination;
import io.kubepods.termination.TerminationCause;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Reports a container that was probably killed after a failed liveness or startup probe. The kubelet then sends
 * SIGTERM, which a program can answer with any exit code. Only Events prove that a probe has failed.
 */
public final class ProbeFailed implements Check {
    public static final String ID = "probe_failed";
    /** The advice for a slow container if the probe's output is not known. */
    public static final String MORE_PATIENCE =
            "A startup probe also helps if it starts slowly, and a higher timeoutSeconds if it answers late.";

    /** The lowest severity of a problem that is likely to make a probe miss its timeout several times in a row. */
    private static final int MIN_SLOW_SEVERITY = 15;

    @Override
    public Kind kind() {
        return new Kind(
                        ID,
                        Scope.END,
                        "The kubelet killed the container, because its liveness or startup probe failed. The agent cannot prove this. It suspects a probe if the container was killed by a signal or exited with 0, or if it was very slow and its exit code is lost. A slow container with another exit code gets the problem `error`, with the probe as a suspicion. The plugin proves or refutes it with the pod's Events.",
                        "If the container was slow, fix that or raise the probe's `timeoutSeconds`. For a slow start, raise the startup probe's `failureThreshold`.")
                .with(
                        Trait.KILLED_BY_KUBELET,
                        Trait.MAY_BE_UNPROVEN,
                        Trait.IN_LAST_LOG,
                        Trait.IN_CURRENT_LOG,
                        Trait.OF_PROGRAM)
                .alerts(
                        Trigger.at(Alert.RESTARTS_WHILE_THROTTLED, 2).onlyIf(ProbeFailed::lackedCpu),
                        Trigger.CRASH_LOOP);
    }

    @Override
    public Result run(Facts facts) {
        Termination termination = Objects.requireNonNull(facts.end());
        TerminatedContainer container = ExitEvidence.container(
                facts, TerminationCause.KILLED, TerminationCause.EXITED, TerminationCause.UNKNOWN);
        if (container == null || !mayHaveFailedProbe(container)) {
            return Result.FINE;
        }
        Optional<Problem> slowness = slowness(TerminationProblems.before(termination));
        if (slowness.isEmpty() && termination.cause() == TerminationCause.UNKNOWN) {
            return Result.FINE;
        }
        Lifecycle.Probe probe = container.probes().getFirst();
        Problem.Builder problem = Problem.titled("ended" + ExitEvidence.withCode(container)
                        + ", probably after a failed " + probe.type() + " probe")
                .severity(80);
        ExitEvidence.add(problem, facts, container);
        container.probes().forEach(each -> problem.evidence(probeSentence(each)));

        if (slowness.isEmpty()) {
            return Result.of(problem.suspicion("The probe failed. Only the pod's Events can prove that.")
                    .fix(fix(probe, null)));
        }
        Problem slow = slowness.get();
        return Result.of(
                problem.suspicion("It was too slow to " + (probe.isStartup() ? "start in time" : "answer the probe")
                                + ". Only the pod's Events can prove that.")
                        .fix(fix(probe, slow))
                        .fixedBy(slow.fixedBy())
                        .lacks(slow.resource())
                        .chart(slow.chart()));
    }

    private static boolean mayHaveFailedProbe(TerminatedContainer container) {
        return !container.probes().isEmpty() && container.earlierOomKills() == null;
    }

    /**
     * Returns true if a probe may explain an exit with an error. Some programs answer SIGTERM in that way, but most such exits have another cause.
     *
     * @param before the container's problems from just before its termination
     */
    public static boolean mayExplainError(TerminatedContainer container, List<Problem> before) {
        return mayHaveFailedProbe(container) && slowness(before).isPresent();
    }

    private static boolean lackedCpu(Termination termination) {
        return termination.containers().stream().anyMatch(TerminatedContainer::lackedCpu);
    }

    private static String probeSentence(Lifecycle.Probe probe) {
        if (!probe.isStartup()) {
            return "It has a " + probe.type() + " probe with a timeout of " + probe.timeoutSeconds() + " s.";
        }
        return "Its startup probe allows " + probe.allowance() + ".";
    }

    private static List<Step> fix(Lifecycle.Probe probe, @Nullable Problem slow) {
        List<Step> steps = new ArrayList<>(slow == null ? List.of() : slow.steps());
        if (probe.isStartup()) {
            steps.addFirst(
                    new Step.Advice("If it needs more time to start, raise the startup probe's failureThreshold."));
        } else {
            steps.add(new Step.Advice(
                    slow == null ? "Find out why the program does not pass the probe." : MORE_PATIENCE));
        }
        return steps;
    }

    /** Returns the problem from before a termination that can have made a probe time out. */
    public static Optional<Problem> slowness(List<Problem> before) {
        return before.stream()
                .filter(each -> each.has(Trait.SLOWS_PROGRAM) && each.severity() >= MIN_SLOW_SEVERITY)
                .findFirst();
    }
}
