package io.kubepods.diagnosis.sizing;

import io.kubepods.diagnosis.needs.Basis;
import io.kubepods.diagnosis.needs.Basis.Kind;
import io.kubepods.diagnosis.needs.Needs;
import io.kubepods.diagnosis.needs.Needs.Need;
import io.kubepods.model.kubelet.Resource;
import io.kubepods.model.kubelet.Workload;

/**
 * The next limit for a container whose need is unknown, because its limit hides it. Each step costs a rollout, so a step is large.
 * It depends only on the limit, so that every node gives the same value.
 */
public final class FirstEstimate {
    /** The lowest plausible memory limit. No process starts with less, so a lower limit has the wrong unit, and says nothing about the need. */
    public static final long MIN_LIMIT_BYTES = 1 << 20;

    /** The smallest factor for a raise. A smaller step is not worth a rollout. */
    static final double LEAST_RAISE = 1.2;

    private static final long LEAST_MEMORY_STEP = 100L << 20;

    /** A higher limit rises by this amount, or by half if that is more, because twice as much may fit no node. */
    private static final long LARGEST_DOUBLED_MEMORY = 8L << 30;

    private FirstEstimate() {}

    /** Returns the next limit. For example, 200m become 1 core, 512Mi become 1Gi, and 32Gi become 48Gi. */
    public static long of(Resource resource, long limit) {
        if (resource == Resource.CPU) {
            return resource.roundUp(CpuSteps.atLimit(limit));
        }
        long step = Math.min(Math.max(limit, LEAST_MEMORY_STEP), Math.max(LARGEST_DOUBLED_MEMORY, limit / 2));
        return resource.roundLimit(limit + step);
    }

    /** Raises the memory limit after an OOM kill. The request rises only to the limit that was hit, because the container has used that much. */
    public static Needs afterKill(Needs needs, long limitAtKill, Workload workload) {
        long limit = workload.runsGuest()
                ? forGuest(limitAtKill)
                : Math.max(of(Resource.MEMORY, limitAtKill), needs.memoryLimit().amount());
        return needs.withRequest(Resource.MEMORY, new Need(limitAtKill, Kind.OOM_KILL))
                .withLimit(Resource.MEMORY, new Need(limit, Kind.OOM_KILL));
    }

    /**
     * Returns about 5 % more after rounding, but at least 100Mi more. A VM cannot outgrow its size, so only the
     * hypervisor lacks memory.
     */
    private static long forGuest(long limit) {
        return Resource.MEMORY.roundLimit(limit + Math.max(LEAST_MEMORY_STEP, limit / 40));
    }

    static Need need(Resource resource, long limit) {
        Kind reason = resource == Resource.CPU ? Kind.THROTTLED : Kind.RAISED_WITH_PROBLEM;
        return new Need(of(resource, limit), Basis.step(reason), null);
    }
}
