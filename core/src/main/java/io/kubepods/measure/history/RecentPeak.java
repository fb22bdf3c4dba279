package io.kubepods.measure.history;

import io.kubepods.linux.cgroup.Value;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

/**
 * Keeps the highest value of the last 70 to 75 seconds, so that each scraper with an interval of up to 60 s sees it.
 * For example, add 9 at 0 s and 4 at 30 s. The highest value is 9 at 74 s, and 4 at 75 s.
 */
public final class RecentPeak {
    private static final long SLOT_NANOS = TimeUnit.SECONDS.toNanos(5);
    private static final int SLOTS = 15;

    /** The longest time for which a value counts. */
    public static final Duration LENGTH = Duration.ofNanos(SLOTS * SLOT_NANOS);

    /** A ring with the highest value of each slot. */
    private final long[] values = new long[SLOTS];

    /** The number of the newest slot, counted from the origin of {@link System#nanoTime()}. */
    private long newestSlot = Long.MIN_VALUE;

    public void add(long now, long value) {
        long slot = Math.floorDiv(now, SLOT_NANOS);
        for (long newSlot = Math.max(newestSlot + 1, slot - SLOTS + 1); newSlot <= slot; newSlot++) {
            values[Math.floorMod(newSlot, SLOTS)] = Value.ABSENT;
        }
        newestSlot = Math.max(newestSlot, slot);
        int index = Math.floorMod(newestSlot, SLOTS);
        values[index] = Math.max(values[index], value);
    }

    /** Returns the highest recent value; {@link Value#ABSENT} if there is none. */
    public long highest(long now) {
        long highest = Value.ABSENT;
        for (long slot = Math.floorDiv(now, SLOT_NANOS) - SLOTS + 1; slot <= newestSlot; slot++) {
            highest = Math.max(highest, values[Math.floorMod(slot, SLOTS)]);
        }
        return highest;
    }
}
