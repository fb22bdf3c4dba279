package io.kubepods.diagnosis.needs;

import io.kubepods.linux.cgroup.Value;

/**
 * Measures a container's CPU usage in ten periods of 100 ms, from eleven readings. It repairs what the readings
 * distort: for example, periods with 0, 0.3, 0.4 and 0 cores are one split burst, and become 0, 0.7, 0 and 0.
 *
 * <p>A throttled period counts with what it used. Throttled time is no demand: it is summed over CPUs, on which threads may wait long for little work.
 *
 * <p>Reused for all containers.
 */
public final class PeriodSamples {
    private static final int PERIODS = 10;

    /** The number of readings in one round. */
    public static final int READINGS = PERIODS + 1;

    private static final double PERIOD_NANOS = 100e6;
    /** The share by which the time between two readings may differ from a period. */
    private static final double TIME_TOLERANCE = 0.05;

    /** A period is idle next to a burst if it has at most this share of the burst's CPU time. */
    private static final double IDLE_SHARE = 0.05;

    /** The share of a period that one unhindered thread uses in the middle of a long burst. */
    private static final double FULL_SHARE = 0.95;

    /** The share of a burst of more than 100 ms that may fall into one period. */
    private static final double PART_OF_LONG_BURST = 0.75;

    /** The share by which adjacent periods may differ because of inexact readings. */
    private static final double SIMILAR_SHARE = 0.25;

    private static final double NANOS_PER_MICRO = 1_000;

    private final double[] cores = new double[PERIODS];
    private int size;
    /** The first of the consecutive periods that were added last. */
    private int sequenceStart;

    private long lastTime;
    private long lastUsageMicros;

    /** Starts a new round. Call before the first reading of a container. */
    public void begin() {
        size = 0;
        sequenceStart = 0;
        lastUsageMicros = Value.ABSENT;
    }

    /** Adds the total CPU time from cpu.stat, which was read at this {@link System#nanoTime()}. */
    public void add(long now, long usageMicros) {
        double nanos = now - lastTime;
        boolean isOnePeriod = Math.abs(nanos - PERIOD_NANOS) <= TIME_TOLERANCE * PERIOD_NANOS;
        if (lastUsageMicros != Value.ABSENT && usageMicros >= lastUsageMicros && isOnePeriod) {
            addPeriod((usageMicros - lastUsageMicros) * NANOS_PER_MICRO / nanos);
        } else {
            endSequence();
        }
        lastTime = now;
        lastUsageMicros = usageMicros;
    }

    private void addPeriod(double used) {
        if (size < PERIODS) {
            cores[size++] = used;
        }
    }

    /** Ends the round, and passes its periods to the container's observer. */
    public void end(UsageObserver observer) {
        endSequence();
        observer.cpu().sampled(cores, size);
    }

    private void endSequence() {
        joinBursts();
        smooth();
        sequenceStart = size;
    }

    /**
     * Joins short bursts that a reading has split, because they may fall into one period of the quota. A burst of at most 100 ms of CPU time
     * is joined as a whole. A larger one takes longer, unless it has several threads. Then it may have taken three periods only because the
     * node was busy.
     */
    private void joinBursts() {
        for (int i = sequenceStart + 1; i + 2 < size; i++) {
            double sumOfTwo = cores[i] + cores[i + 1];
            double sumOfThree = i + 3 < size ? sumOfTwo + cores[i + 2] : 0;
            if (isBurst(i, i + 1, sumOfTwo)) {
                join(i, i + 1, sumOfTwo <= 1 ? sumOfTwo : PART_OF_LONG_BURST * sumOfTwo);
                i++;
            } else if (sumOfThree > 1 && cores[i + 1] < FULL_SHARE && isBurst(i, i + 2, sumOfThree)) {
                join(i, i + 2, PART_OF_LONG_BURST * sumOfThree);
                i += 2;
            }
        }
    }

    /** True if the periods are busy, and those before and after them are idle. */
    private boolean isBurst(int first, int last, double sum) {
        return Math.max(cores[first - 1], cores[last + 1]) <= IDLE_SHARE * sum
                && Math.min(cores[first], cores[last]) > IDLE_SHARE * sum;
    }

    /** Gives the first period {@code joinedCores} (at least the highest usage), and the second the rest of the sum. */
    private void join(int first, int last, double joinedCores) {
        double sum = 0;
        double highest = joinedCores;
        for (int i = first; i <= last; i++) {
            sum += cores[i];
            highest = Math.max(highest, cores[i]);
            cores[i] = 0;
        }
        cores[first] = highest;
        cores[first + 1] = sum - highest;
    }

    /**
     * Averages each period with similar adjacent ones. The kernel counts a running task's time at timer interrupts, and
     * readings come a little late, so a part of a period is counted in the next one.
     */
    private void smooth() {
        double before = Double.NaN;
        for (int i = sequenceStart; i < size; i++) {
            double own = cores[i];
            double after = i + 1 < size ? cores[i + 1] : Double.NaN;
            double sum = own;
            int count = 1;
            if (isSimilar(before, own)) {
                sum += before;
                count++;
            }
            if (isSimilar(after, own)) {
                sum += after;
                count++;
            }
            cores[i] = sum / count;
            before = own;
        }
    }

    private static boolean isSimilar(double other, double own) {
        return Math.abs(other - own) <= SIMILAR_SHARE * own;
    }
}
