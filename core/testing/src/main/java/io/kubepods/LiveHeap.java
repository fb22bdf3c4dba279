package io.kubepods;

import com.sun.management.HotSpotDiagnosticMXBean;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryType;

/** Measures the size of the objects on the heap that are still reachable. */
public final class LiveHeap {
    /** The number of collections to run. The serial collector leaves up to 5 % of garbage in all but one of them. */
    private static final int COLLECTIONS =
            Integer.parseInt(ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class)
                    .getVMOption("MarkSweepAlwaysCompactCount")
                    .getValue());

    private LiveHeap() {}

    public static long bytes() {
        long minBytes = Long.MAX_VALUE;
        for (int i = 0; i < COLLECTIONS; i++) {
            System.gc();
            minBytes = Math.min(minBytes, bytesAfterLastCollection());
        }
        return minBytes;
    }

    /** Returns the heap's use after the last collection. The current use may include megabytes of thread buffers. */
    private static long bytesAfterLastCollection() {
        return ManagementFactory.getMemoryPoolMXBeans().stream()
                .filter(pool -> pool.getType() == MemoryType.HEAP)
                .mapToLong(pool -> pool.getCollectionUsage().getUsed())
                .sum();
    }
}
