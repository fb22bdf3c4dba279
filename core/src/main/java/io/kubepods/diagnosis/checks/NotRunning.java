package io.kubepods.diagnosis.checks;

import static io.kubepods.diagnosis.HumanUnits.duration;

import io.kubepods.diagnosis.Check;
import io.kubepods.diagnosis.Facts;
import io.kubepods.diagnosis.Problem;
import io.kubepods.diagnosis.Trait;
import io.kubepods.model.kubelet.Pod;
import io.kubepods.model.kubelet.Unready;
import java.time.Duration;
import java.util.Objects;

public final class NotRunning implements Check {
    /** The plugin's id for the same problem. */
    public static final String NOT_STARTED = "not_started";

    private static final String FIX = "The pod's Events say what it waits for.";

    @Override
    public Kind kind() {
        return new Kind(
                        "not_running",
                        Scope.CONTAINER,
                        "A container waits because of an error, or for more than two minutes. The plugin reports this as `not_started`. A note if"
                                + " a main container only has no cgroup, has not succeeded, and the agent knows of no abnormal end.",
                        FIX)
                .with(Trait.OF_STATUS, Trait.FOLLOWS_TERMINATION);
    }

    @Override
    public Result run(Facts facts) {
        Unready unready = facts.overdue();
        if (unready != null && unready.waiting() != null && !unready.waitsAfterEnd() && !facts.isRunning()) {
            String waited = duration(Duration.between(unready.since(), facts.time()));
            return Result.of(Problem.titled("not started for " + waited + ": " + unready.waiting())
                    .severity(70)
                    .fix(FIX));
        }
        Pod pod = facts.pod();
        String name = Objects.requireNonNull(facts.container());
        boolean isMain = facts.spec().isMain(name);
        if (pod == null || !isMain || facts.isRunning() || pod.hasSucceeded(name)) {
            return Result.FINE;
        }
        return Result.of(Problem.titled("not running").fix(FIX));
    }
}
