package io.kubepods.model.kubelet;

/**
 * Computes cpu.max and cpu.weight from the CPU in a spec, as the kubelet, the container runtimes and systemd do.
 * Results are whole numbers, truncated unless stated otherwise. For example, a limit of 200m gives a quota of 20,000 µs
 * in the default period. A request of 200m gives 204 shares, and so a linear weight of 8.
 */
public final class Cpu {
    /** The default period of a quota, in microseconds. The kubelet's setting cpuCFSQuotaPeriod changes it. */
    public static final long DEFAULT_PERIOD = 100_000;

    /** The lowest quota that the kernel accepts, in microseconds. */
    public static final long MIN_QUOTA = 1_000;

    public static final long MIN_SHARES = 2;
    public static final long MAX_SHARES = 262_144;

    private static final long SHARES_PER_CPU = 1_024;
    private static final long MILLIS_PER_CORE = 1_000;
    private static final long MICROS_PER_SECOND = 1_000_000;

    /** systemd stores a quota as CPU time per second, in steps of 10 ms. */
    private static final long SYSTEMD_STEP_MICROS = 10_000;

    private static final long MAX_WEIGHT = 10_000;

    private Cpu() {}

    /**
     * Converts thousandths of a core to the shares of cgroup v1, which the CRI uses (MilliCPUToShares of
     * pkg/kubelet/cm/helpers_linux.go, 1.25 to 1.36).
     */
    public static long shares(long milliCpu) {
        return milliCpu <= 0
                ? MIN_SHARES
                : Math.clamp(saturatedProduct(milliCpu, SHARES_PER_CPU) / MILLIS_PER_CORE, MIN_SHARES, MAX_SHARES);
    }

    /**
     * Converts thousandths of a core to microseconds of CPU time in each period; 0 for no limit. The period is in
     * microseconds too (MilliCPUToQuota of pkg/kubelet/cm/helpers_linux.go).
     */
    public static long quota(long milliCpu, long period) {
        return milliCpu <= 0 ? 0 : Math.max(MIN_QUOTA, saturatedProduct(milliCpu, period) / MILLIS_PER_CORE);
    }

    /**
     * The quota that systemd sets: rounded up to one percent of a CPU (addCPUQuota of opencontainers/cgroups systemd/common.go). The
     * kubelet since 1.33.8 and runc since 1.3.2 write the rounded value to cpu.max. Older versions write the exact quota, which systemd
     * may change at its next daemon-reload.
     *
     * @param quota in microseconds, more than 0
     * @param period in microseconds
     */
    public static long systemdQuota(long quota, long period) {
        long microsPerSecond = saturatedProduct(quota, MICROS_PER_SECOND) / period;
        long steps = microsPerSecond / SYSTEMD_STEP_MICROS + (microsPerSecond % SYSTEMD_STEP_MICROS == 0 ? 0 : 1);
        return saturatedProduct(steps * SYSTEMD_STEP_MICROS, period) / MICROS_PER_SECOND;
    }

    /** A formula that converts shares to cpu.weight. */
    public enum WeightFormula {
        /** From KEP-2254. Used by runc up to 1.3.1, and by the kubelet for the cgroups of pods and slices. */
        LINEAR,
        /** Used by runc since 1.3.2 and crun since 1.23 for containers. */
        QUADRATIC;

        /** cpu.weight, from 1 to 10000, for shares of at least 2. */
        public long weight(long shares) {
            if (shares <= MIN_SHARES) {
                return 1;
            }
            if (shares >= MAX_SHARES) {
                return MAX_WEIGHT;
            }
            if (this == LINEAR) {
                return 1 + (shares - MIN_SHARES) * (MAX_WEIGHT - 1) / (MAX_SHARES - MIN_SHARES);
            }
            double log = Math.log((double) shares) / Math.log(2);
            return (long) Math.ceil(Math.pow(10, (log * log + 125 * log) / 612.0 - 7.0 / 34.0));
        }
    }

    /** The shares for a weight by the linear formula, truncated. Exact for pods and slices; cAdvisor uses it for all cgroups. */
    public static long linearShares(long weight) {
        return MIN_SHARES + (weight - 1) * (MAX_SHARES - MIN_SHARES) / (MAX_WEIGHT - 1);
    }

    /** The product, or the largest number if it is too large. */
    private static long saturatedProduct(long a, long b) {
        long high = Math.multiplyHigh(a, b);
        long low = a * b;
        return high == 0 && low >= 0 ? low : Long.MAX_VALUE;
    }
}
