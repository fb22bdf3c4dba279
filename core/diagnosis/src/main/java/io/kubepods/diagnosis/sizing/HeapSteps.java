package io.kubepods.diagnosis.sizing;

import io.kubepods.model.runtime.Heap;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/** The next size of a runtime's heap, or the next memory limit for that heap. */
public final class HeapSteps {
    private static final long MIN_STEP_BYTES = 100L << 20;

    private HeapSteps() {}

    /** Returns the next limit for this heap. The step is bounded, because a huge option may be the mistake. */
    public static long limit(Heap heap, long limit) {
        return Math.min(heap.fittingLimit(), limit + Math.max(limit, 1L << 30));
    }

    /** Returns the heap's size in percent of a new limit. A larger heap would fill up, and need a higher request. */
    public static long percent(Heap heap, long limit) {
        return Math.ceilDiv(100 * heap.bytes(), limit);
    }

    /** Returns twice the heap's size (at least 100Mi more), but at most {@link #largest}; empty if that is empty. */
    public static OptionalLong doubled(Heap heap, @Nullable Long limit, long besideBytes) {
        long doubled = heap.bytes() + Math.max(heap.bytes(), MIN_STEP_BYTES);
        return limit == null
                ? OptionalLong.of(doubled)
                : largest(heap, limit, besideBytes).stream()
                        .map(most -> Math.min(most, doubled))
                        .findAny();
    }

    /**
     * Returns the largest heap for this limit. Empty if it adds less than 20 %, which is not worth a rollout. The heap
     * gets at most 75 % of the limit, and leaves room for 5/4 of {@code besideBytes}. The two bounds meet where that
     * memory is 20 % of the limit, so the program uses at most 75 + 20 = 95 %. For GOMEMLIMIT, it is 90 + 8 = 98 %.
     *
     * @param besideBytes the memory that the program uses outside its heap; not positive if unknown
     */
    public static OptionalLong largest(Heap heap, long limit, long besideBytes) {
        long largest = Math.min(heap.fittingBytes(limit), limit - besideBytes * 5 / 4);
        return largest < FirstEstimate.LEAST_RAISE * heap.bytes() ? OptionalLong.empty() : OptionalLong.of(largest);
    }
}
