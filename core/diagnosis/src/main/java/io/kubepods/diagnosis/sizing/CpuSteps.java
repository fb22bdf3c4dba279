package io.kubepods.diagnosis.sizing;

import static io.kubepods.diagnosis.needs.CpuObserver.ONE_THREAD;
import static io.kubepods.model.kubelet.Resource.millis;

import io.kubepods.diagnosis.needs.AdviceSettings;
import io.kubepods.diagnosis.needs.Basis;
import io.kubepods.diagnosis.needs.Basis.Kind;
import io.kubepods.diagnosis.needs.CpuUse;
import io.kubepods.diagnosis.needs.Needs.Need;
import io.kubepods.model.kubelet.Resource;

/**
 * The next CPU limit or request of a container that is held back. Its use does not show its need, so each step is bounded.
 *
 * <p>A delayed container gets limit × (1 + delay / period), and at least 20 % more. Throttled batch work gets 20 % more even without a recurring delay,
 * so that it finishes sooner. A limit above one core is rounded up to whole cores. In a Guaranteed pod, that applies only if it already has whole cores,
 * because the request rises too.
 */
public final class CpuSteps {
    /** The largest factor for one step. A long streak may be one burst, or many requests that need little more than the limit. */
    private static final double LARGEST_STEP = 4;

    /** From one core on, a step is at most twice the limit and this many cores. Four times a large limit was up to three times too much. */
    private static final double CORES_ABOVE_DOUBLE = 2;

    /** The largest factor after a limit was rounded up to whole cores. */
    private static final double LARGEST_ROUNDED_STEP = 4.5;

    private static final double NEARLY_ONE_CORE = 0.9;

    private CpuSteps() {}

    /**
     * Returns the next limit for a throttled container, in millicores. Throttled time is no demand, because it is
     * summed over all CPUs on which a thread waits. The delay of the bursts shows how much work waited.
     *
     * @param limit the limit that throttles the container, in cores
     * @param burstCores the limit that its delayed bursts need; 0 if none was delayed
     * @param isAtLimit true if the container does not catch up with its work
     */
    public static Need limit(CpuUse use, double limit, double burstCores, boolean isAtLimit, AdviceSettings settings) {
        // runnable is the average use plus the throttled time, in cores. ONE_THREAD is 1.15, for inexact readings.
        boolean neverRests = use.runnable() >= NEARLY_ONE_CORE && use.average() >= limit / 2;
        if (neverRests && use.runnable() <= ONE_THREAD && limit < 1) {
            return new Need(Resource.CORE, Kind.THROTTLED); // one busy thread
        }
        if (isAtLimit || (neverRests && burstCores == 0)) {
            return new Need(atLimit(millis(limit)), new Basis(Kind.THROTTLED, millis(limit), /* isStep= */ true), null);
        }
        double wanted = Math.max(Math.max(1 + settings.cpuMargin(), FirstEstimate.LEAST_RAISE) * limit, burstCores);
        if (burstCores <= ONE_THREAD && limit < 1) {
            wanted = Math.min(1, wanted);
        }
        double maxCores = highestNext(limit);
        Basis basis = wanted > maxCores ? Basis.step(Kind.THROTTLED) : new Basis(Kind.THROTTLED);
        return new Need(millis(Math.min(wanted, maxCores)), basis, /* doubt= */ null);
    }

    /** Returns the highest limit that one step can reach, in cores. For example, 0.2 gives 0.8, and 2 gives 6. */
    public static double highestNext(double limit) {
        double cores = LARGEST_STEP * limit;
        return cores <= 1
                ? cores
                : Math.min(cores, Math.floor(Math.min(LARGEST_ROUNDED_STEP * limit, 2 * limit + CORES_ABOVE_DOUBLE)));
    }

    /** Returns the next limit for a container that never catches up: twice these millicores, and at least one core. */
    static long atLimit(long limit) {
        // Nothing shows how much of its work waits, but even one thread can use a core.
        return Math.max(2 * limit, Resource.CORE);
    }

    /**
     * Returns the request for a container that waits for its neighbours, if the node has room.
     *
     * @param requestInSpec its request; 0 if it has none
     * @param waitingShare the share of the time in which it waited; 0 unless it has waited much for several minutes
     * @param isDelayed true if other work keeps delaying it
     */
    public static Need request(CpuUse use, long requestInSpec, double waitingShare, boolean isDelayed) {
        long request = requestInSpec;
        if (waitingShare > 0 && millis(use.usual() + waitingShare) > requestInSpec) {
            // Adds at most as much as it uses, because a task may wait long for a short piece of work.
            request = Math.max(millis(use.usual() + Math.min(use.usual(), waitingShare)), (long)
                    (FirstEstimate.LEAST_RAISE * requestInSpec));
        }
        return isDelayed
                ? new Need(
                        Math.max(request, requestForBursts(use, requestInSpec)), Basis.step(Kind.CPU_CONTENTION), null)
                : new Need(request, new Basis(Kind.CPU_CONTENTION, Math.round(100 * waitingShare)), null);
    }

    /**
     * Returns a request in millicores for the container's bursts. On a busy node, a container gets about the CPUs that
     * it requests. With half of its bursts' size, each takes two periods, and more than their size hardly helps. The
     * largest bursts may only catch up with waiting work, so all steps are bounded. A small request rises at once to
     * half of the bursts' size, but at most to one core or twice the usual use, whichever is higher. For example, with
     * a usual use of 0.2 cores and bursts of 2 cores, 100m rises to 1000m, and 400m to 1600m.
     */
    private static long requestForBursts(CpuUse use, long requestInSpec) {
        double burstCores = Math.max(use.usual(), use.highest());
        long stepMillis = Math.min(
                Math.min((long) (LARGEST_STEP * requestInSpec), 2 * requestInSpec + millis(CORES_ABOVE_DOUBLE)),
                millis(burstCores));
        double halfBurstCores = Math.min(burstCores / 2, Math.max(1, 2 * use.usual()));
        return Math.max(stepMillis, millis(Math.max(halfBurstCores, FirstEstimate.LEAST_RAISE * use.usual())));
    }
}
