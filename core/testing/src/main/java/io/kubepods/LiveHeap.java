package io.kubepods;

import com.sun.management.HotSpotDiagnosticMXBean;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryType;

/** Measures the objects that are still reachable. */
public final class LiveHeap {
    /** The serial collector leaves up to 5 % of garbage, except in one of this many runs. */
    private static final int COLLECTIONS =
            Integer.parseInt(ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class)
                    .getVMOption("MarkSweepAlwaysCompactCount")
                    .getValue());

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
