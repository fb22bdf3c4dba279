package io.kubepods.model.kubelet;

import java.math.BigDecimal;
import java.math.MathContext;

/** Formats quantities as in a spec: 200m, 2, 170Mi, 170M. */
public final class QuantityText {
    private static final String BINARY_PREFIXES = "KMGTP";
    private static final BigDecimal KIB = BigDecimal.valueOf(1_024);
    private static final MathContext THREE_DIGITS = new MathContext(3);

    private QuantityText() {}

    /** Formats the CPU amount; "0" if there is none. */
    public static String cpu(ResourceAmounts amounts) {
        return milliCpu(Math.max(0, amounts.rounded().cpuMillis()));
    }

    public static String milliCpu(long millis) {
        return millis % 1_000 == 0 ? Long.toString(millis / 1_000) : millis + "m";
    }

    public static String memory(ResourceAmounts amounts) {
        return bytes(Math.max(0, amounts.rounded().memoryBytes()));
    }

    /** Uses the unit that gives the shortest text, preferring powers of 1,024. */
    public static String bytes(long bytes) {
        String binary = inUnits(bytes, 1_024, BINARY_PREFIXES, "i");
        String decimal = inUnits(bytes, 1_000, "kMGTP", "");
        return binary.length() <= decimal.length() ? binary : decimal;
    }

    /** Rounds a measured amount of memory to three digits: 199.7Mi becomes 200Mi. */
    public static String measured(long bytes) {
        BigDecimal amount = BigDecimal.valueOf(bytes).divide(KIB);
        int unit = 0;
        while (amount.compareTo(KIB) >= 0 && unit < BINARY_PREFIXES.length() - 1) {
            amount = amount.divide(KIB);
            unit++;
        }
        String digits = amount.round(THREE_DIGITS).stripTrailingZeros().toPlainString();
        return bytes == 0 ? "0" : digits + BINARY_PREFIXES.charAt(unit) + "i";
    }

    /** Formats the bytes exactly, in the largest unit that divides them. */
    private static String inUnits(long bytes, int base, String units, String suffix) {
        long rest = bytes;
        int unit = 0;
        while (rest != 0 && rest % base == 0 && unit < units.length()) {
            rest /= base;
            unit++;
        }
        return unit == 0 ? Long.toString(bytes) : rest + units.substring(unit - 1, unit) + suffix;
    }
}
