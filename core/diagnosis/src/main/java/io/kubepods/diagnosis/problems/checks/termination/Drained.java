package io.kubepods.diagnosis.problems.checks.termination;

import io.kubepods.diagnosis.problems.Check;
import io.kubepods.diagnosis.problems.Facts;
import io.kubepods.diagnosis.problems.Problem;
import io.kubepods.diagnosis.problems.Trait;
import io.kubepods.termination.Termination;
import io.kubepods.termination.TerminationCause;
import java.util.Objects;

/** Reports a pod that was removed through the eviction API, as by kubectl drain. */
public final class Drained implements Check {
    private static final String FIX = "This is usually planned. A PodDisruptionBudget limits how many pods go at once.";

    @Override
    public Kind kind() {
        return new Kind("drained", Scope.END, "The pod was removed through the eviction API.", FIX)
                .with(Trait.SHARED_BY_NODE);
    }

    @Override
    public Result run(Facts facts) {
        Termination termination = Objects.requireNonNull(facts.end());
        if (termination.cause() != TerminationCause.DRAINED) {
            return Result.FINE;
        }
        Problem.Builder problem = Problem.titled("drained through the eviction API")
                .severity(10)
                .evidence("kubectl drain, autoscalers and deschedulers use this API.")
                .fix(FIX)
                .fixedBy(Problem.OPERATOR);
        return Result.of(GracePeriodExceeded.addTo(problem, termination));
    }
}
