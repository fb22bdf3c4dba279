package io.kubepods.measure;

import io.kubepods.linux.cgroup.Value;
import java.util.Arrays;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Converts the markers for an unknown value, such as {@link Value#ABSENT}, NaN and "", to null. */
public final class Known {
    private Known() {}

    /** Returns the bytes or the count; null if the value is negative or means "no limit". */
    public static @Nullable Long amount(long value) {
        return value >= 0 && value != Value.MAX ? value : null;
    }

    public static @Nullable Double number(double value) {
        return Double.isNaN(value) ? null : value;
    }

    public static @Nullable Integer positive(int value) {
        return value > 0 ? value : null;
    }

    public static @Nullable String text(String value) {
        return value.isEmpty() ? null : value;
    }

    /** Returns the sum of the amounts that are known. */
    public static long sum(@Nullable Long... amounts) {
        return Arrays.stream(amounts)
                .mapToLong(each -> Objects.requireNonNullElse(each, 0L))
                .sum();
    }
}
