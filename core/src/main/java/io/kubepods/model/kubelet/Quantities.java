package io.kubepods.model.kubelet;

/**
 * CPU and memory in whole units, each {@link #ABSENT} if the spec has none, which differs from zero.
 *
 * @param cpuMillis thousandths of a core
 */
public record Quantities(long cpuMillis, long memoryBytes) {
    public static final long ABSENT = -1;
    public static final Quantities NONE = new Quantities(ABSENT, ABSENT);
}
