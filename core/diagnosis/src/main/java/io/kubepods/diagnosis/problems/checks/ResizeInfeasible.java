package io.kubepods.diagnosis.problems.checks;

import io.kubepods.diagnosis.problems.Check;
import io.kubepods.diagnosis.problems.Facts;
import io.kubepods.diagnosis.problems.Problem;
import io.kubepods.diagnosis.problems.Trait;
import io.kubepods.model.kubelet.Resize;

/** Reports an in-place resize that the kubelet has rejected for good. */
public final class ResizeInfeasible implements Check {
    public static final String ID = "resize_infeasible";

    private static final String FIX = "Undo the resize, or replace the pod.";

    @Override
    public Kind kind() {
        return new Kind(ID, Scope.POD, "The kubelet has rejected a resize of the pod for good.", FIX)
                .with(Trait.OF_SPEC);
    }

    @Override
    public Result run(Facts facts) {
        if (facts.spec().resize() != Resize.INFEASIBLE) {
            return Result.FINE;
        }
        return Result.of(Problem.titled("a resize is infeasible on this node")
                .severity(30)
                .evidence("The kubelet will not try again. The old requests and limits still apply.")
                .fix(FIX));
    }
}
