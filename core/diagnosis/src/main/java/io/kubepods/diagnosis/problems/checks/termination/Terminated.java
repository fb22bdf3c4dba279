package io.kubepods.diagnosis.problems.checks.termination;

import io.kubepods.diagnosis.problems.Check;
import io.kubepods.diagnosis.problems.Facts;
import io.kubepods.diagnosis.problems.Problem;
import io.kubepods.diagnosis.problems.Trait;
import io.kubepods.termination.TerminatedContainer;
import java.util.Objects;

/** Reports every termination that no other check explains, so it must be the last check of terminations. */
public final class Terminated implements Check {
    public static final String ID = "ended";

    private static final String FIX = "Look at its log, and at the Events of the pod and of its node.";

    @Override
    public Kind kind() {
        return new Kind(
                        ID,
                        Scope.END,
                        "The pod's status does not say how the container ended, for example after a restart of the node.",
                        FIX)
                .with(Trait.OF_PROGRAM);
    }

    @Override
    public Result run(Facts facts) {
        Problem.Builder problem = Problem.titled("ended, but the pod's status does not say how")
                .severity(30)
                .fix(FIX);
        for (TerminatedContainer container : Objects.requireNonNull(facts.end()).containers()) {
            ExitEvidence.add(problem, facts, container)
                    .evidence(
                            container.watched() ? "" : "The agent was not running then; the node may have restarted.");
        }
        return Result.of(problem);
    }
}
