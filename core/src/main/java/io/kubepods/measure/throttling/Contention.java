package io.kubepods.measure.throttling;

import io.kubepods.linux.cgroup.Value;

/**
 * The share of the last minute in which a container waited for a CPU that others used.
 *
 * <p>"full" of cpu.pressure counts the time in which the container had something to run on a CPU, but nothing of it ran there. So it leaves
 * out threads that wait for each other, and includes throttling. It is an average of the CPUs, weighted by how long the container wanted each
 * (collect_percpu_times of kernel/sched/psi.c, Linux 6.12). Throttled time is a sum, so it must be divided by the number of CPUs first.
 *
 * <p>That number is unknown, but it is at least usage / (elapsed - full), and exactly that for threads that always want to run. So the result
 * can be too low, but throttling does not raise it. If it is clearly negative, only the intervals without throttling count.
 */
public final class Contention {
    private static final long MAX_INTERVAL_NANOS = 30_000_000_000L;
    private static final int INTERVALS = 6;
    /** The kernel adds throttled time at the end of a period, so the two counters differ by up to this share of an interval. */
    private static final double TOLERANCE = 0.03;

    /** For each interval, as shares: all waiting (NaN if unknown), and the highest part of it that can be throttling. */
    private final float[] waiting = new float[INTERVALS];

    private final float[] throttled = new float[INTERVALS];
    private int intervals;
    private int idleIntervals = INTERVALS;
    private long lastTime;
    private long lastFull = Value.ABSENT;
    private long lastThrottled;
    private long lastUsage;

    /**
     * Call every ten seconds. Adds counters that were read at the same time, in microseconds, each {@link Value#ABSENT} if it is unknown.
     *
     * @param throttledMicros by any quota, summed over CPUs
     */
    public void add(long now, long fullMicros, long throttledMicros, long usageMicros) {
        boolean isKnown = (fullMicros | throttledMicros | usageMicros) >= 0;
        double elapsed = (now - lastTime) / 1e3;
        double full = Math.min(1, (fullMicros - lastFull) / elapsed);
        double stalled = (throttledMicros - lastThrottled) / elapsed;
        double cores = (usageMicros - lastUsage) / elapsed;
        boolean isDifference = isKnown
                && lastFull != Value.ABSENT
                && now - lastTime <= MAX_INTERVAL_NANOS
                && full >= 0
                && stalled >= 0
                && cores >= 0;
        double cpus = Math.max(1, cores / Math.max(1 - full, TOLERANCE));
        waiting[intervals % INTERVALS] = isDifference ? (float) full : Float.NaN;
        throttled[intervals % INTERVALS] = (float) (stalled / cpus);
        intervals++;
        idleIntervals = isDifference && full + cores > 0 ? 0 : idleIntervals + 1;
        lastTime = now;
        lastFull = isKnown ? fullMicros : Value.ABSENT;
        lastThrottled = throttledMicros;
        lastUsage = usageMicros;
    }

    /** From 0 to 1; NaN if unknown, or if the container had nothing to run. */
    public double ratio() {
        if (idleIntervals >= INTERVALS) {
            return Double.NaN;
        }
        double all = average(Double.POSITIVE_INFINITY);
        return Math.max(0, all >= -TOLERANCE ? all : average(TOLERANCE));
    }

    private double average(double maxThrottled) {
        double sum = 0;
        int count = 0;
        for (int i = 0; i < Math.min(intervals, INTERVALS); i++) {
            if (!Float.isNaN(waiting[i]) && throttled[i] <= maxThrottled) {
                sum += waiting[i] - throttled[i];
                count++;
            }
        }
        return sum / count;
    }
}
