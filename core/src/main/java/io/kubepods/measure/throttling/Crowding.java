package io.kubepods.measure.throttling;

import io.kubepods.linux.cgroup.Value;
import org.jspecify.annotations.Nullable;

/**
 * What one container waited for and used in the seconds in which its node was short of CPU. Its counters are read in each such second, but otherwise
 * only every ten seconds. So its wait in the calm part of an interval is taken to be like that in the calm interval before.
 */
final class Crowding {
    /** Longer intervals say nothing about one second. */
    private static final double MAX_INTERVAL_SECONDS = 30;

    /** A shorter rest of an interval is only the jitter of ticks. */
    private static final double MIN_CALM_SECONDS = 0.5;

    private static final double FADING_SECONDS = 300;

    /** Less than one short second in the last minutes. */
    private static final double MIN_WEIGHT = 0.01;

    private final ContentionDelay delay = new ContentionDelay();

    private long lastTime;
    private long lastFull = Value.ABSENT;
    private long lastThrottled;

    private double calmShare;

    // Fading sums. A second counts by how short the node was.
    private double weight;
    private double weightedCores;

    /**
     * Adds counters that were read at the same time, in microseconds, each {@link Value#ABSENT} if it is unknown.
     *
     * @param cores its use since cpu.stat was read before, which is up to five seconds ago; NaN if unknown. An average cannot blame a pod wrongly.
     * @param openStopMicros throttled time that the kernel may not have counted yet
     * @param shortage the last second; null if the node had enough CPU since the last call
     */
    void add(
            long now,
            long fullMicros,
            long throttledMicros,
            double cores,
            long openStopMicros,
            @Nullable ShortageStep shortage,
            boolean isStarting) {
        double elapsed = (now - lastTime) / 1e9;
        // The sum of throttled time over all CPUs is at least its part of the pressure.
        double waited = Math.max(0, (fullMicros - lastFull - (throttledMicros - lastThrottled)) / 1e6);
        boolean isKnown = fullMicros >= 0;
        boolean isDifference = isKnown
                && lastFull != Value.ABSENT
                && throttledMicros >= lastThrottled
                && elapsed > 0
                && elapsed <= MAX_INTERVAL_SECONDS;
        lastTime = now;
        lastFull = isKnown ? fullMicros : Value.ABSENT;
        lastThrottled = throttledMicros;
        if (!isDifference) {
            delay.addCalm(now, 0, isStarting);
            return;
        }
        double kept = FADING_SECONDS / (FADING_SECONDS + elapsed);
        weight *= kept;
        weightedCores *= kept;
        if (shortage == null) {
            calmShare = waited / elapsed;
            delay.addCalm(now, calmShare, isStarting);
            return;
        }
        double calm = elapsed - shortage.seconds;
        if (calm >= MIN_CALM_SECONDS) {
            delay.addCalm(now, calmShare, isStarting);
            waited -= calm * calmShare;
        }
        waited = Math.min(waited, shortage.seconds) - openStopMicros / 1e6 - shortage.stolenSeconds;
        delay.addShort(now, Math.max(0, waited), shortage.seconds, isStarting);
        if (cores >= 0) {
            weight += shortage.waitingShare;
            weightedCores += shortage.waitingShare * cores;
        }
    }

    ContentionDelay delay() {
        return delay;
    }

    /** The container's use in the short seconds of the last minutes; NaN if there was none. */
    double cores() {
        return weight < MIN_WEIGHT ? Double.NaN : weightedCores / weight;
    }
}
