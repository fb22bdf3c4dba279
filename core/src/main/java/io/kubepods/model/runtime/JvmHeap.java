package io.kubepods.model.runtime;

import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The heap that HotSpot chooses without -Xmx (Arguments::set_heap_size, JDK 8u191 to 25). By default, a memory of 1 GiB
 * gives a quarter, 256 MiB. A small memory gives half: 200 MiB gives 100 MiB.
 *
 * @param bytes the heap's maximum; 0 if it is unknown
 * @param option the percentage that decides; null if a default does
 */
record JvmHeap(long bytes, @Nullable Option option) {
    /** The size at which the JVM may stop, to keep pointers compressed. Since JDK 13, only without a percentage. */
    static final long MOST_COMPRESSED = 30L << 30;

    private static final long MIB = 1 << 20;

    /** The default of MaxHeapSize. MinRAMPercentage decides if it gives a heap below this size. */
    private static final long SMALL_HEAP_BYTES = 130_862_280L;

    private static final JvmHeap UNKNOWN = new JvmHeap(0, null);

    static JvmHeap of(Map<Option, Double> options, long memoryBytes) {
        if (options.containsKey(Option.MAX_HEAP) || options.containsKey(Option.OTHER_RAM)) {
            return UNKNOWN;
        }
        JvmHeap heap = ofPercentages(options, memoryBytes);
        boolean isInitialHidden = Double.isNaN(options.getOrDefault(Option.INITIAL_HEAP, 0.0));
        boolean mayBeRaised = isInitialHidden || isExceeded((double) heap.bytes, options);
        return mayBeRaised || heap.bytes > memoryBytes ? UNKNOWN : heap;
    }

    /** True if another option asks for more than this maximum. The JVM may then raise the maximum. */
    static boolean isExceeded(double maxBytes, Map<Option, Double> options) {
        return options.getOrDefault(Option.INITIAL_HEAP, 0.0) > maxBytes
                || options.getOrDefault(Option.MIN_HEAP, 0.0) > maxBytes
                || options.getOrDefault(Option.YOUNG_GENERATION, 0.0) > 0.9 * maxBytes;
    }

    private static JvmHeap ofPercentages(Map<Option, Double> options, long memoryBytes) {
        double bytesIfSmall = options.getOrDefault(Option.MIN_RAM_PERCENTAGE, 50.0) / 100 * memoryBytes;
        double percentByFraction = 100 / options.getOrDefault(Option.MAX_RAM_FRACTION, 4.0);
        double bytesIfLarge = options.getOrDefault(Option.MAX_RAM_PERCENTAGE, percentByFraction) / 100 * memoryBytes;
        if (Double.isNaN(bytesIfSmall + bytesIfLarge)) {
            return UNKNOWN;
        }
        if (bytesIfSmall < SMALL_HEAP_BYTES) {
            boolean isSet = options.containsKey(Option.MIN_RAM_PERCENTAGE);
            return rounded(bytesIfSmall, isSet ? Option.MIN_RAM_PERCENTAGE : null);
        }
        if (bytesIfLarge < SMALL_HEAP_BYTES) {
            return rounded(SMALL_HEAP_BYTES, null);
        }
        return options.containsKey(Option.MAX_RAM_PERCENTAGE) || options.containsKey(Option.MAX_RAM_FRACTION)
                ? rounded(bytesIfLarge, Option.MAX_RAM_PERCENTAGE)
                : rounded(Math.min(bytesIfLarge, MOST_COMPRESSED), null);
    }

    private static JvmHeap rounded(double bytes, @Nullable Option option) {
        return new JvmHeap((long) bytes / MIB * MIB, option);
    }
}
