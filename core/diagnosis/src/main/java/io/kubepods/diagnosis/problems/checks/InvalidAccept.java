package io.kubepods.diagnosis.problems.checks;

import io.kubepods.diagnosis.problems.Acceptance;
import io.kubepods.diagnosis.problems.Check;
import io.kubepods.diagnosis.problems.Facts;
import io.kubepods.diagnosis.problems.Problem;
import io.kubepods.model.kubelet.Pod;
import java.util.List;

/** Reports unknown names in the annotation with which a pod accepts problems. */
public final class InvalidAccept implements Check {
    public static final String ID = "invalid_accept";

    private static final String FIX =
            "Correct the annotation in the pod's template. It takes the ids of problems and the names of alerts.";

    @Override
    public Kind kind() {
        return new Kind(
                ID,
                Scope.POD,
                "A name in the annotation `" + Pod.ACCEPT + "` matches no problem. The other names still apply.",
                FIX);
    }

    @Override
    public Result run(Facts facts) {
        Pod pod = facts.pod();
        List<String> errors = pod == null || pod.accepted().isEmpty() ? List.of() : Acceptance.errors(pod.accepted());
        if (errors.isEmpty()) {
            return Result.FINE;
        }
        Problem.Builder problem = Problem.titled("an annotation accepts an unknown problem")
                .severity(InvalidThreshold.SEVERITY)
                .fix(FIX);
        errors.forEach(problem::evidence);
        return Result.of(problem);
    }
}
