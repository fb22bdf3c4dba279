package io.kubepods.linux.cgroup;

/**
 * The keys of memory.swap.events (Documentation/admin-guide/cgroup-v2.rst, "Memory Interface Files").
 *
 * <pre>
 * high 0
 * max 0
 * fail 12
 * </pre>
 */
public enum SwapEvents {
    HIGH,
    MAX,
    /** How often swap space could not be allocated. Also counted if the machine has none. */
    FAIL
}
