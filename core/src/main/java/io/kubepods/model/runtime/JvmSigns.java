package io.kubepods.model.runtime;

import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The signs in /proc that show whether a JVM has found its memory limit. Its exact version is not visible. But it
 * reserves addresses for its whole heap, so a large address space hints at a heap sized by the node's memory.
 *
 * @param leastVersion the oldest version of Java that has threads with the names that were seen
 * @param addressBytes the size of the process's address space (VmSize)
 * @param hasZgc true if the JVM uses ZGC, which reserves many times its heap
 * @param areControllersListed true if /proc/cgroups has all controllers that a JVM before 25 looks for
 */
public record JvmSigns(
        int leastVersion,
        long addressBytes,
        long threads,
        boolean hasZgc,
        long nodeBytes,
        boolean areControllersListed) {
    /** The first Java that reads the limits of cgroup v2 (JDK-8230305). 8u372 and 11.0.16 do so too. */
    private static final int FIRST_WITH_CGROUP_V2 = 15;

    private static final long CLASS_SPACE_BYTES = 1L << 30;

    /** The most addresses for classes, compiled code and libraries. Idle JVMs 8, 17 and 25 took up to 1.5 GiB. */
    private static final long MAX_NON_HEAP_BYTES = 1_792L << 20;

    /** The most addresses for one thread: a stack, and an arena of glibc's malloc. */
    private static final long MAX_BYTES_PER_THREAD = 66L << 20;

    /** Returns the JVM's heap if it missed its limit; null if it did not, or if that heap is unknown or irrelevant. */
    RuntimeFacts.@Nullable NodeHeap nodeHeap(Map<Option, Double> options, long limitBytes) {
        if ((areControllersListed && leastVersion >= FIRST_WITH_CGROUP_V2) || nodeBytes <= limitBytes) {
            return null;
        }
        long nodeHeapBytes = JvmHeap.of(options, nodeBytes).bytes();
        long classBytes = options.containsKey(Option.CLASS_SPACE) ? 0 : CLASS_SPACE_BYTES;
        if (nodeHeapBytes == 0 || addressBytes < Math.min(nodeHeapBytes, JvmHeap.MOST_COMPRESSED) + classBytes) {
            return null;
        }
        // The collectors' tables take up to a tenth of the heap.
        double minHeapBytes = (addressBytes - MAX_NON_HEAP_BYTES - threads * MAX_BYTES_PER_THREAD) / 1.1;
        boolean hasOtherCause = hasZgc || JvmHeap.isExceeded(minHeapBytes, options);
        boolean isLikely = !hasOtherCause && minHeapBytes > limitBytes && minHeapBytes <= nodeHeapBytes;
        return new RuntimeFacts.NodeHeap(nodeHeapBytes, isLikely, areControllersListed);
    }
}
