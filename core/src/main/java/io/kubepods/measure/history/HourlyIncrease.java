package io.kubepods.measure.history;

import java.util.Arrays;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/** How much a counter has risen in the last 60 to 70 minutes. */
public final class HourlyIncrease {
    private static final long SPAN_NANOS = TimeUnit.MINUTES.toNanos(10);
    private static final int SPANS = 7;

    private final int[] increases = new int[SPANS];
    private long span = Long.MIN_VALUE;
    private long last = -1;

    public void add(long now, long counter) {
        long current = Math.floorDiv(now, SPAN_NANOS);
        for (long each = Math.max(span, current - SPANS) + 1; each <= current; each++) {
            increases[Math.floorMod(each, SPANS)] = 0;
        }
        span = current;
        if (last >= 0) {
            increases[Math.floorMod(current, SPANS)] += (int) (counter - last);
        }
        last = counter;
    }

    public void clear() {
        Arrays.fill(increases, 0);
    }

    public int get() {
        return IntStream.of(increases).sum();
    }
}
