package io.kubepods.diagnosis.checks.ends;

import io.kubepods.diagnosis.Check;
import io.kubepods.diagnosis.Facts;
import io.kubepods.diagnosis.Problem;
import io.kubepods.diagnosis.Trait;
import io.kubepods.ends.termination.EndedContainer;
import io.kubepods.ends.termination.TerminationCause;

public final class Exited implements Check {
    public static final String ID = "exited";

    private static final String FIX = "Keep the program in the foreground, or run it as a Job.";

    @Override
    public Kind kind() {
        return new Kind(
                        ID,
                        Scope.END,
                        "The container exited with code 0, but its restart policy says that it should keep running.",
                        FIX)
                .with(Trait.IN_LAST_LOG, Trait.OF_PROGRAM);
    }

    @Override
    public Result run(Facts facts) {
        EndedContainer container = ExitEvidence.container(facts, TerminationCause.EXITED);
        if (container == null) {
            return Result.FINE;
        }
        Problem.Builder problem = Problem.titled("exited with code 0, although it should keep running")
                .severity(30)
                .fix(FIX);
        return Result.of(ExitEvidence.add(problem, facts, container));
    }
}
