package io.kubepods.model.runtime;

import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * What /proc shows of whether a JVM has found its memory limit. Its exact version is not visible, but it reserves addresses for its whole heap.
 *
 * @param leastVersion the oldest Java that has its threads
 * @param addressBytes VmSize
 * @param hasZgc ZGC reserves many times its heap
 * @param areControllersListed true if /proc/cgroups has all controllers that a JVM before 25 looks for
 */
public record JvmSigns(
        int leastVersion,
        long addressBytes,
        long threads,
        boolean hasZgc,
        long nodeBytes,
        boolean areControllersListed) {
    /** JDK-8230305, which 8u372 and 11.0.16 have too. */
    private static final int FIRST_WITH_CGROUP_V2 = 15;

    private static final long CLASS_SPACE = 1L << 30;

    /** For classes, compiled code and libraries. Idle JVMs 8, 17 and 25 took up to 1.5 GiB. */
    private static final long MOST_BESIDE_HEAP = 1_792L << 20;

    /** A stack, and an arena of glibc's malloc. */
    private static final long MOST_PER_THREAD = 66L << 20;

    /** Returns null if the JVM has found its limit, or if that makes no difference. */
    RuntimeFacts.@Nullable NodeHeap nodeHeap(Map<Option, Double> options, long limitBytes) {
        if ((areControllersListed && leastVersion >= FIRST_WITH_CGROUP_V2) || nodeBytes <= limitBytes) {
            return null;
        }
        long bytes = JvmHeap.of(options, nodeBytes).bytes();
        long classes = options.containsKey(Option.CLASS_SPACE) ? 0 : CLASS_SPACE;
        if (bytes == 0 || addressBytes < Math.min(bytes, JvmHeap.MOST_COMPRESSED) + classes) {
            return null;
        }
        // The collectors' tables take up to a tenth of the heap.
        double leastHeap = (addressBytes - MOST_BESIDE_HEAP - threads * MOST_PER_THREAD) / 1.1;
        boolean hasOtherCause = hasZgc || JvmHeap.isExceeded(leastHeap, options);
        boolean isLikely = !hasOtherCause && leastHeap > limitBytes && leastHeap <= bytes;
        return new RuntimeFacts.NodeHeap(bytes, isLikely, areControllersListed);
    }
}
