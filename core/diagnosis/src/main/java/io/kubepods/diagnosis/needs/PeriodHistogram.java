package io.kubepods.diagnosis.needs;

import java.util.Arrays;

/**
 * Counts a container's periods of 100 ms by their CPU usage, and finds a limit that would rarely have throttled it.
 *
 * <p>For example, 9,800 idle periods and 200 with one core need a limit of one core, although the average is 0.02.
 *
 * <p>The weight of each period is halved every half an hour. The histogram takes two bytes for each step of
 * {@link CpuScale} up to the highest step in use.
 */
final class PeriodHistogram {
    private static final CpuScale SCALE = CpuScale.PERIODS;
    private static final int GROWTH_STEPS = 16;

    /** The weight of a new period. An hour of samples fits into 16 bits. */
    private static final int PERIOD_WEIGHT = 8;

    private static final int MAX_WEIGHT = 0xffff;

    private final long halfLifeNanos;
    private short[] weights = {};
    /** The highest step in use. */
    private int highestStep;

    private long halvedAt;
    private boolean hasBegun;

    PeriodHistogram(long halfLifeNanos) {
        this.halfLifeNanos = halfLifeNanos;
    }

    /** Halves the weights once for each half-life that has passed. Returns true if it has halved them. */
    boolean moveTo(long now) {
        if (!hasBegun) {
            hasBegun = true;
            halvedAt = now;
        }
        long halvings = (now - halvedAt) / halfLifeNanos;
        if (halvings <= 0) {
            return false;
        }
        halvedAt += halvings * halfLifeNanos;
        highestStep = 0;
        for (int step = 0; step < weights.length; step++) {
            weights[step] = (short) (weight(step) >> Math.min(halvings, Short.SIZE));
            highestStep = weights[step] == 0 ? highestStep : step;
        }
        return true;
    }

    /** Adds periods with the same usage. Idle periods count too: they show how soon a delayed burst can catch up. */
    void add(double cores, int periods) {
        int step = SCALE.step(cores);
        if (step >= weights.length) {
            weights = Arrays.copyOf(weights, Math.min(SCALE.steps(), (step / GROWTH_STEPS + 1) * GROWTH_STEPS));
        }
        weights[step] = (short) Math.min(MAX_WEIGHT, weight(step) + PERIOD_WEIGHT * periods);
        highestStep = Math.max(highestStep, step);
    }

    private int weight(int step) {
        return weights[step] & MAX_WEIGHT;
    }

    /** Returns the highest usage of a period in cores; 0 if there was none. */
    double highest() {
        return SCALE.cores(highestStep);
    }

    /**
     * Returns the smallest limit that throttles at most this share of the periods in which the container runs; NaN if it never ran.
     *
     * <p>A period above the limit is throttled, and so are the following ones until the container has caught up: it gets the limit in
     * each, minus what else it has to do then. A rare but large burst therefore needs a limit near its own size.
     */
    double limit(double throttledShare) {
        double activeWeight = 0;
        double totalUsage = 0;
        for (int step = 1; step <= highestStep; step++) {
            activeWeight += weight(step);
            totalUsage += weight(step) * SCALE.cores(step);
        }
        if (activeWeight == 0) {
            return Double.NaN;
        }
        double average = totalUsage / (weight(0) + activeWeight);
        double weightAbove = 0;
        double usageAbove = 0;
        int limitStep = highestStep;
        for (int step = highestStep; step > 0; step--) {
            double cores = SCALE.cores(step);
            double backlog = usageAbove - weightAbove * cores; // the work that this limit would delay
            double throttled = weightAbove + backlog / (cores - average); // with the periods to catch up
            if (weightAbove > 0 && (cores <= average || throttled > throttledShare * activeWeight)) {
                break;
            }
            limitStep = step;
            weightAbove += weight(step);
            usageAbove += weight(step) * cores;
        }
        return SCALE.cores(limitStep);
    }
}
