package io.kubepods.diagnosis.checks;

import io.kubepods.diagnosis.Check;
import io.kubepods.diagnosis.Facts;
import io.kubepods.diagnosis.Problem;
import io.kubepods.node.LimitUse;

public final class ThreadsNearLimit implements Check {
    @Override
    public Kind kind() {
        return new Kind(
                "threads_near_limit",
                Scope.POD,
                "The pod has 90 % of the threads that its `pids.max` allows. At the limit, it cannot start threads or processes.",
                "Look for a leak of threads or for zombies. The node's operator can raise the kubelet's `podPidsLimit`.");
    }

    @Override
    public Result run(Facts facts) {
        Long threads = facts.podCgroup().threads();
        Long limit = facts.podCgroup().threadLimit();
        double share = threads == null || limit == null ? Double.NaN : LimitUse.share(threads, limit);
        if (!LimitUse.isNear(share)) {
            return Result.FINE;
        }
        return Result.of(Problem.titled("has " + threads + " of at most " + limit + " threads")
                .severity(60 * Math.min(1, share))
                .evidence("At the limit, the pod cannot start threads or processes.")
                .fix("Look for a leak of threads, or raise podPidsLimit in the kubelet's configuration."));
    }
}
