package io.kubepods.model.runtime;

/**
 * The CPU time of a container's threads. Each value is the lower one of the last two intervals.
 *
 * @param collectorShare the part of the container's CPU time that the threads of a JVM's garbage collector took
 * @param collectorWorkers those of them that run in parallel
 * @param busiestCores of one thread; 0 unless all threads were read
 * @param isThrottled true if the container uses all of its CPU limit, however small that is
 */
public record ThreadUse(
        double collectorCores, double collectorShare, int collectorWorkers, double busiestCores, boolean isThrottled) {
    /** Collectors took 2 to 16 % with a roomy heap, and 59 % and more with a full one (JDK 17 and 25). */
    private static final double BUSY_SHARE = 0.5;

    /** The share of an idle JVM means nothing. */
    public static final double MIN_CORES = 0.1;

    public boolean isCollectorBusy() {
        return collectorShare >= BUSY_SHARE && (collectorCores >= MIN_CORES || isThrottled);
    }
}
