package io.kubepods.model.kubelet;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.function.BinaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Exact amounts of CPU in cores and of memory in bytes, each null if the spec has none. The kubelet adds exact amounts and rounds only
 * the sum: two containers that request 0.1Gi each request 214748364.8 bytes together.
 */
public record ResourceAmounts(
        @Nullable BigDecimal cpuCores, @Nullable BigDecimal memoryBytes) {
    public static final ResourceAmounts NONE = new ResourceAmounts(null, null);

    private static final int MILLI_DIGITS = 3;
    private static final BigDecimal MAX_LONG = BigDecimal.valueOf(Long.MAX_VALUE);

    /** Returns the amounts in whole millicores and bytes. Rounds up, as the kubelet does. */
    public Quantities rounded() {
        return new Quantities(
                cpuCores == null ? Quantities.ABSENT : rounded(cpuCores.movePointRight(MILLI_DIGITS)),
                memoryBytes == null ? Quantities.ABSENT : rounded(memoryBytes));
    }

    private static long rounded(BigDecimal amount) {
        return amount.setScale(0, RoundingMode.CEILING).min(MAX_LONG).longValueExact();
    }

    /** The sum of both. An amount that only one of them has is kept. */
    ResourceAmounts plus(ResourceAmounts other) {
        return combined(other, BigDecimal::add);
    }

    /** Subtracts the other's amounts from those that exist here, but not below 0. Keeps one that the other lacks. */
    public ResourceAmounts minus(ResourceAmounts other) {
        return combined(
                other.only(cpuCores != null, memoryBytes != null),
                (own, others) -> own.subtract(others).max(BigDecimal.ZERO));
    }

    ResourceAmounts max(ResourceAmounts other) {
        return combined(other, BigDecimal::max);
    }

    /** Returns the other's amounts. Keeps this amount of a resource that the other lacks. */
    public ResourceAmounts replacedBy(ResourceAmounts other) {
        return combined(other, (_, others) -> others);
    }

    /** Adds the other's amounts only to those that are greater than zero here. */
    ResourceAmounts plusWhereSet(ResourceAmounts other) {
        return plus(other.only(hasCpu(), hasMemory()));
    }

    /** Returns a copy with only the chosen resources. */
    public ResourceAmounts only(boolean cpu, boolean memory) {
        return new ResourceAmounts(cpu ? cpuCores : null, memory ? memoryBytes : null);
    }

    /** Removes amounts of zero. */
    ResourceAmounts positive() {
        return only(hasCpu(), hasMemory());
    }

    /** True if both have the same amounts; 1 equals 1.0. */
    public boolean sameAs(ResourceAmounts other) {
        return same(cpuCores, other.cpuCores) && same(memoryBytes, other.memoryBytes);
    }

    private static boolean same(@Nullable BigDecimal a, @Nullable BigDecimal b) {
        return a == null ? b == null : b != null && a.compareTo(b) == 0;
    }

    /** True if the CPU amount is greater than zero. */
    public boolean hasCpu() {
        return cpuCores != null && cpuCores.signum() > 0;
    }

    public boolean hasMemory() {
        return memoryBytes != null && memoryBytes.signum() > 0;
    }

    /** Applies {@code operator} to the amounts that both have. An amount that only one of them has is kept. */
    private ResourceAmounts combined(ResourceAmounts other, BinaryOperator<BigDecimal> operator) {
        return new ResourceAmounts(
                combined(cpuCores, other.cpuCores, operator), combined(memoryBytes, other.memoryBytes, operator));
    }

    private static @Nullable BigDecimal combined(
            @Nullable BigDecimal a, @Nullable BigDecimal b, BinaryOperator<BigDecimal> operator) {
        if (a == null) {
            return b;
        }
        return b == null ? a : operator.apply(a, b);
    }
}
