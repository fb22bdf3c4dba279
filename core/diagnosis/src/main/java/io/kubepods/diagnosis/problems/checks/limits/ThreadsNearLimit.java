package io.kubepods.diagnosis.problems.checks.limits;

import io.kubepods.diagnosis.problems.Alert;
import io.kubepods.diagnosis.problems.Check;
import io.kubepods.diagnosis.problems.Facts;
import io.kubepods.diagnosis.problems.Problem;
import io.kubepods.diagnosis.problems.Trigger;
import io.kubepods.measure.LimitUse;
import io.kubepods.measure.limits.Limits;

/** Reports a pod or a container whose number of threads is near its pids.max. */
public final class ThreadsNearLimit implements Check {
    @Override
    public Kind kind() {
        return new Kind(
                        "threads_near_limit",
                        Scope.POD_AND_CONTAINERS,
                        "The pod or a container has 90 % of the threads that its `pids.max` allows. At the limit, it cannot start threads or processes.",
                        "Look for a leak of threads. Zombie processes count too, and an init process removes them. The node's operator can raise the kubelet's `podPidsLimit`, or the runtime's limit for a container.")
                .alerts(Trigger.afterMinutes(Alert.PROBLEM, 4));
    }

    @Override
    public Result run(Facts facts) {
        boolean isPod = facts.container() == null;
        Limits own = facts.measured().limitsOrUnknown();
        Long threads = isPod ? facts.podCgroup().threads() : own.threads();
        Long limit = isPod ? facts.podCgroup().threadLimit() : own.threadLimit();
        double share = threads == null || limit == null ? Double.NaN : LimitUse.share(threads, limit);
        if (!LimitUse.isNear(share)) {
            return Result.FINE;
        }
        String level = isPod ? Limits.Refusal.POD : Limits.Refusal.CONTAINER;
        Problem.Builder problem = Problem.titled("has " + threads + " of at most " + limit + " threads")
                .severity(60 * Math.min(1, share))
                .evidence("At the limit, the " + level + " cannot start threads or processes.")
                .fix(ThreadsRefused.fix(level));
        return Result.of(Zombies.addTo(problem, facts, limit, isPod));
    }
}
