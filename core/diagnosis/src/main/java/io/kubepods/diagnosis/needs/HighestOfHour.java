package io.kubepods.diagnosis.needs;

import java.util.Arrays;

/** Keeps the highest number of bytes in a sliding window. In a window of an hour, a value stays 60 to 72 minutes. */
final class HighestOfHour {
    private static final int BLOCKS = 6;
    private static final int KIB_SHIFT = 10; // an int holds 2 TiB in KiB

    private final long blockNanos;
    private final int[] highestKib = new int[BLOCKS];
    private int block;
    private long blockStart;
    private boolean hasBegun;

    HighestOfHour(long windowNanos) {
        blockNanos = windowNanos / (BLOCKS - 1);
    }

    void add(long now, long bytes) {
        if (!hasBegun || now - blockStart >= BLOCKS * blockNanos) {
            hasBegun = true;
            Arrays.fill(highestKib, 0);
            blockStart = now;
        }
        while (now - blockStart >= blockNanos) {
            block = (block + 1) % BLOCKS;
            highestKib[block] = 0;
            blockStart += blockNanos;
        }
        int kib = (int) Math.min(Integer.MAX_VALUE, (Math.max(0, bytes) + (1 << KIB_SHIFT) - 1) >> KIB_SHIFT);
        highestKib[block] = Math.max(highestKib[block], kib);
    }

    /** Returns the highest number of bytes, rounded up to KiB; 0 if there was none. */
    long get() {
        int highest = 0;
        for (int each : highestKib) {
            highest = Math.max(highest, each);
        }
        return (long) highest << KIB_SHIFT;
    }
}
