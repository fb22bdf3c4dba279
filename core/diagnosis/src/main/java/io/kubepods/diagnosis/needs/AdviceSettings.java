package io.kubepods.diagnosis.needs;

/**
 * The margins and minimums of recommended values. A minimum never raises a value in the spec that is enough.
 *
 * @param cpuMargin the share that a CPU limit has above the need
 * @param memoryMargin the share that a memory limit has above the need
 */
public record AdviceSettings(double cpuMargin, double memoryMargin, long minCpuMillis, long minMemoryBytes) {
    /**
     * The defaults. The memory margin is that of KRR and VPA, and the minimums are KRR's. The CPU margin is higher,
     * because the kernel hands out quota in slices of 5 ms, and samples miss some of the busiest periods.
     */
    public static final AdviceSettings DEFAULT = new AdviceSettings(0.2, 0.15, 10, 100L << 20);
}
