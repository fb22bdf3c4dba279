package io.kubepods.usage;

import io.kubepods.cgroup.Value;
import java.util.Arrays;

/** What held one container back in about the last minute: how much each of a few counters rose in its last six intervals. */
public final class Waits {
    public enum Counter {
        /** Microseconds in which all its tasks waited. */
        MEMORY_WAIT,
        IO_WAIT,
        /** How often a charge of memory found memory.max reached. */
        OWN_LIMIT,
        POD_LIMIT,
        SLICE_LIMIT,
        /** Hits of a limit that the container has set on a cgroup inside it. */
        INNER_LIMIT,
        /** How often it or its pod was above memory.high. */
        HIGH,
        /** In bytes. */
        RECLAIMED,
        REFAULTED,
        SWAPPED_IN
    }

    private static final int COUNTERS = Counter.values().length;
    private static final int INTERVALS = 6;
    private static final float[] NO_RISES = new float[INTERVALS * COUNTERS];
    /** Long ticks make long intervals. Older ones are left out then. */
    private static final double MINUTE_SECONDS = 55;
    /** A container that has just started and has waited less is not held back yet, however large the share is. */
    private static final double MIN_YOUNG_WAIT_SECONDS = 6;

    private final long[] last = new long[COUNTERS];
    /** Most containers never wait. */
    private float[] rises = NO_RISES;

    private final float[] seconds = new float[INTERVALS];
    private final boolean isSeenFromBirth;
    private boolean hasBegun;
    private long lastTime;
    private int newest;

    /** @param now for a container that is seen from its birth, the time at which all its counters were 0 */
    public Waits(boolean isSeenFromBirth, long now) {
        this.isSeenFromBirth = isSeenFromBirth;
        hasBegun = isSeenFromBirth;
        lastTime = now;
        Arrays.fill(last, isSeenFromBirth ? 0 : Value.ABSENT);
    }

    /** Sets the value that the counter had at the container's birth. */
    public void start(Counter counter, long value) {
        last[counter.ordinal()] = value;
    }

    /** Begins to record the interval that ends now. */
    public void next(long now) {
        newest = (newest + 1) % INTERVALS;
        seconds[newest] = hasBegun ? (now - lastTime) / 1e9f : 0;
        if (rises != NO_RISES) {
            Arrays.fill(rises, newest * COUNTERS, (newest + 1) * COUNTERS, 0);
        }
        hasBegun = true;
        lastTime = now;
    }

    /**
     * Records a counter's value, and returns how much it has risen.
     *
     * @param value {@link Value#ABSENT} if it is unknown. Then the next value is not compared with an earlier one.
     */
    public long set(Counter counter, long value) {
        long before = last[counter.ordinal()];
        long rise = before == Value.ABSENT || value < before ? 0 : value - before;
        last[counter.ordinal()] = value;
        if (rise > 0) {
            rises = rises == NO_RISES ? NO_RISES.clone() : rises;
            rises[newest * COUNTERS + counter.ordinal()] = (float) rise;
        }
        return rise;
    }

    /** False if the kernel does not have the counter, or if it was not read. */
    public boolean isKnown(Counter counter) {
        return last[counter.ordinal()] != Value.ABSENT;
    }

    /** The time that the sums cover; 0 before the end of the first interval. */
    public double seconds() {
        double sum = 0;
        for (int age = 0; age < INTERVALS && sum < MINUTE_SECONDS; age++) {
            sum += seconds[interval(age)];
        }
        return sum;
    }

    public long sum(Counter counter) {
        double covered = 0;
        double sum = 0;
        for (int age = 0; age < INTERVALS && covered < MINUTE_SECONDS; age++) {
            covered += seconds[interval(age)];
            sum += rises[interval(age) * COUNTERS + counter.ordinal()];
        }
        return Math.round(sum);
    }

    /** The share of the time in which all tasks waited, from 0 to 1; NaN if unknown. */
    public double share(Counter wait) {
        double covered = seconds();
        if (covered == 0 || !isKnown(wait)) {
            return Double.NaN;
        }
        double waited = sum(wait) / 1e6;
        boolean isShortWaitAtStart = isSeenFromBirth && covered < MINUTE_SECONDS && waited < MIN_YOUNG_WAIT_SECONDS;
        return Math.min(1, waited / (isShortWaitAtStart ? 60 : covered));
    }

    private int interval(int age) {
        return Math.floorMod(newest - age, INTERVALS);
    }
}
