package io.kubepods.measure.needs;

/**
 * How a container is held back now.
 *
 * @param throttledAt the limit that holds it back, in cores; 0 if none does
 * @param burstCores the limit that its delayed bursts need; 0 if none was delayed
 * @param isAtLimit true if it does not catch up with its work
 * @param contentionSeconds the recurring delay by other work on the node; 0 if it is too short to matter
 */
public record CpuShortfall(double throttledAt, double burstCores, boolean isAtLimit, double contentionSeconds) {
    public static final CpuShortfall NONE = new CpuShortfall(0, 0, false, 0);
}
