package io.kubepods.diagnosis.checks.ends;

import io.kubepods.diagnosis.Check;
import io.kubepods.diagnosis.Facts;
import io.kubepods.diagnosis.Problem;
import io.kubepods.kubelet.Lifecycle;
import java.util.Objects;

public final class Stopped implements Check {
    @Override
    public Kind kind() {
        return new Kind(
                "stopped",
                Scope.END,
                "Kubernetes stopped the pod for another reason: a taint, a deadline, the node's shutdown or a failed admission.",
                "The verdict quotes Kubernetes' reason.");
    }

    @Override
    public Result run(Facts facts) {
        Lifecycle.Disruption disruption = Objects.requireNonNull(facts.end()).disruption();
        if (disruption == null) {
            return Result.FINE;
        }
        return Result.of(Problem.titled("stopped by Kubernetes: " + disruption.reason())
                .severity(30)
                .evidence(quote(disruption))
                .fix("Look at the Events of the pod and of its node.")
                .fixedBy(Problem.OPERATOR));
    }

    static String quote(Lifecycle.Disruption disruption) {
        return disruption.message().isEmpty()
                ? ""
                : "Kubernetes says: " + disruption.message().replaceFirst("\\.?$", ".");
    }
}
