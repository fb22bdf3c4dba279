package io.kubepods.diagnosis.problems.checks.memory;

import static io.kubepods.diagnosis.problems.HumanUnits.limit;

import io.kubepods.diagnosis.problems.Check;
import io.kubepods.diagnosis.problems.Facts;
import io.kubepods.diagnosis.problems.Problem;
import io.kubepods.diagnosis.problems.Raise;
import io.kubepods.diagnosis.problems.Step;
import io.kubepods.diagnosis.problems.Trait;
import io.kubepods.diagnosis.problems.checks.IoWait;
import io.kubepods.diagnosis.problems.checks.ListenOverflows;
import io.kubepods.diagnosis.problems.checks.cpu.CpuContention;
import io.kubepods.diagnosis.problems.checks.host.DiskHog;
import io.kubepods.measure.node.Reclaim;
import io.kubepods.model.kubelet.Resource;
import java.util.List;
import java.util.Set;

/** Reports a container that the kernel slows down at memory.high, which the kubelet's MemoryQoS sets. */
public final class MemoryHigh implements Check {
    @Override
    public Kind kind() {
        return new Kind(
                        "memory_high",
                        Scope.RUNNING_CONTAINER,
                        "The container has reached `memory.high`, and waits for memory or rereads its files. The kubelet's MemoryQoS sets that value between the container's request and its limit. Above it, the kernel slows the container down instead of killing it.",
                        "Raise `limits.memory` or `requests.memory`. If the two are equal, MemoryQoS sets no `memory.high`.",
                        Set.of(IoWait.class, DiskHog.class, CpuContention.class, ListenOverflows.class))
                .with(Trait.SLOWS_PROGRAM);
    }

    @Override
    public Result run(Facts facts) {
        MemoryShortage shortage = MemoryShortage.of(facts.measured());
        if (shortage == null || shortage.cause() != MemoryShortage.Cause.HIGH) {
            return Result.FINE;
        }
        Reclaim.Amounts amounts = shortage.reclaim().amounts();
        boolean isStuckAbove =
                amounts.usage() != null && amounts.high() != null && amounts.usage() > 1.01 * amounts.high();
        boolean isWaitUnknown = facts.measured().memory().waiting() == null;
        boolean suffers = shortage.isHarmful() || shortage.isStuck() || (isWaitUnknown && isStuckAbove);
        if (!suffers) {
            return shortage.reclaim().rates() == null ? Reclaiming.NO_RATE : Result.FINE;
        }
        String symptom = isWaitUnknown && !shortage.rereads() ? "is slowed down" : shortage.symptom();
        String high = amounts.high() == null ? "" : " of " + limit(amounts.high());
        return Result.of(Problem.titled("MemoryQoS holds it back: it " + symptom + " at its memory.high" + high)
                .severity(shortage.severity())
                .evidence(shortage.cost())
                .evidence(shortage.use())
                .evidence(whoSetsHigh(amounts))
                .fix(fix(amounts.limit() != null))
                .lacks(Problem.MEMORY)
                .chart(Problem.MEMORY));
    }

    private static String whoSetsHigh(Reclaim.Amounts amounts) {
        String top =
                amounts.limit() == null ? "the node's allocatable memory" : "its limit of " + limit(amounts.limit());
        return "The kubelet sets memory.high between its request and " + top
                + ", by its memoryThrottlingFactor. Above it, the kernel slows the container down instead of killing it.";
    }

    private static List<Step> fix(boolean hasLimit) {
        String effect = " Then it gets no memory.high.";
        return hasLimit
                ? List.of(
                        Raise.limit(Resource.MEMORY),
                        new Step.Advice("Or raise requests.memory to the limit." + effect))
                : List.of(new Step.Advice(
                        "Let it use less, or set limits.memory and an equal requests.memory." + effect));
    }
}
