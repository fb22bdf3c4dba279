package io.kubepods.diagnosis.problems.checks.termination;

import io.kubepods.diagnosis.problems.Check;
import io.kubepods.diagnosis.problems.Facts;
import io.kubepods.diagnosis.problems.Problem;
import io.kubepods.diagnosis.problems.Trait;
import io.kubepods.diagnosis.problems.Trigger;
import io.kubepods.model.kubelet.ContainerExit;
import io.kubepods.termination.TerminatedContainer;
import io.kubepods.termination.TerminationCause;

/** Reports a container whose command the container runtime could not start. */
public final class StartFailed implements Check {
    public static final String ID = "start_failed";

    @Override
    public Kind kind() {
        return new Kind(
                        ID,
                        Scope.END,
                        "The container runtime could not start the container's command.",
                        "Check the command, the image and the mounts. The plugin shows the runtime's message.")
                .with(Trait.OF_PROGRAM)
                .alerts(Trigger.CRASH_LOOP);
    }

    @Override
    public Result run(Facts facts) {
        TerminatedContainer container = ExitEvidence.container(facts, TerminationCause.ERROR);
        ContainerExit exit = container == null ? null : container.exit();
        if (exit == null || !exit.isStartError()) {
            return Result.FINE;
        }
        return Result.of(Problem.titled("could not start").severity(80).fix("Check its command, image and mounts."));
    }
}
