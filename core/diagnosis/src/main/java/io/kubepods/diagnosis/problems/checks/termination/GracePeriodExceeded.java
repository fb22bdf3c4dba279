package io.kubepods.diagnosis.problems.checks.termination;

import io.kubepods.diagnosis.problems.Check;
import io.kubepods.diagnosis.problems.Facts;
import io.kubepods.diagnosis.problems.Problem;
import io.kubepods.termination.Termination;
import java.util.Objects;

/** Reports a container of a deleted pod that was killed, because it still ran after its grace period. */
public final class GracePeriodExceeded implements Check {
    public static final String ID = "grace_period_exceeded";

    private static final String FIX =
            "Let the program end on SIGTERM. A shell as the first process does not pass the signal on: use exec."
                    + " If the program or its preStop hook needs more time, raise terminationGracePeriodSeconds.";

    @Override
    public Kind kind() {
        return new Kind(
                ID,
                Scope.END,
                "The pod was deleted, as in a rollout, and a container still ran at the end of the grace period. The kubelet killed it, which"
                        + " cuts off what it was doing. No metric counts these terminations.",
                FIX);
    }

    @Override
    public Result run(Facts facts) {
        Termination termination = Objects.requireNonNull(facts.end());
        if (!termination.isSlowDeletion()) {
            return Result.FINE;
        }
        return Result.of(Problem.titled("killed after its grace period of "
                        + termination.containers().getFirst().gracePeriodSeconds() + " s")
                .severity(15)
                .evidence("The pod was deleted, and the container did not end in time after SIGTERM.")
                .fix(FIX));
    }

    /** Adds the containers that were killed after their grace period to another problem, such as a drain. */
    static Problem.Builder addTo(Problem.Builder problem, Termination termination) {
        termination.containers().stream()
                .filter(each -> each.gracePeriodSeconds() != null)
                .forEach(each -> problem.evidence("Container " + each.container()
                        + " did not end after SIGTERM, and was killed after its grace period of "
                        + each.gracePeriodSeconds() + " s."));
        return problem;
    }
}
