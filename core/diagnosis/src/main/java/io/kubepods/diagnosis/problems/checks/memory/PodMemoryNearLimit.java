package io.kubepods.diagnosis.problems.checks.memory;

import static io.kubepods.diagnosis.problems.HumanUnits.limit;
import static io.kubepods.diagnosis.problems.HumanUnits.percent;

import io.kubepods.diagnosis.problems.Check;
import io.kubepods.diagnosis.problems.Facts;
import io.kubepods.diagnosis.problems.MemoryParts;
import io.kubepods.diagnosis.problems.Problem;
import io.kubepods.diagnosis.problems.Raise;
import io.kubepods.model.kubelet.PodMemoryLimit;

/** Reports a pod near the memory limit that its containers share, not counting what the kernel can free. */
public final class PodMemoryNearLimit implements Check {
    @Override
    public Kind kind() {
        return new Kind(
                        "pod_memory_near_limit",
                        Scope.POD,
                        "Like `memory_near_limit`, for the limit that the pod's containers share.",
                        "Raise the pod's memory limit. That is `spec.resources.limits.memory`, or else the sum of the containers' `limits.memory`.")
                .alerts(MemoryNearLimit.TRIGGER);
    }

    @Override
    public Result run(Facts facts) {
        Facts.PodCgroup pod = facts.podCgroup();
        Long limit = pod.limitBytes();
        PodMemoryLimit source = PodMemoryLimit.of(facts.spec());
        boolean isContainersProblem = source != PodMemoryLimit.POD_LEVEL
                && facts.running().stream().anyMatch(each -> MemoryNearLimit.isNear(each, facts));
        double heldShare = MemoryNearLimit.share(pod.workingSetBytes(), pod.freeableBytes(), limit);
        if (limit == null || isContainersProblem || !MemoryNearLimit.isNear(heldShare, facts)) {
            return Result.FINE;
        }
        double share = MemoryNearLimit.share(pod.workingSetBytes(), /* leftOutBytes= */ 0, limit);
        MemoryParts users = new MemoryParts();
        facts.running().forEach(each -> users.add(each.memory().workingSetBytes(), "in container " + each.container()));
        Problem.Builder problem =
                Problem.titled("at " + percent(share) + " of the pod's memory limit of " + limit(limit));
        if (MemoryNearLimit.isFilledByGuest(facts)) {
            return Result.of(problem.evidence(MemoryNearLimit.OF_GUEST));
        }
        return Result.of(problem.severity(MemoryNearLimit.severity(share, facts))
                .evidence(users.sentence(pod.workingSetBytes(), "in its working set"))
                .fix("Find out what fills the memory.")
                .then(Raise.podMemory(source, Raise.When.IF_NEEDED))
                .lacks(Problem.MEMORY));
    }
}
