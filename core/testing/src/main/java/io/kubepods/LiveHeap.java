package io.kubepods;

import java.lang.management.ManagementFactory;
import java.lang.management.MemoryType;

/** Measures the objects that are still reachable. */
public final class LiveHeap {
    /** The serial collector leaves up to 5 % of garbage, except in one of this many runs (MarkSweepAlwaysCompactCount). */
    private static final int COLLECTIONS = 4;

    private LiveHeap() {}

    public static long bytes() {
        long least = Long.MAX_VALUE;
        for (int i = 0; i < COLLECTIONS; i++) {
            System.gc();
            least = Math.min(least, afterLastCollection());
        }
        return least;
    }

    /** The current usage would include the buffers that threads have reserved since, which can have megabytes. */
    private static long afterLastCollection() {
        return ManagementFactory.getMemoryPoolMXBeans().stream()
                .filter(pool -> pool.getType() == MemoryType.HEAP)
                .mapToLong(pool -> pool.getCollectionUsage().getUsed())
                .sum();
    }
}
