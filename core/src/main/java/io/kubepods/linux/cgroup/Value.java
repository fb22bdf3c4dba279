package io.kubepods.linux.cgroup;

/**
 * Parses the numbers of interface files. They are {@code long}s in the kernel's own units, with two special values: {@link #ABSENT} if
 * there is no value, and {@link #MAX} for {@code max}.
 */
public final class Value {
    /** No value: the file, the key or the controller is missing, or the text is not a number. Never treated as 0. */
    public static final long ABSENT = Long.MIN_VALUE;

    /** The word {@code max}: no limit. */
    public static final long MAX = Long.MAX_VALUE;

    private Value() {}

    /** True if the value is neither absent nor {@code max}. */
    public static boolean isNumber(long value) {
        return value != ABSENT && value != MAX;
    }

    /**
     * Parses a decimal number with an optional minus sign, from {@code from} to {@code to}.
     *
     * @return {@link #ABSENT} if the text is empty, is not a number, or does not fit into 63 bits
     */
    public static long parse(byte[] bytes, int from, int to) {
        int at = from;
        boolean negative = at < to && bytes[at] == '-';
        if (negative) {
            at++;
        }
        if (at == to || to - at > 19) {
            return ABSENT;
        }
        long value = 0;
        for (; at < to; at++) {
            int digit = bytes[at] - '0';
            if (digit < 0 || digit > 9) {
                return ABSENT;
            }
            value = value * 10 + digit;
        }
        // 19 digits overflow at most once, into the sign.
        if (value < 0) {
            return ABSENT;
        }
        return negative ? -value : value;
    }

    /** Like {@link #parse}, but returns {@link #MAX} for {@code max}. */
    static long parseLimit(byte[] bytes, int from, int to) {
        return to - from == 3 && bytes[from] == 'm' && bytes[from + 1] == 'a' && bytes[from + 2] == 'x'
                ? MAX
                : parse(bytes, from, to);
    }
}
