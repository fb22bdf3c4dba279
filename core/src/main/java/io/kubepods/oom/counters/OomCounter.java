package io.kubepods.oom.counters;

import io.kubepods.linux.cgroup.Value;

/**
 * One counter of a cgroup's memory.events, in this tick and the previous one. An event is <i>recorded</i> once it is in
 * the exported counts, and <i>due</i> one tick after it was read. For example, the counter has 2 recorded events, and
 * rises to 5. Then 3 are unrecorded at once, and due in the next tick.
 */
public final class OomCounter {
    /** How long a rise is recent. A kill can lag its OOM event, because the kernel first prints to a console. */
    private static final int RECENT_TICKS = 5;

    private long current;
    private long previous;
    private long recorded;

    /** The events of forgotten children, which are child cgroups that the agent does not track. The kernel keeps them in this cgroup's counter. */
    private long forgotten;

    private long valueBeforeRecentTicks;
    private int ticksSinceRise = RECENT_TICKS;
    private Reading reading = Reading.NEVER;

    private enum Reading {
        NEVER,
        CURRENT,
        /** The last read had no value. */
        STALE
    }

    void startTick() {
        previous = current;
    }

    /** Makes the last rise one tick older. After {@link #RECENT_TICKS}, its events are not recent any more. */
    void ageLastRise() {
        ticksSinceRise++;
    }

    /** Takes the kernel's value in this tick, which is {@link Value#ABSENT} if it could not be read. */
    void update(long value) {
        if (value != Value.ABSENT) {
            reading = Reading.CURRENT;
            current = value;
            noteRise();
        } else if (reading == Reading.CURRENT) {
            reading = Reading.STALE;
        }
    }

    /** Adds events that happened in a removed cgroup after its last read. They are due at once. */
    void addUnread(long events) {
        current += events;
        noteRise();
        previous = current;
    }

    private void noteRise() {
        if (isRising()) {
            valueBeforeRecentTicks = hasRisenRecently() ? valueBeforeRecentTicks : previous;
            ticksSinceRise = 0;
        }
    }

    public long current() {
        return current;
    }

    long previous() {
        return previous;
    }

    public boolean wasEverRead() {
        return reading != Reading.NEVER;
    }

    /** True if the last read had a value. */
    boolean hasValue() {
        return reading == Reading.CURRENT;
    }

    /** True if only an earlier read had a value. */
    boolean isStale() {
        return reading == Reading.STALE;
    }

    /** Returns by how much the counter rose in this tick. */
    long rise() {
        return current - previous;
    }

    boolean isRising() {
        return current > previous;
    }

    public boolean hasRisenRecently() {
        return ticksSinceRise < RECENT_TICKS;
    }

    public int ticksSinceRise() {
        return ticksSinceRise;
    }

    /** Returns the value before the recent ticks. An OOM event in those ticks may still explain a kill that is counted late. */
    long beforeRecentTicks() {
        return hasRisenRecently() ? valueBeforeRecentTicks : current;
    }

    long recorded() {
        return recorded;
    }

    long unrecorded() {
        return current - recorded;
    }

    /** Returns the unrecorded events that have waited for at least one tick. */
    long due() {
        return previous - recorded;
    }

    void markDueRecorded() {
        recorded = previous;
    }

    void markAllRecorded() {
        recorded = current;
    }

    void unrecord(long events) {
        recorded -= events;
    }

    public long forgotten() {
        return forgotten;
    }

    /** Adds events that no tracked child explains, and that must not be assigned to a child later. */
    void addForgotten(long events) {
        forgotten += events;
    }

    /** Subtracts forgotten events that turn out to belong to a tracked child. */
    void giveBackToChild(long events) {
        forgotten -= events;
    }

    /** Continues from this value, which is recorded and does not count as a rise. */
    void startAt(long value, long ofForgottenChildren) {
        current = value;
        previous = value;
        valueBeforeRecentTicks = value;
        recorded = value;
        forgotten = ofForgottenChildren;
    }

    /** Follows the kernel, which has reset the counter. All differences stay, so that unrecorded events are not lost. */
    void restartAtZero() {
        previous -= current;
        valueBeforeRecentTicks -= current;
        recorded -= current;
        forgotten -= current;
        current = 0;
    }
}
