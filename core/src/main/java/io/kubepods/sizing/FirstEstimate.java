package io.kubepods.sizing;

import io.kubepods.measure.needs.Basis;
import io.kubepods.measure.needs.Basis.Kind;
import io.kubepods.measure.needs.CpuObserver;
import io.kubepods.measure.needs.Needs.Need;
import io.kubepods.measure.needs.Resource;
import io.kubepods.model.runtime.Heap;

/**
 * The next limit for a container whose need is unknown, because its limit hides it. Each step costs a rollout, so a step is large.
 * It depends only on the limit, so that every node gives the same value.
 */
public final class FirstEstimate {
    private static final long LEAST_MEMORY_STEP = 100L << 20;

    /** A higher limit rises by this amount, or by half if that is more, because twice as much may fit no node. */
    private static final long LARGEST_DOUBLED_MEMORY = 8L << 30;

    private FirstEstimate() {}

    public static long of(Resource resource, long limit) {
        if (resource == Resource.CPU) {
            return resource.roundLimit(CpuObserver.stepAtLimit(limit));
        }
        long step = Math.min(Math.max(limit, LEAST_MEMORY_STEP), Math.max(LARGEST_DOUBLED_MEMORY, limit / 2));
        return resource.roundLimit(limit + step);
    }

    /** A step towards a limit that holds this heap. It is bounded, because a huge option may be the mistake. */
    public static long forHeap(Heap heap, long limit) {
        return Math.min(heap.fittingLimit(), limit + Math.max(limit, 1L << 30));
    }

    static Need need(Resource resource, long limit) {
        Kind reason = resource == Resource.CPU ? Kind.THROTTLED : Kind.RAISED_WITH_PROBLEM;
        return new Need(of(resource, limit), Basis.step(reason), null);
    }
}
