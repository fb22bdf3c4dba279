package io.kubepods.measure.history;

import java.util.Arrays;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/** Values with their age in seconds before the end of the series, oldest first. Most series cover ten minutes. */
@SuppressWarnings("ArrayRecordComponent") // a third of the size of lists, and never changed
public record Series(int[] secondsAgo, long[] values) {
    public static final int SECONDS = 600;

    /** How far {@link #indexOfLastPeak} looks back. It is longer than the time between two reads of a calm cgroup. */
    private static final int PEAK_SECONDS = 12;

    public Series {
        if (secondsAgo.length != values.length) {
            throw new IllegalArgumentException("each value needs a time");
        }
    }

    public int size() {
        return values.length;
    }

    /** Returns the index of the newest value that is at least this old; 0 if there is none. */
    public int indexBefore(int seconds) {
        int index = 0;
        while (index + 1 < size() && secondsAgo[index + 1] >= seconds) {
            index++;
        }
        return index;
    }

    /** Returns the index of the lowest value in this range, the newest of equal ones. */
    public int indexOfMin(int from, int toInclusive) {
        return IntStream.rangeClosed(from, toInclusive).reduce(from, (a, b) -> values[b] <= values[a] ? b : a);
    }

    /** Returns the index of the highest value of the last 12 s. The last value may be from after the exit. */
    public int indexOfLastPeak() {
        int last = size() - 1;
        return IntStream.range(0, last)
                .filter(i -> secondsAgo[i] - secondsAgo[last] <= PEAK_SECONDS)
                .reduce(last, (a, b) -> values[b] > values[a] ? b : a);
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof Series that
                && Arrays.equals(secondsAgo, that.secondsAgo)
                && Arrays.equals(values, that.values);
    }

    @Override
    public int hashCode() {
        return Arrays.hashCode(values);
    }

    static final class Builder {
        private final IntStream.Builder secondsAgo = IntStream.builder();
        private final LongStream.Builder values = LongStream.builder();
        private final long endNanos;

        Builder(long endNanos) {
            this.endNanos = endNanos;
        }

        /** Adds a value, unless it is NaN or outside the ten minutes. */
        void add(long nanos, double value) {
            long ageSeconds = Math.round((endNanos - nanos) / 1e9);
            if (!Double.isNaN(value) && ageSeconds >= -1 && ageSeconds <= SECONDS) { // -1: the API rounds times down
                secondsAgo.add((int) Math.max(0, ageSeconds));
                values.add(Math.round(value));
            }
        }

        Series build() {
            return new Series(secondsAgo.build().toArray(), values.build().toArray());
        }
    }
}
