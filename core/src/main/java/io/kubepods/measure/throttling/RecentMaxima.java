package io.kubepods.measure.throttling;

import java.time.Duration;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;

/** The highest value in each of the last few spans of time; 0 for a span without one. The first value begins the first span. */
final class RecentMaxima {
    private final long spanNanos;

    /** The newest first. */
    private final float[] values;

    private long newestSince;

    RecentMaxima(int spans, Duration span) {
        spanNanos = span.toNanos();
        values = new float[spans];
    }

    void add(long now, double value) {
        int passed = spansSinceNewest(now);
        System.arraycopy(values, 0, values, passed, values.length - passed);
        Arrays.fill(values, 0, passed, 0);
        newestSince = passed == values.length ? now : newestSince + passed * spanNanos;
        values[0] = Math.max(values[0], (float) value);
    }

    void clear() {
        Arrays.fill(values, 0);
    }

    private int spansSinceNewest(long now) {
        return values[0] == 0 ? values.length : (int) Math.min(values.length, (now - newestSince) / spanNanos);
    }

    double highest(long now) {
        double highest = 0;
        for (int i = values.length - spansSinceNewest(now) - 1; i >= 0; i--) {
            highest = Math.max(highest, values[i]);
        }
        return highest;
    }

    /** The highest value that {@link Delay#RECURRING} spans have reached. */
    double recurring(long now) {
        if (highest(now) == 0) {
            return 0;
        }
        return toList(now).stream().sorted(Comparator.reverseOrder()).toList().get(Delay.RECURRING - 1);
    }

    /** The newest first; empty if no span has a value. */
    List<Double> toList(long now) {
        int passed = spansSinceNewest(now);
        if (passed == values.length) {
            return List.of();
        }
        return IntStream.range(0, values.length)
                .mapToObj(age -> age < passed ? 0.0 : values[age - passed])
                .toList();
    }
}
