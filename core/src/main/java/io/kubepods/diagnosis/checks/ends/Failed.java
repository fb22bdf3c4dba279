package io.kubepods.diagnosis.checks.ends;

import io.kubepods.diagnosis.Check;
import io.kubepods.diagnosis.Facts;
import io.kubepods.diagnosis.Problem;
import io.kubepods.ends.termination.EndedContainer;
import io.kubepods.ends.termination.TerminationCause;

public final class Failed implements Check {
    public static final String ID = "error";

    @Override
    public Kind kind() {
        return new Kind(
                ID,
                Scope.END,
                "The program exited with an error, or crashed.",
                "Read its log. The plugin shows its termination message.");
    }

    @Override
    public Result run(Facts facts) {
        EndedContainer container = ExitEvidence.container(facts, TerminationCause.ERROR);
        if (container == null) {
            return Result.FINE;
        }
        Problem.Builder problem = Problem.titled("failed" + ExitEvidence.withCode(container))
                .severity(80)
                .fix("Read its log.");
        return Result.of(LimitEvidence.add(ExitEvidence.add(problem, facts, container), facts));
    }
}
