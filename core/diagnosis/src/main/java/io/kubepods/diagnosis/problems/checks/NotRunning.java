package io.kubepods.diagnosis.problems.checks;

import static io.kubepods.diagnosis.problems.HumanUnits.duration;

import io.kubepods.diagnosis.problems.Acceptance;
import io.kubepods.diagnosis.problems.Check;
import io.kubepods.diagnosis.problems.Facts;
import io.kubepods.diagnosis.problems.Problem;
import io.kubepods.diagnosis.problems.Trait;
import io.kubepods.diagnosis.problems.Trigger;
import io.kubepods.model.kubelet.Pod;
import io.kubepods.model.kubelet.Unready;
import java.time.Duration;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Reports a container of the spec that should run, but does not. */
public final class NotRunning implements Check {
    public static final String ID = "not_running";

    /** The plugin's id for the same problem. */
    public static final String NOT_STARTED = "not_started";

    private static final String FIX = "The pod's Events say what it waits for.";

    @Override
    public Kind kind() {
        return new Kind(
                        ID,
                        Scope.CONTAINER,
                        "A container is in the state Waiting with an error, or has been in that state for two minutes. The plugin reports this as `not_started`. If a container has no cgroup and the agent knows no reason, this is only a note. In a sandbox such as Kata or gVisor, the pod's status decides.",
                        FIX)
                .with(Trait.OF_STATUS, Trait.FOLLOWS_TERMINATION, Trait.IN_CURRENT_LOG)
                .alerts(Trigger.STAYS_DOWN);
    }

    @Override
    public Set<String> acceptedAs() {
        return Set.of(NOT_STARTED);
    }

    @Override
    public Result run(Facts facts) {
        Unready unready = facts.overdue();
        // The wait for a restart is left to the termination's own problem, unless the owner may have accepted that.
        if (unready != null
                && unready.waiting() != null
                && (!unready.waitsAfterEnd() || acceptsTerminations(facts.pod()))
                && !facts.isRunning()) {
            String waited = duration(Duration.between(unready.since(), facts.time()));
            return Result.of(Problem.titled("not started for " + waited + ": " + unready.waiting())
                    .severity(70)
                    .fix(FIX));
        }
        Pod pod = facts.pod();
        String name = Objects.requireNonNull(facts.container());
        if (facts.inSandbox().contains(name)) {
            return Result.unknown(
                    "the containers' CPU and memory", "they have no cgroups of their own, as in a sandbox");
        }
        boolean isMain = facts.spec().isMain(name);
        if (pod == null || !isMain || facts.isRunning() || pod.hasSucceeded(name)) {
            return Result.FINE;
        }
        return Result.of(Problem.titled("not running").fix(FIX));
    }

    /** Returns true if the owner accepts a kind of termination. That does not accept that the pod is down. */
    private static boolean acceptsTerminations(@Nullable Pod pod) {
        return pod != null && Acceptance.includesEnd(pod.accepted());
    }
}
