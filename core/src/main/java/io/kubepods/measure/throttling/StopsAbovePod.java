package io.kubepods.measure.throttling;

import io.kubepods.linux.cgroup.Value;

/**
 * Measures for how much of the last minute a CPU quota above the pod has stopped a container. Such a quota is on a QoS
 * slice, or on a node that is a container. For example, a container is stopped for 48 s of 60, and its own quota and its
 * pod's explain none of that. The share is 0.8.
 */
public final class StopsAbovePod {
    /** The smallest share that matters. */
    public static final double MIN_SHARE = 0.05;

    private static final long INTERVAL_NANOS = 9_500_000_000L; // ticks are never exactly on time
    private static final int READS = 7;

    /** Three rings with the reads of the last minute. */
    private final long[] times = new long[READS];

    private final long[] stoppedMicros = new long[READS];
    private final long[] waitedMicros = new long[READS];
    private int count;

    /** Returns true if {@link #add} needs new values. */
    public boolean isDue(long now) {
        return count == 0 || now - times[(count - 1) % READS] >= INTERVAL_NANOS;
    }

    /**
     * Adds a read.
     *
     * @param stopped the time for which such a quota has stopped the container, summed over CPUs
     * @param waited "full" of cpu.pressure; {@link Value#ABSENT} without that file
     */
    public void add(long now, long stopped, long waited) {
        int index = count++ % READS;
        times[index] = now;
        stoppedMicros[index] = stopped;
        waitedMicros[index] = waited;
    }

    /** Returns the share of the time, from 0 to 1; NaN before the second read. */
    public double share() {
        if (count < 2) {
            return Double.NaN;
        }
        int oldest = count < READS ? 0 : count % READS;
        int newest = (count - 1) % READS;
        long micros = stoppedMicros[newest] - stoppedMicros[oldest];
        if (waitedMicros[oldest] >= 0 && waitedMicros[newest] >= 0) {
            // Several threads are stopped at once. The pressure counts each moment only once.
            micros = Math.min(micros, waitedMicros[newest] - waitedMicros[oldest]);
        }
        return Math.clamp(1e3 * micros / (times[newest] - times[oldest]), 0, 1);
    }
}
