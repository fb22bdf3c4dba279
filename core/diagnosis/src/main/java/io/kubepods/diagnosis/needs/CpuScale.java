package io.kubepods.diagnosis.needs;

/** A logarithmic scale for CPU usage, so that it takes little memory: 0, a lowest value, and then steps of a few percent. */
final class CpuScale {
    /** For averages of 20 s, which fit into a byte: from 1m in steps of 5.5 % up to 800 cores. */
    static final CpuScale AVERAGES = new CpuScale(256, 0.001, 1.055);

    /** For periods of 100 ms: from 5m in steps of 3 % up to 1,000 cores. */
    static final CpuScale PERIODS = new CpuScale(416, 0.005, 1.03);

    /** Keeps a value that is exactly on the scale at its step despite rounding errors. */
    private static final double ROUNDING = 1e-9;

    private final double[] cores;
    private final double factor;

    private CpuScale(int steps, double lowestCores, double factor) {
        this.factor = factor;
        cores = new double[steps];
        for (int step = 1; step < steps; step++) {
            cores[step] = lowestCores * Math.pow(factor, step - 1);
        }
    }

    /** The number of steps, including 0. */
    int steps() {
        return cores.length;
    }

    /** Returns the lowest step that is not below the usage. */
    int step(double usedCores) {
        if (!(usedCores > 0)) {
            return 0;
        }
        double stepsAboveLowest = Math.ceil(Math.log(usedCores / cores[1]) / Math.log(factor) - ROUNDING);
        return (int) Math.min(cores.length - 1, 1 + Math.max(0, stepsAboveLowest));
    }

    /** Returns the usage of a step. For example, the steps 0 to 2 of {@link #PERIODS} are 0, 5m and 5.15m. */
    double cores(int step) {
        return cores[step];
    }
}
