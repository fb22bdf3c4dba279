package io.kubepods.diagnosis.problems.checks;

import io.kubepods.diagnosis.problems.Check;
import io.kubepods.diagnosis.problems.Facts;
import io.kubepods.diagnosis.problems.Problem;
import io.kubepods.model.kubelet.Pod;
import java.util.List;

/** Reports an annotation that sets an invalid threshold for an alert. */
public final class InvalidThreshold implements Check {
    private static final String FIX = "Correct the annotation in the pod's template.";

    /** The lowest severity of a problem. A note would not show in the dashboards. */
    static final int SEVERITY = 1;

    @Override
    public Kind kind() {
        return new Kind(
                "invalid_threshold",
                Scope.POD,
                "The annotation `" + Pod.DELAY_THRESHOLD + "` or `" + Pod.MEMORY_THRESHOLD
                        + "` has an invalid value. The agent uses its default.",
                FIX);
    }

    @Override
    public Result run(Facts facts) {
        List<String> errors = facts.thresholds().errors();
        if (errors.isEmpty()) {
            return Result.FINE;
        }
        Problem.Builder problem = Problem.titled("an annotation has an invalid threshold, so the default applies")
                .severity(SEVERITY)
                .fix(FIX);
        errors.forEach(problem::evidence);
        return Result.of(problem);
    }
}
