package io.kubepods.model.runtime;

import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The heap that HotSpot chooses without -Xmx (Arguments::set_heap_size, JDK 8u191 to 25).
 *
 * @param bytes 0 if it is unknown
 * @param option the percentage that decides; null if a default does
 */
record JvmHeap(long bytes, @Nullable Option option) {
    /** The JVM may stop here, to keep its pointers compressed. Since JDK 13, it does so only without a percentage. */
    static final long MOST_COMPRESSED = 30L << 30;

    private static final long MIB = 1 << 20;

    /** The default of MaxHeapSize. */
    private static final long SMALL = 130_862_280L;

    private static final JvmHeap UNKNOWN = new JvmHeap(0, null);

    static JvmHeap of(Map<Option, Double> options, long memoryBytes) {
        if (options.containsKey(Option.MAX_HEAP) || options.containsKey(Option.OTHER_RAM)) {
            return UNKNOWN;
        }
        JvmHeap heap = ofPercentages(options, memoryBytes);
        boolean isInitialHidden = Double.isNaN(options.getOrDefault(Option.INITIAL_HEAP, 0.0));
        return isInitialHidden || isExceeded((double) heap.bytes, options) || heap.bytes > memoryBytes ? UNKNOWN : heap;
    }

    /** True if another option asks for more than this maximum. The JVM may then raise the maximum. */
    static boolean isExceeded(double maxBytes, Map<Option, Double> options) {
        return options.getOrDefault(Option.INITIAL_HEAP, 0.0) > maxBytes
                || options.getOrDefault(Option.MIN_HEAP, 0.0) > maxBytes
                || options.getOrDefault(Option.YOUNG_GENERATION, 0.0) > 0.9 * maxBytes;
    }

    private static JvmHeap ofPercentages(Map<Option, Double> options, long memoryBytes) {
        double ofSmall = options.getOrDefault(Option.MIN_RAM_PERCENTAGE, 50.0) / 100 * memoryBytes;
        double ofFraction = 100 / options.getOrDefault(Option.MAX_RAM_FRACTION, 4.0);
        double ofLarge = options.getOrDefault(Option.MAX_RAM_PERCENTAGE, ofFraction) / 100 * memoryBytes;
        if (Double.isNaN(ofSmall + ofLarge)) {
            return UNKNOWN;
        }
        if (ofSmall < SMALL) {
            return rounded(ofSmall, options.containsKey(Option.MIN_RAM_PERCENTAGE) ? Option.MIN_RAM_PERCENTAGE : null);
        }
        if (ofLarge < SMALL) {
            return rounded(SMALL, null);
        }
        return options.containsKey(Option.MAX_RAM_PERCENTAGE) || options.containsKey(Option.MAX_RAM_FRACTION)
                ? rounded(ofLarge, Option.MAX_RAM_PERCENTAGE)
                : rounded(Math.min(ofLarge, MOST_COMPRESSED), null);
    }

    private static JvmHeap rounded(double bytes, @Nullable Option option) {
        return new JvmHeap((long) bytes / MIB * MIB, option);
    }
}
