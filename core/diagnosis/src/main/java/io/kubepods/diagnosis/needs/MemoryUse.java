package io.kubepods.diagnosis.needs;

import io.kubepods.linux.cgroup.CgroupFile;
import io.kubepods.linux.cgroup.CgroupSample;
import io.kubepods.linux.cgroup.MemoryStat;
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
    /** How often the pod or its containers hit memory.max or memory.high. Without hits, waits come from the node. */
    public long limitHits;

    /** Fills this sample from a container's memory files. The last three parameters come from other files. */
    public void update(CgroupSample files, long pageSize, long swapPeakBytes, long writtenBytes, long hits) {
        usage = files.single(CgroupFile.MEMORY_CURRENT);
        long swap = Math.max(0, files.single(CgroupFile.MEMORY_SWAP_CURRENT));
        swapped = Math.max(0, swap - files.statOrZero(MemoryStat.SWAPCACHED));
        shmem = files.statOrZero(MemoryStat.SHMEM);
        peak = files.single(CgroupFile.MEMORY_PEAK);
        cache = files.memoryStat(MemoryStat.ACTIVE_FILE)
                + files.memoryStat(MemoryStat.INACTIVE_FILE)
                + files.statOrZero(MemoryStat.SLAB_RECLAIMABLE);
        coldCache = files.coldCache();
        long refaults =
                files.statOrZero(MemoryStat.WORKINGSET_REFAULT_FILE) + files.statOrZero(MemoryStat.WORKINGSET_REFAULT);
        refaulted = pageSize * refaults;
        reclaimed = pageSize * files.statOrZero(MemoryStat.PGSTEAL);
        long hugePageSize = pageSize * (pageSize / Long.BYTES); // what one page of the page table maps
        faulted = pageSize * files.statOrZero(MemoryStat.PGFAULT)
                + hugePageSize * files.statOrZero(MemoryStat.THP_FAULT_ALLOC);
        stalledMicros = files.pressure(CgroupFile.MEMORY_PRESSURE).someMicros();
        swapPeak = swapPeakBytes;
        written = writtenBytes;
        limitHits = hits;
    }
}
