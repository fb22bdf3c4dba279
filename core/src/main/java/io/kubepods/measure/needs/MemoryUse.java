package io.kubepods.measure.needs;

import io.kubepods.linux.cgroup.Value;

/** One sample of a container's memory, in bytes. Reused for all containers. */
public final class MemoryUse {
    /** memory.current. */
    public long usage;
    /** Memory that is only in swap. */
    public long swapped;
    /** memory.swap.peak; 0 if the kernel has none. */
    public long swapPeak;
    /** Files in tmpfs, and shared memory. */
    public long shmem;
    /** memory.peak; {@link Value#ABSENT} if the kernel has none. */
    public long peak;
    /** Page cache and slab that the kernel can reclaim. */
    public long cache;
    /** The part of the cache that is neither mapped nor was used twice. */
    public long coldCache;
    /** Page cache that was read again after it had been reclaimed, since the container was created. */
    public long refaulted;
    /** Memory reclaimed since the container was created. */
    public long reclaimed;
    /** The most memory that page faults can have added since the container was created. */
    public long faulted;
    /** Written to a disk since the container was created; 0 if it is unknown, or if there is too little cache for it to matter. */
    public long written;
    /** Time in which tasks waited for memory, in microseconds; {@link Value#ABSENT} if unknown. */
    public long stalledMicros;
    /**
     * How often the pod or a container in it has reached memory.max or memory.high. Without that, tasks wait because the node is short of
     * memory.
     */
    public long limitHits;
}
