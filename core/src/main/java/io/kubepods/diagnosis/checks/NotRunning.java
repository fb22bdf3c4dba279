package io.kubepods.diagnosis.checks;

import io.kubepods.diagnosis.Check;
import io.kubepods.diagnosis.Facts;
import io.kubepods.diagnosis.Problem;
import io.kubepods.kubelet.Pod;
import java.util.Objects;

public final class NotRunning implements Check {
    @Override
    public Kind kind() {
        return new Kind(
                "not_running",
                Scope.CONTAINER,
                "A note: a main container has no cgroup, has not succeeded, and the agent knows of no abnormal end.",
                "The pod's Events say what it waits for.");
    }

    @Override
    public Result run(Facts facts) {
        Pod pod = facts.pod();
        String name = Objects.requireNonNull(facts.container());
        boolean isMain =
                facts.spec().containers().stream().anyMatch(each -> each.name().equals(name));
        if (pod == null || !isMain || facts.isRunning() || pod.hasSucceeded(name)) {
            return Result.FINE;
        }
        return Result.of(Problem.titled("not running").fix("The pod's Events say what it waits for."));
    }
}
