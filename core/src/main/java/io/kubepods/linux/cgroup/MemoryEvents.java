package io.kubepods.linux.cgroup;

/**
 * The keys of memory.events and memory.events.local (Documentation/admin-guide/cgroup-v2.rst, "Memory Interface Files";
 * .local since Linux 5.2). memory.events includes descendants, even deleted ones; memory.events.local does not.
 *
 * <pre>
 * max 37
 * oom 1
 * oom_kill 1
 * </pre>
 */
public enum MemoryEvents {
    /** How often memory was reclaimed although the usage was below memory.low. */
    LOW,
    /** How often the usage exceeded memory.high, so that processes had to reclaim memory. */
    HIGH,
    /** Attempts to reclaim memory because memory.max was reached. A sign of pressure, not an error. */
    MAX,
    /** How often the limit was hit and reclaim failed. Not every such event kills a process. */
    OOM,
    /** Killed processes, counted in the victim's cgroup. A group kill counts the chosen victim twice. */
    OOM_KILL,
    /** How often all processes of a cgroup were killed together; since 5.17. */
    OOM_GROUP_KILL,
    /** How often network sockets were throttled for lack of memory; since 6.19. */
    SOCK_THROTTLED
}
