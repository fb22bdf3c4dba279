package io.kubepods.linux.cgroup;

import io.kubepods.linux.kernel.OncePerHour;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryType;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Limits the number of containers to what fits in the heap. Further containers, of the namespaces with the most, are left out: they are included
 * in their pods' values but have no series of their own. Without this limit the agent would run into an OutOfMemoryError again and
 * again on a node that is too full.
 */
public final class HeapCapacity {
    private static final Logger log = LoggerFactory.getLogger(HeapCapacity.class);

    /** Heap that the agent needs without any pod, in bytes. 4 MB of it are for records and histories of ended containers. */
    private static final long WITHOUT_PODS = 11_000_000;

    /**
     * The budget of heap for each pod or container, in bytes. It covers the samples and labels, the history, the diagnosis' state and
     * the values of a scrape. SmallHeapTest checks that a full node fits.
     */
    private static final long EACH = 17_400;

    /** The highest number of pods and containers. */
    final long room;

    private final OncePerHour saying = new OncePerHour();
    private long fullAt;
    private long taken;
    private int leftOut;

    public HeapCapacity(long room) {
        this.room = room;
        fullAt = room;
    }

    /** The capacity of this JVM's heap. */
    public static HeapCapacity ofTheHeap() {
        // Long-lived objects are not in the young generation, so only the largest pool counts.
        long bytes = ManagementFactory.getMemoryPoolMXBeans().stream()
                .filter(pool -> pool.getType() == MemoryType.HEAP)
                .mapToLong(pool -> pool.getUsage().getMax())
                .max()
                .orElse(0);
        return of(bytes > 0 ? bytes : Runtime.getRuntime().maxMemory());
    }

    /** @param bytes heap for long-lived objects */
    static HeapCapacity of(long bytes) {
        return new HeapCapacity(Math.max(0, bytes - WITHOUT_PODS) / EACH);
    }

    /** The number of containers that are left out. */
    public int leftOut() {
        return leftOut;
    }

    /** @param by 1 if the cgroup was added to the tree, -1 if it was removed */
    void count(Cgroup cgroup, int by) {
        if (cgroup.role() == CgroupName.Role.POD || cgroup.role() == CgroupName.Role.CONTAINER) {
            taken += by;
        }
    }

    /** True if new containers must be left out. Pods never are, because their containers would then belong to no pod. */
    boolean isFull() {
        return taken >= fullAt;
    }

    /** Has room for exactly one container during {@code listing}, in exchange for one that was left out. */
    void admitOnlyOne(Runnable listing) {
        fullAt = taken + 1;
        try {
            listing.run();
        } finally {
            fullAt = room;
        }
    }

    /** @param by the number of further containers that are left out; negative if there are fewer */
    void countLeftOut(int by) {
        leftOut += by;
    }

    /** @param now {@link System#nanoTime()} */
    void logShortage(long now) {
        if (leftOut > 0 && saying.isDue(now)) {
            log.warn(
                    "The heap has room for {} pods and containers. Further containers have no series of their own and"
                            + " are included in their pods' values only. Increase -Xmx and the agent's memory limit.",
                    room);
        }
    }
}
