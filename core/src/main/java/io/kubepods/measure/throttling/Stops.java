package io.kubepods.measure.throttling;

/**
 * Matches throttled periods with their time. The kernel adds that time only when the cgroup runs again, which may be in a later tick.
 * A <em>stop</em> is a throttled period whose time has arrived.
 *
 * <p>For example, one tick counts 2 throttled periods and no time, so it has no stop. The next tick counts 1 more, and 240 ms. It has 3 stops.
 */
final class Stops {
    /** Throttled periods whose time the kernel has not added yet. */
    private int open;

    private int ownInTick;
    private int inTick;
    private int inPreviousTick;

    /**
     * Adds the rises of one tick.
     *
     * @param stopsAbove the stops of the parent's quota in this tick, which throttles everything below it
     */
    void add(long throttledPeriods, long throttledMicros, int stopsAbove) {
        inPreviousTick = inTick;
        open = (int) Math.min(open + throttledPeriods, Integer.MAX_VALUE);
        if (throttledMicros > 0) {
            ownInTick = open;
            inTick = Math.max(open, stopsAbove);
            open = 0;
        } else {
            ownInTick = 0;
            inTick = 0;
        }
    }

    /** Call if the next counters cannot be compared with earlier ones. */
    void forgetOpen() {
        open = 0;
    }

    /** The stops of the last tick, by the cgroup's own quota. */
    int ownInTick() {
        return ownInTick;
    }

    /** The stops of the last tick, by the cgroup's own quota or its parent's. */
    int inTick() {
        return inTick;
    }

    /** True if the time of the last tick belongs to a stop. A part of a stop's time may come one tick late. */
    boolean explainTime() {
        return inTick > 0 || inPreviousTick > 0;
    }
}
