package io.kubepods.measure.history;

import io.kubepods.model.Code;
import org.jspecify.annotations.Nullable;

/**
 * How a working set developed up to its last peak before a termination: from one value to another in this many seconds.
 * For example, a rise from 100Mi to 500Mi is gradual if it is spread over five minutes, and a jump if it takes one.
 */
public record Growth(Code<Shape> shape, long fromBytes, long toBytes, int seconds) {
    public enum Shape {
        STEADY,
        GRADUAL,
        JUMP
    }

    /** A rise is a jump if at least half of it happens within about this time before the peak. */
    private static final int JUMP_SECONDS = 10;
    /** The shortest rise that is gradual. A shorter one is a jump, also along a straight line. */
    private static final int GRADUAL_SECONDS = 90;
    /** The time after a start that is left out of a longer history, because every program grows while it starts. */
    private static final int START_SECONDS = 15;
    /** The share of the peak up to which a change is noise. */
    private static final double NOISE_SHARE = 0.03;

    /** Classifies the working sets. Returns null if there are too few values, or if they have just fallen. */
    public static @Nullable Growth of(Series memory) {
        // peak, recent, first and lowest are indexes into the series.
        int peak = memory.size() < 2 ? 0 : memory.indexOfLastPeak();
        if (peak == 0) {
            return null;
        }
        long[] bytes = memory.values();
        int[] secondsAgo = memory.secondsAgo();
        int recent = memory.indexBefore(secondsAgo[peak] + JUMP_SECONDS);
        boolean leavesOutStart = bytes[0] == 0 && secondsAgo[0] - secondsAgo[peak] > 4 * START_SECONDS;
        int first = Math.min(recent, leavesOutStart ? memory.indexBefore(secondsAgo[0] - START_SECONDS) : 0);
        int lowest = memory.indexOfMin(first, recent);
        double noiseBytes = NOISE_SHARE * bytes[peak];
        long riseBytes = bytes[peak] - bytes[lowest];
        if (riseBytes <= noiseBytes) {
            return steady(memory, first, recent, peak, noiseBytes);
        }
        boolean roseMostlyEarlier = 2 * (bytes[peak] - bytes[recent]) < riseBytes;
        if (roseMostlyEarlier) {
            boolean isFast = secondsAgo[lowest] - secondsAgo[peak] < GRADUAL_SECONDS;
            return between(isFast ? Shape.JUMP : Shape.GRADUAL, memory, lowest, peak);
        }
        int lastBeforeJump = recent;
        while (lastBeforeJump + 1 < peak && bytes[lastBeforeJump + 1] - bytes[recent] <= noiseBytes) {
            lastBeforeJump++;
        }
        return between(Shape.JUMP, memory, lastBeforeJump, peak);
    }

    /** Returns the level stretch that ends at the peak; null if the value at {@code recent} is well above the peak. */
    private static @Nullable Growth steady(Series memory, int first, int recent, int peak, double noiseBytes) {
        long[] bytes = memory.values();
        int since = recent;
        while (since > first && bytes[since - 1] - bytes[peak] <= 3 * noiseBytes) {
            since--;
        }
        boolean hasFallen = bytes[since] - bytes[peak] > 3 * noiseBytes;
        return hasFallen ? null : between(Shape.STEADY, memory, since, peak);
    }

    private static Growth between(Shape shape, Series memory, int from, int to) {
        int seconds = memory.secondsAgo()[from] - memory.secondsAgo()[to];
        return new Growth(Code.of(shape), memory.values()[from], memory.values()[to], Math.max(1, seconds));
    }
}
