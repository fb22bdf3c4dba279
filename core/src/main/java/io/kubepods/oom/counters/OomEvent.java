package io.kubepods.oom.counters;

import io.kubepods.linux.cgroup.Cgroup;
import io.kubepods.linux.cgroup.MemoryEvents;
import io.kubepods.linux.cgroup.Value;

/** The three counters of memory.events that an OOM raises. Each includes the cgroups below. */
public enum OomEvent {
    /** A process was killed. */
    KILL(MemoryEvents.OOM_KILL),
    /** All processes of a cgroup were killed together, because of memory.oom.group. Counted since Linux 5.17. */
    GROUP_KILL(MemoryEvents.OOM_GROUP_KILL),
    /** A limit was hit, and reclaim has failed. */
    OOM(MemoryEvents.OOM);

    /** All constants. Unlike a call of {@code values()}, reading this array allocates nothing. */
    static final OomEvent[] ALL = values();

    private final MemoryEvents key;

    OomEvent(MemoryEvents key) {
        this.key = key;
    }

    /** Returns the counter from the last read of the cgroup's file; {@link Value#ABSENT} if that read has no value. */
    long valueIn(Cgroup cgroup) {
        return cgroup.sample().memoryEvents(key);
    }
}
