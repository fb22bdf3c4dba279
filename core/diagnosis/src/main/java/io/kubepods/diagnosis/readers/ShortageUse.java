package io.kubepods.diagnosis.readers;

/** The CPU use of one container or service in the seconds in which a container waited. A second counts by that wait, and fades within minutes. */
final class ShortageUse {
    private static final double FADING_NANOS = 300e9;

    /** About one short wait ten minutes ago. */
    private static final double MIN_WEIGHT = 0.01;

    private long lastTime;
    private double weight;
    private double cores;

    /** @param usedCores NaN if unknown */
    void add(long now, double waitedSeconds, double usedCores) {
        if (waitedSeconds > 0 && usedCores >= 0) {
            weight = weight(now) + waitedSeconds;
            cores += (usedCores - cores) * waitedSeconds / weight;
            lastTime = now;
        }
    }

    /** The faded sum of the waits during which it has existed. */
    double weight(long now) {
        return weight == 0 ? 0 : weight * Math.exp((lastTime - now) / FADING_NANOS);
    }

    /** Its average use during these waits; NaN if there was none in the last minutes. */
    double cores(long now) {
        return weight(now) < MIN_WEIGHT ? Double.NaN : cores;
    }
}
