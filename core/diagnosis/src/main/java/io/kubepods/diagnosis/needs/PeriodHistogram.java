package io.kubepods.diagnosis.needs;

import java.util.Arrays;

/**
 * How much CPU time a container needed in periods of 100 ms. Answers which limit would have throttled it rarely.
 *
 * <p>The weight of each period is halved every half an hour. Takes two bytes for each step of {@link CpuScale} up to the highest one in
 * use.
 */
final class PeriodHistogram {
    private static final CpuScale SCALE = CpuScale.PERIODS;
    private static final int GROWTH = 16;

    /** The weight of a new period. An hour of samples fits into 16 bits. */
    private static final int WEIGHT = 8;

    private static final int MAX_WEIGHT = 0xffff;

    private final long halfLifeNanos;
    private short[] weights = {};
    /** The highest step in use. */
    private int highest;

    private long halvedAt;
    private boolean hasBegun;

    PeriodHistogram(long halfLifeNanos) {
        this.halfLifeNanos = halfLifeNanos;
    }

    /** Returns true if the weights were halved. */
    boolean moveTo(long now) {
        if (!hasBegun) {
            hasBegun = true;
            halvedAt = now;
        }
        long times = (now - halvedAt) / halfLifeNanos;
        if (times <= 0) {
            return false;
        }
        halvedAt += times * halfLifeNanos;
        highest = 0;
        for (int step = 0; step < weights.length; step++) {
            weights[step] = (short) (weight(step) >> Math.min(times, Short.SIZE));
            highest = weights[step] == 0 ? highest : step;
        }
        return true;
    }

    /** Adds periods with the same usage. Idle periods count too: they show how soon a delayed burst can catch up. */
    void add(double cores, int periods) {
        int step = SCALE.step(cores);
        if (step >= weights.length) {
            weights = Arrays.copyOf(weights, Math.min(SCALE.steps(), (step / GROWTH + 1) * GROWTH));
        }
        weights[step] = (short) Math.min(MAX_WEIGHT, weight(step) + WEIGHT * periods);
        highest = Math.max(highest, step);
    }

    private int weight(int step) {
        return weights[step] & MAX_WEIGHT;
    }

    /** Returns the highest usage of a period in cores; 0 if there was none. */
    double highest() {
        return SCALE.cores(highest);
    }

    /**
     * Returns the smallest limit that throttles at most this share of the periods in which the container runs; NaN if it never ran.
     *
     * <p>A period above the limit is throttled, and so are the following ones until the container has caught up: it gets the limit in
     * each, minus what else it has to do then. A rare but large burst therefore needs a limit near its own size.
     */
    double limit(double throttledShare) {
        double active = 0;
        double usage = 0;
        for (int step = 1; step <= highest; step++) {
            active += weight(step);
            usage += weight(step) * SCALE.cores(step);
        }
        if (active == 0) {
            return Double.NaN;
        }
        double average = usage / (weight(0) + active);
        double above = 0;
        double usageAbove = 0;
        int limit = highest;
        for (int step = highest; step > 0; step--) {
            double cores = SCALE.cores(step);
            double left = usageAbove - above * cores;
            if (above > 0 && (cores <= average || above + left / (cores - average) > throttledShare * active)) {
                break;
            }
            limit = step;
            above += weight(step);
            usageAbove += weight(step) * cores;
        }
        return SCALE.cores(limit);
    }
}
