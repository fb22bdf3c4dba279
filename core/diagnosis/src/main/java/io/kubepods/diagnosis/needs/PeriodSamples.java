package io.kubepods.diagnosis.needs;

import io.kubepods.linux.cgroup.Value;

/**
 * A container's CPU time in ten periods of 100 ms, from eleven readings.
 *
 * <p>A throttled period counts with what it used. Throttled time is no demand: it is summed over CPUs, on which threads may wait long for little work.
 *
 * <p>Reused for all containers.
 */
public final class PeriodSamples {
    private static final int PERIODS = 10;

    /** A round of samples. */
    public static final int READINGS = PERIODS + 1;

    private static final double PERIOD_NANOS = 100e6;
    /** The share by which the time between two readings may differ from a period. */
    private static final double TOLERANCE = 0.05;

    /** A period is idle next to a burst if it has at most this share of the burst's CPU time. */
    private static final double IDLE = 0.05;

    /** One thread that is not held up uses this much of a period in the middle of a long burst. */
    private static final double FULL = 0.95;

    /** The share of a burst of more than 100 ms that may fall into one period. */
    private static final double PART_OF_LONG_BURST = 0.75;

    /** The share by which neighbours may differ because of inexact readings. */
    private static final double SIMILAR = 0.25;

    private static final double NANOS_PER_MICRO = 1_000;

    private final double[] cores = new double[PERIODS];
    private int size;
    /** The first of the consecutive periods that were added last. */
    private int sequence;

    private long lastTime;
    private long lastUsage;

    /** Call before the first reading of a container. */
    public void begin() {
        size = 0;
        sequence = 0;
        lastUsage = Value.ABSENT;
    }

    /** @param now {@link System#nanoTime()} of a reading of cpu.stat */
    public void add(long now, long usageMicros) {
        double nanos = now - lastTime;
        if (lastUsage != Value.ABSENT
                && usageMicros >= lastUsage
                && Math.abs(nanos - PERIOD_NANOS) <= TOLERANCE * PERIOD_NANOS) {
            put((usageMicros - lastUsage) * NANOS_PER_MICRO / nanos);
        } else {
            endSequence();
        }
        lastTime = now;
        lastUsage = usageMicros;
    }

    private void put(double used) {
        if (size < PERIODS) {
            cores[size++] = used;
        }
    }

    /** Adds the periods to the container's advice. */
    public void end(UsageObserver observer) {
        endSequence();
        observer.cpu().sampled(cores, size);
    }

    private void endSequence() {
        joinBursts();
        smooth();
        sequence = size;
    }

    /**
     * Joins short bursts that a reading has split, because they may fall into one period of the quota. A burst of at most 100 ms of CPU time
     * is joined as a whole. A larger one takes longer, unless it has several threads. Then it may have taken three periods only because the
     * node was busy.
     */
    private void joinBursts() {
        for (int i = sequence + 1; i + 2 < size; i++) {
            double two = cores[i] + cores[i + 1];
            double three = i + 3 < size ? two + cores[i + 2] : 0;
            if (isBurst(i, i + 1, two)) {
                join(i, i + 1, two <= 1 ? two : PART_OF_LONG_BURST * two);
                i++;
            } else if (three > 1 && cores[i + 1] < FULL && isBurst(i, i + 2, three)) {
                join(i, i + 2, PART_OF_LONG_BURST * three);
                i += 2;
            }
        }
    }

    /** True if the periods are busy, and those before and after them are idle. */
    private boolean isBurst(int first, int last, double sum) {
        return Math.max(cores[first - 1], cores[last + 1]) <= IDLE * sum
                && Math.min(cores[first], cores[last]) > IDLE * sum;
    }

    private void join(int first, int last, double most) {
        double sum = 0;
        double highest = most;
        for (int i = first; i <= last; i++) {
            sum += cores[i];
            highest = Math.max(highest, cores[i]);
            cores[i] = 0;
        }
        cores[first] = highest;
        cores[first + 1] = sum - highest;
    }

    /**
     * Replaces similar neighbours by their average. The kernel counts the time of a running task at timer interrupts, and readings come a
     * little late, so that a part of a period is counted in the next one.
     */
    private void smooth() {
        double before = Double.NaN;
        for (int i = sequence; i < size; i++) {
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
        return Math.abs(other - own) <= SIMILAR * own;
    }
}
