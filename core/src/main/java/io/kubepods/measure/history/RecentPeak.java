package io.kubepods.measure.history;

import io.kubepods.linux.cgroup.Value;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

/** The highest value of at least the last 70 seconds, and of at most the last 75. So each scraper with an interval of up to 60 s sees it. */
public final class RecentPeak {
    private static final long SLOT_NANOS = TimeUnit.SECONDS.toNanos(5);
    private static final int SLOTS = 15;

    /** The longest time for which a value counts. */
    public static final Duration LENGTH = Duration.ofNanos(SLOTS * SLOT_NANOS);

    /** A ring with the highest value of each slot. */
    private final long[] values = new long[SLOTS];

    /** The number of the newest slot, counted from the origin of {@link System#nanoTime()}. */
    private long newest = Long.MIN_VALUE;

    public void add(long now, long value) {
        long slot = Math.floorDiv(now, SLOT_NANOS);
        for (long passed = Math.max(newest + 1, slot - SLOTS + 1); passed <= slot; passed++) {
            values[Math.floorMod(passed, SLOTS)] = Value.ABSENT;
        }
        newest = Math.max(newest, slot);
        int index = Math.floorMod(newest, SLOTS);
        values[index] = Math.max(values[index], value);
    }

    /** Returns {@link Value#ABSENT} if no value is recent. */
    public long highest(long now) {
        long highest = Value.ABSENT;
        for (long slot = Math.floorDiv(now, SLOT_NANOS) - SLOTS + 1; slot <= newest; slot++) {
            highest = Math.max(highest, values[Math.floorMod(slot, SLOTS)]);
        }
        return highest;
    }
}
