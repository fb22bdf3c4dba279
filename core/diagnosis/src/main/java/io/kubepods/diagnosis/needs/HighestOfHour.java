package io.kubepods.diagnosis.needs;

import java.util.Arrays;

/** The highest number of bytes in a sliding window, which covers between one and 1.2 times its length. */
final class HighestOfHour {
    private static final int BLOCKS = 6;
    private static final int SHIFT = 10; // an int holds 2 TiB in KiB

    private final long blockNanos;
    private final int[] kibibytes = new int[BLOCKS];
    private int current;
    private long currentSince;
    private boolean hasBegun;

    HighestOfHour(long windowNanos) {
        blockNanos = windowNanos / (BLOCKS - 1);
    }

    void add(long now, long bytes) {
        if (!hasBegun || now - currentSince >= BLOCKS * blockNanos) {
            hasBegun = true;
            Arrays.fill(kibibytes, 0);
            currentSince = now;
        }
        while (now - currentSince >= blockNanos) {
            current = (current + 1) % BLOCKS;
            kibibytes[current] = 0;
            currentSince += blockNanos;
        }
        int rounded = (int) Math.min(Integer.MAX_VALUE, (Math.max(0, bytes) + (1 << SHIFT) - 1) >> SHIFT);
        kibibytes[current] = Math.max(kibibytes[current], rounded);
    }

    /** Returns the highest number of bytes, rounded up to KiB; 0 if there was none. */
    long get() {
        int highest = 0;
        for (int each : kibibytes) {
            highest = Math.max(highest, each);
        }
        return (long) highest << SHIFT;
    }
}
