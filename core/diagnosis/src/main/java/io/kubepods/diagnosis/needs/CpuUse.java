package io.kubepods.diagnosis.needs;

/**
 * The CPU use of one container, in cores.
 *
 * @param usual the use that is enough for 95 % of the last hour; NaN if unknown
 * @param highest the use in the busiest 100 ms
 * @param average the average use of about the last 15 s
 * @param runnable like {@code average}, but with the throttled time
 */
public record CpuUse(double usual, double highest, double average, double runnable) {}
