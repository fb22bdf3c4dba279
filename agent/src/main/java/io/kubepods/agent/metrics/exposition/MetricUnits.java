package io.kubepods.agent.metrics.exposition;

import io.kubepods.linux.cgroup.Value;
import io.kubepods.model.kubelet.Quantities;

/** Converts the kernel's units to Prometheus' base units. Absent values become NaN, which means no series. */
public final class MetricUnits {
    private static final double MILLIS_PER_CORE = 1e3;
    private static final double MICROS_PER_SECOND = 1e6;

    private MetricUnits() {}

    /** Returns a count or a number of bytes unchanged; NaN if it is negative, which means absent. */
    public static double of(long value) {
        return value < 0 ? Double.NaN : value;
    }

    /** Converts microseconds to seconds; NaN if they are negative. */
    public static double seconds(long micros) {
        return micros < 0 ? Double.NaN : micros / MICROS_PER_SECOND;
    }

    /** Converts the CPU amount from thousandths of a core to cores; NaN if it is negative. */
    public static double cores(Quantities amounts) {
        return amounts.cpuMillis() < 0 ? Double.NaN : amounts.cpuMillis() / MILLIS_PER_CORE;
    }

    /** Returns a limit unchanged; NaN if it is absent, or is {@code max}, which means no limit. */
    public static double limit(long value) {
        return value == Value.MAX ? Double.NaN : of(value);
    }
}
