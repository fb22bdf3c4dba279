package io.kubepods.diagnosis.readers;

/**
 * Averages the CPU use of one container or service while any container waited for CPUs. A second is weighted by its
 * wait, and fades within minutes. So 2 cores in a wait of 0.3 s, then 1 in 0.1 s, give about 1.75 cores.
 */
final class ShortageUse {
    private static final double FADING_NANOS = 300e9;

    /** The lowest weight that gives a result: about one short wait ten minutes ago. */
    private static final double MIN_WEIGHT = 0.01;

    private long lastTime;
    private double weight;
    private double cores;

    /** Adds the use during a wait. It ignores a second without a wait, and a use of NaN. */
    void add(long now, double waitedSeconds, double usedCores) {
        if (waitedSeconds > 0 && usedCores >= 0) {
            weight = weight(now) + waitedSeconds;
            cores += (usedCores - cores) * waitedSeconds / weight;
            lastTime = now;
        }
    }

    /** Returns the faded sum of the added waits, in seconds. */
    double weight(long now) {
        return weight == 0 ? 0 : weight * Math.exp((lastTime - now) / FADING_NANOS);
    }

    /** Returns the average use during the waits; NaN if there was no wait in the last minutes. */
    double cores(long now) {
        return weight(now) < MIN_WEIGHT ? Double.NaN : cores;
    }
}
