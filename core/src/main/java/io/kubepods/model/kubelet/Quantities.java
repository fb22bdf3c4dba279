package io.kubepods.model.kubelet;

/** CPU in thousandths of a core, and memory in bytes. Each is {@link #ABSENT} if unset, which differs from zero. */
public record Quantities(long cpuMillis, long memoryBytes) {
    public static final long ABSENT = -1;
    public static final Quantities NONE = new Quantities(ABSENT, ABSENT);
}
