package io.kubepods.ends.oom;

import io.kubepods.linux.cgroup.Value;

/**
 * One counter of memory.events by the last two reads, and how much of it is accounted for.
 */
final class OomCounter {
    /** The kernel may count a kill some ticks after the OOM event, because it first writes a report to a console. */
    private static final int RECENT_TICKS = 5;

    /** How much of this cgroup's counter is already recorded. */
    long recorded;

    /** Counted by children that were removed. The kernel keeps their events in this cgroup's counter. */
    long removed;

    /** The values in this tick and in the previous one. */
    long now;

    long before;
    private long beforeRecentTicks;
    int ticksSinceRise = RECENT_TICKS;

    /** True if the counter has ever been read. */
    boolean isKnown;

    /** Continues from this value, which is recorded and does not count as a rise. */
    void startAt(long value, long ofRemoved) {
        now = value;
        before = value;
        beforeRecentTicks = value;
        recorded = value;
        removed = ofRemoved;
    }

    /**
     * Call once for each tick.
     *
     * @param value the kernel's value; {@link Value#ABSENT} if it was not read
     * @param goesOn true if the last OOM may still be killing processes. Then its events stay recent.
     */
    void update(long value, boolean goesOn) {
        before = now;
        ticksSinceRise += goesOn ? 0 : 1;
        if (value != Value.ABSENT) {
            isKnown = true;
            now = value;
            markRise();
        }
    }

    /** Adds events that happened in a removed cgroup after its last read. */
    void add(long events) {
        now += events;
        markRise();
        before = now;
    }

    private void markRise() {
        if (now > before) {
            beforeRecentTicks = hasRisen() ? beforeRecentTicks : before;
            ticksSinceRise = 0;
        }
    }

    /** Continues with values that are lower by {@code value}, because the kernel has restarted at 0. */
    void lowerBy(long value) {
        now -= value;
        before -= value;
        beforeRecentTicks -= value;
        recorded -= value;
        removed -= value;
    }

    /** Returns true if the counter rose in this tick. */
    boolean isRising() {
        return now > before;
    }

    /** Returns true if the counter rose in one of the last ticks. */
    boolean hasRisen() {
        return ticksSinceRise < RECENT_TICKS;
    }

    /** Returns the value before the last ticks, whose OOM events may still need a cause. */
    long beforeRecentTicks() {
        return hasRisen() ? beforeRecentTicks : now;
    }
}
