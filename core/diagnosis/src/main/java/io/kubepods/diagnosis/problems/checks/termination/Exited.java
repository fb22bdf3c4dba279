package io.kubepods.diagnosis.problems.checks.termination;

import io.kubepods.diagnosis.problems.Check;
import io.kubepods.diagnosis.problems.Facts;
import io.kubepods.diagnosis.problems.Problem;
import io.kubepods.diagnosis.problems.Trait;
import io.kubepods.diagnosis.problems.Trigger;
import io.kubepods.termination.Recovery;
import io.kubepods.termination.TerminatedContainer;
import io.kubepods.termination.Termination;
import io.kubepods.termination.TerminationCause;
import java.util.Objects;
import java.util.stream.Stream;

/** Reports a container that exited with code 0, although it should keep running. */
public final class Exited implements Check {
    public static final String ID = "exited";

    private static final String FIX = "Keep the program in the foreground, or run it as a Job.";

    @Override
    public Kind kind() {
        return new Kind(
                        ID,
                        Scope.END,
                        "The container exited with code 0, but its restart policy says that it should keep running. After a run of less than ten minutes, this counts as a crash.",
                        FIX)
                .with(Trait.IN_LAST_LOG, Trait.OF_PROGRAM)
                .alerts(Trigger.CRASH_LOOP.onlyIf(Exited::wasBrief));
    }

    @Override
    public Result run(Facts facts) {
        TerminatedContainer container = ExitEvidence.container(facts, TerminationCause.EXITED);
        if (container == null) {
            return Result.FINE;
        }
        Problem.Builder problem = Problem.titled("exited with code 0, although it should keep running")
                .severity(wasBrief(Objects.requireNonNull(facts.end())) ? Failed.SEVERITY : 30)
                .fix(FIX);
        return Result.of(ExitEvidence.add(problem, facts, container));
    }

    /** Returns true if this exit makes the kubelet's back-off grow. After a longer run, the restart is immediate. */
    private static boolean wasBrief(Termination termination) {
        return termination.containers().stream()
                .flatMap(each -> Stream.ofNullable(each.startedAt()))
                .anyMatch(start -> start.plus(Recovery.LOOP_OVER).isAfter(termination.time()));
    }
}
