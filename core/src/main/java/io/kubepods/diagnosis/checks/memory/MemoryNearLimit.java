package io.kubepods.diagnosis.checks.memory;

import static io.kubepods.diagnosis.HumanUnits.limit;
import static io.kubepods.diagnosis.HumanUnits.percent;
import static java.util.Objects.requireNonNullElse;

import io.kubepods.diagnosis.Check;
import io.kubepods.diagnosis.Facts;
import io.kubepods.diagnosis.MemoryParts;
import io.kubepods.diagnosis.Problem;
import io.kubepods.measure.LimitUse;
import io.kubepods.measure.node.Measurements;
import io.kubepods.model.kubelet.PodSpec;
import org.jspecify.annotations.Nullable;

public final class MemoryNearLimit implements Check {
    @Override
    public Kind kind() {
        return new Kind(
                "memory_near_limit",
                Scope.RUNNING_CONTAINER,
                "The container's memory is at 90 % of its limit, not counting the page cache and slab that the kernel can free. An OOM kill is close.",
                "Raise `limits.memory`, or let the program use less.");
    }

    @Override
    public Result run(Facts facts) {
        Measurements.Memory memory = facts.measured().memory();
        Long limit = memory.limitBytes();
        if (limit != null && memory.workingSetBytes() == null) {
            return Result.unknown("memory", "its files cannot be read");
        }
        if (limit == null || !isNear(facts.measured(), facts.spec())) {
            return Result.FINE;
        }
        double share = share(memory.workingSetBytes(), null, null, limit);
        return Result.of(Problem.titled("at " + percent(share) + " of its memory limit of " + limit(limit))
                .severity(60 * Math.min(1, share))
                .evidence(parts(memory))
                .fix("Raise its limits.memory, or let it use less.")
                .lacks(Problem.MEMORY)
                .chart(Problem.MEMORY));
    }

    static boolean isNear(Measurements container, PodSpec spec) {
        Measurements.Memory memory = container.memory();
        return spec.hasOwnMemoryLimit(container.container())
                && LimitUse.isNear(share(
                        memory.workingSetBytes(),
                        memory.activeFileBytes(),
                        memory.reclaimableSlabBytes(),
                        memory.limitBytes()));
    }

    /** Leaves out what the kernel can free. Returns NaN without a working set or a limit. */
    static double share(@Nullable Long workingSet, @Nullable Long cache, @Nullable Long slab, @Nullable Long limit) {
        return workingSet == null || limit == null
                ? Double.NaN
                : LimitUse.share(workingSet - requireNonNullElse(cache, 0L) - requireNonNullElse(slab, 0L), limit);
    }

    private static String parts(Measurements.Memory memory) {
        return new MemoryParts()
                .add(memory.anonBytes(), "anonymous")
                .add(memory.shmemBytes(), "tmpfs and shared")
                .add(memory.cacheBytes(), "page cache")
                .add(memory.kernelBytes(), "kernel")
                .sentence(memory.usageBytes(), "in use");
    }
}
