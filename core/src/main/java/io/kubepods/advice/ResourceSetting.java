package io.kubepods.advice;

import io.kubepods.kubelet.Quantities;
import io.kubepods.kubelet.QuantityText;
import io.kubepods.kubelet.ResourceAmounts;
import org.jspecify.annotations.Nullable;

/**
 * A request or a limit.
 *
 * @param name such as {@code requests.cpu}, or {@code spec.resources.requests.cpu} for the whole pod
 * @param now thousandths of a core, or bytes; {@link Quantities#ABSENT} if the spec has none
 * @param need in the same unit, with a margin; {@link Quantities#ABSENT} if it is unknown and the spec has no value to keep
 * @param isHeldBack true if the current value holds the container back, so that it may need even more
 */
public record ResourceSetting(String name, long now, long need, boolean isHeldBack, Basis reason) {
    public enum Change {
        RAISE,
        LOWER
    }

    private static final int MILLIS = 1_000;

    /** A request may differ from the need by this share. */
    private static final double TOLERANCE = 0.1;
    /** The share of a recommended CPU limit that its margin and rounding may take. */
    private static final double CPU_LIMIT_TOLERANCE = 0.25;
    /** Half of the recommended margin. */
    private static final double MEMORY_LIMIT_TOLERANCE = 0.05;

    /** Requests are not changed for less than this, in thousandths of a core and in bytes. */
    private static final long FEW_MILLIS = 10;

    private static final long FEW_BYTES = 16 << 20;

    boolean isUnknown() {
        return need == Quantities.ABSENT;
    }

    boolean isCpu() {
        return name.endsWith(".cpu");
    }

    boolean isLimit() {
        return name.contains("limits.");
    }

    /** The amount of this setting's resource. */
    long in(ResourceAmounts amounts) {
        Quantities rounded = amounts.rounded();
        return isCpu() ? rounded.cpuMillis() : rounded.memoryBytes();
    }

    /** Formats an amount as in a spec. */
    public String text(long amount) {
        return isCpu() ? QuantityText.milliCpu(amount) : QuantityText.bytes(amount);
    }

    /** The missing share of the need, from 0 to 1. Without a limit nothing is missing. */
    double shortage() {
        long missing = need - Math.max(0, now);
        if (missing <= 0 || (isLimit() && now == Quantities.ABSENT)) {
            return 0;
        }
        double share = (double) missing / need;
        double tolerance = !isLimit() ? TOLERANCE : isCpu() ? CPU_LIMIT_TOLERANCE : MEMORY_LIMIT_TOLERANCE;
        return isHeldBack || (share > tolerance && (isLimit() || isWorthAChange(missing))) ? share : 0;
    }

    /** Returns null if the value is good. Limits are never lowered: that saves nothing and may stop the container. */
    public @Nullable Change change() {
        return shortage() > 0 ? Change.RAISE : surplus() > 0 ? Change.LOWER : null;
    }

    /** The value to write into the spec: the current one if it is good. Above one core, a limit has whole cores (fractional_cpu_limit). */
    public long recommended() {
        if (now != Quantities.ABSENT && change() == null) {
            return now;
        }
        return isCpu() && isLimit() && need > MILLIS ? (need + MILLIS - 1) / MILLIS * MILLIS : need;
    }

    /** What the container reserves but does not need, in the setting's unit. */
    long surplus() {
        long surplus = now - need;
        return !isLimit() && isWorthAChange(surplus) && surplus > TOLERANCE * now ? surplus : 0;
    }

    private boolean isWorthAChange(long difference) {
        return difference >= (isCpu() ? FEW_MILLIS : FEW_BYTES);
    }
}
