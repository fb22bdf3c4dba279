package io.kubepods.diagnosis.problems.checks.limits;

import io.kubepods.diagnosis.problems.Edit;
import io.kubepods.diagnosis.problems.Facts;
import io.kubepods.diagnosis.problems.Problem;
import io.kubepods.measure.node.Measurements;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Names zombies as the cause if those of one container take half of a limit of threads. */
final class Zombies {
    private Zombies() {}

    /**
     * Adds the zombies as evidence, and replaces the fix. {@code isShared} is true if the limit covers the pod's other
     * containers too.
     */
    static Problem.Builder addTo(Problem.Builder problem, Facts facts, @Nullable Long limit, boolean isShared) {
        for (Measurements each : isShared ? facts.running() : List.of(facts.measured())) {
            Long zombies = each.limitsOrUnknown().zombies();
            if (zombies != null && limit != null && zombies > 1 && 2 * zombies >= limit) {
                return problem.evidence("Container " + each.container() + " has " + zombies
                                + " zombies: child processes that have exited, and that no parent reaps.")
                        .fix(
                                "Give it an init process: set the pod's shareProcessNamespace to true, or start it with tini."
                                        + " If the zombies stay, the program must wait for its own children.",
                                Edit.of("spec.shareProcessNamespace", null, true))
                        .fixedBy(Problem.OWNER);
            }
        }
        return problem;
    }
}
