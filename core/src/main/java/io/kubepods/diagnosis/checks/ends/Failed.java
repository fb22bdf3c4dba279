package io.kubepods.diagnosis.checks.ends;

import io.kubepods.diagnosis.Check;
import io.kubepods.diagnosis.Facts;
import io.kubepods.diagnosis.Problem;
import io.kubepods.diagnosis.Trait;
import io.kubepods.ends.termination.EndedContainer;
import io.kubepods.ends.termination.TerminationCause;
import io.kubepods.model.kubelet.ContainerExit;

public final class Failed implements Check {
    public static final String ID = "error";

    @Override
    public Kind kind() {
        return new Kind(
                        ID,
                        Scope.END,
                        "The program exited with an error, or crashed.",
                        "Run `explain`. It shows the cause from the log, and what the last rollout has changed.")
                .with(Trait.IN_LAST_LOG, Trait.OF_PROGRAM);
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
        ContainerExit exit = container.exit();
        if (exit != null) {
            ExitCodes.explain(
                    problem, exit.code(), facts.measured().runtimeOrUnknown().name());
        }
        return Result.of(LimitEvidence.add(ExitEvidence.add(problem, facts, container), facts));
    }
}
