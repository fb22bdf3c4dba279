package io.kubepods.diagnosis.problems.checks.termination;

import io.kubepods.diagnosis.problems.Check;
import io.kubepods.diagnosis.problems.Facts;
import io.kubepods.diagnosis.problems.Problem;
import io.kubepods.termination.TerminationCause;
import java.util.Objects;

/** Reports a pod that was stopped to make room for a pod with a higher priority. */
public final class Preempted implements Check {
    private static final String FIX = "Give it a higher priority, or add capacity to the cluster.";

    @Override
    public Kind kind() {
        return new Kind(
                "preempted",
                Scope.END,
                "The scheduler or the kubelet ended the pod to make room for one with a higher priority.",
                FIX);
    }

    @Override
    public Result run(Facts facts) {
        if (Objects.requireNonNull(facts.end()).cause() != TerminationCause.PREEMPTED) {
            return Result.FINE;
        }
        return Result.of(Problem.titled("preempted by a pod with a higher priority")
                .severity(30)
                .fix(FIX));
    }
}
