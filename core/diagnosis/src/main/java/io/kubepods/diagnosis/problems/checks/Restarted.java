package io.kubepods.diagnosis.problems.checks;

import io.kubepods.diagnosis.problems.Check;
import io.kubepods.diagnosis.problems.Facts;
import io.kubepods.diagnosis.problems.Problem;
import io.kubepods.diagnosis.problems.Trait;
import io.kubepods.model.kubelet.Pod;
import java.util.Objects;

/** Adds a note for a container that was restarted. A known termination replaces this note. */
public final class Restarted implements Check {
    public static final String ID = "restarted";

    @Override
    public Kind kind() {
        return new Kind(
                        ID,
                        Scope.CONTAINER,
                        "The container was restarted, but the agent knows of no abnormal termination. Its spec may have changed. This is only a note.",
                        "`kubectl logs --previous` has the log of the last instance.")
                .with(Trait.FOLLOWS_TERMINATION);
    }

    @Override
    public Result run(Facts facts) {
        Pod pod = facts.pod();
        int restarts = pod == null ? 0 : pod.restarts(Objects.requireNonNull(facts.container()));
        if (restarts == 0) {
            return Result.FINE;
        }
        return Result.of(Problem.titled(restarts == 1 ? "restarted once" : "restarted " + restarts + " times")
                .evidence("The agent has no record of an abnormal end."));
    }
}
