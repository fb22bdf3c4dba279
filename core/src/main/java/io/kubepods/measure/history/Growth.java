package io.kubepods.measure.history;

import io.kubepods.model.Code;
import org.jspecify.annotations.Nullable;

/** How a working set developed before a container ended: from one value to another in this many seconds. */
public record Growth(Code<Shape> shape, long fromBytes, long toBytes, int seconds) {
    public enum Shape {
        STEADY,
        GRADUAL,
        JUMP
    }

    private static final int JUMP_SECONDS = 10;
    /** Faster growth is a jump, also along a straight line. */
    private static final int GRADUAL_SECONDS = 90;
    /** Every program grows while it starts. */
    private static final int START_SECONDS = 15;
    /** Smaller changes, as a share of the last value, are noise. */
    private static final double NOISE = 0.03;

    /** Returns null if there are too few values. */
    public static @Nullable Growth of(Series memory) {
        int peak = memory.size() < 2 ? 0 : memory.indexOfLastPeak();
        if (peak == 0) {
            return null;
        }
        long[] bytes = memory.values();
        int[] ago = memory.secondsAgo();
        int recent = memory.indexBefore(ago[peak] + JUMP_SECONDS);
        boolean leavesOutStart = bytes[0] == 0 && ago[0] - ago[peak] > 4 * START_SECONDS;
        int first = Math.min(recent, leavesOutStart ? memory.indexBefore(ago[0] - START_SECONDS) : 0);
        int lowest = memory.indexOfMin(first, recent);
        double noise = NOISE * bytes[peak];
        long rise = bytes[peak] - bytes[lowest];
        if (rise <= noise) {
            int since = recent;
            while (since > first && bytes[since - 1] - bytes[peak] <= 3 * noise) {
                since--;
            }
            boolean hasFallen = bytes[since] - bytes[peak] > 3 * noise;
            return hasFallen ? null : between(Shape.STEADY, memory, since, peak);
        }
        if (2 * (bytes[peak] - bytes[recent]) < rise) {
            return between(
                    ago[lowest] - ago[peak] < GRADUAL_SECONDS ? Shape.JUMP : Shape.GRADUAL, memory, lowest, peak);
        }
        int lastCalm = recent;
        while (lastCalm + 1 < peak && bytes[lastCalm + 1] - bytes[recent] <= noise) {
            lastCalm++;
        }
        return between(Shape.JUMP, memory, lastCalm, peak);
    }

    private static Growth between(Shape shape, Series memory, int from, int to) {
        int seconds = memory.secondsAgo()[from] - memory.secondsAgo()[to];
        return new Growth(Code.of(shape), memory.values()[from], memory.values()[to], Math.max(1, seconds));
    }
}
