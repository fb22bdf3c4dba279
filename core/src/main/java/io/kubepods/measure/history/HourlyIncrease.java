package io.kubepods.measure.history;

import java.util.Arrays;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/** Computes how much a counter has risen in the last 60 to 70 minutes. After the values 5, 7 and 10, that is 5. */
public final class HourlyIncrease {
    private static final long SPAN_NANOS = TimeUnit.MINUTES.toNanos(10);
    private static final int SPANS = 7;

    private final int[] increases = new int[SPANS];
    private long lastSpan = Long.MIN_VALUE;
    private long lastCounter = -1; // negative before the first value

    public void add(long now, long counter) {
        long currentSpan = Math.floorDiv(now, SPAN_NANOS);
        for (long newSpan = Math.max(lastSpan, currentSpan - SPANS) + 1; newSpan <= currentSpan; newSpan++) {
            increases[Math.floorMod(newSpan, SPANS)] = 0;
        }
        lastSpan = currentSpan;
        if (lastCounter >= 0) {
            increases[Math.floorMod(currentSpan, SPANS)] += (int) (counter - lastCounter);
        }
        lastCounter = counter;
    }

    public void clear() {
        Arrays.fill(increases, 0);
    }

    public int get() {
        return IntStream.of(increases).sum();
    }
}
