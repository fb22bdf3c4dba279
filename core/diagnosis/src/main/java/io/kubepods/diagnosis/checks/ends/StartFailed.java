package io.kubepods.diagnosis.checks.ends;

import io.kubepods.diagnosis.Check;
import io.kubepods.diagnosis.Facts;
import io.kubepods.diagnosis.Problem;
import io.kubepods.diagnosis.Trait;
import io.kubepods.diagnosis.Trigger;
import io.kubepods.ends.termination.EndedContainer;
import io.kubepods.ends.termination.TerminationCause;
import io.kubepods.model.kubelet.ContainerExit;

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
        EndedContainer container = ExitEvidence.container(facts, TerminationCause.ERROR);
        ContainerExit exit = container == null ? null : container.exit();
        if (exit == null || !exit.isStartError()) {
            return Result.FINE;
        }
        return Result.of(Problem.titled("could not start").severity(80).fix("Check its command, image and mounts."));
    }
}
