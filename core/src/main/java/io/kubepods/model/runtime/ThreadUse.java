package io.kubepods.model.runtime;

/**
 * The CPU use of a container's threads. Cores and the share are each the lower value of the last two intervals.
 *
 * @param collectorShare the part of the container's CPU time that the threads of a JVM's garbage collector took
 * @param collectorWorkers the number of the collector's threads that run in parallel
 * @param busiestCores the cores that the busiest thread outside the collector used; 0 unless all threads were read
 * @param isThrottled true if the container used at least 90 % of its CPU limit in the last minute, however small
 */
public record ThreadUse(
        double collectorCores, double collectorShare, int collectorWorkers, double busiestCores, boolean isThrottled) {
    /** The least share of a busy collector. Roomy heaps had 2 to 16 %, and full ones 59 % or more (JDK 17 and 25). */
    private static final double BUSY_SHARE = 0.5;

    /** The fewest cores of a busy collector, unless {@link #isThrottled}. The share means nothing in an idle JVM. */
    public static final double MIN_CORES = 0.1;

    public boolean isCollectorBusy() {
        return collectorShare >= BUSY_SHARE && (collectorCores >= MIN_CORES || isThrottled);
    }
}
