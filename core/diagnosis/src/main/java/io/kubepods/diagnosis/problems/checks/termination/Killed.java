package io.kubepods.diagnosis.problems.checks.termination;

import io.kubepods.diagnosis.problems.Alert;
import io.kubepods.diagnosis.problems.Check;
import io.kubepods.diagnosis.problems.Facts;
import io.kubepods.diagnosis.problems.Problem;
import io.kubepods.diagnosis.problems.Trait;
import io.kubepods.diagnosis.problems.Trigger;
import io.kubepods.termination.TerminatedContainer;
import io.kubepods.termination.Termination;
import io.kubepods.termination.TerminationCause;

/** Reports a container with the exit code of SIGKILL or SIGTERM, if no earlier check explains that. */
public final class Killed implements Check {
    public static final String ID = "killed";

    private static final String FIX = "Read its log and the pod's Events.";

    @Override
    public Kind kind() {
        return new Kind(
                        ID,
                        Scope.END,
                        "The container ended with the exit code of SIGKILL or SIGTERM, but no OOM kill or probe explains it.",
                        FIX)
                .with(Trait.IN_LAST_LOG)
                .alerts(Trigger.at(Alert.OOM, 1).onlyIf(Termination::isSuspectedOom), Trigger.CRASH_LOOP);
    }

    @Override
    public Result run(Facts facts) {
        TerminatedContainer container = ExitEvidence.container(facts, TerminationCause.KILLED);
        if (container == null) {
            return Result.FINE;
        }
        Problem.Builder problem = Problem.titled("ended" + ExitEvidence.withCode(container))
                .severity(80)
                .suspicion("A process sent that signal, or the program exited with this code by itself.")
                .fix(FIX);
        if (container.earlierOomKills() != null) {
            problem.suspicion("It was OOM-killed. The counters do not say which termination that was.")
                    .fix("Compare its memory with its limits.memory. The agent will see the next kill.");
        }
        return Result.of(ExitEvidence.add(problem, facts, container));
    }
}
