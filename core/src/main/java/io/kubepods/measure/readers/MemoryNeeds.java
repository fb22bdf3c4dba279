package io.kubepods.measure.readers;

import io.kubepods.linux.cgroup.Cgroup;
import io.kubepods.linux.cgroup.CgroupFile;
import io.kubepods.linux.cgroup.CgroupReader;
import io.kubepods.linux.cgroup.CgroupSample;
import io.kubepods.linux.cgroup.IoStat;
import io.kubepods.linux.cgroup.MemoryStat;
import io.kubepods.linux.cgroup.Value;
import io.kubepods.linux.kernel.PosixFiles;
import io.kubepods.measure.needs.MemoryObserver;
import io.kubepods.measure.needs.MemoryUse;
import io.kubepods.measure.node.ContainerState;

/** Turns a container's memory files into the samples that recommendations are made of. {@link MemoryReader} decides when they are read. */
final class MemoryNeeds {
    static final CgroupFile[] FILES = {
        CgroupFile.MEMORY_CURRENT,
        CgroupFile.MEMORY_PEAK,
        CgroupFile.MEMORY_STAT,
        CgroupFile.MEMORY_PRESSURE,
        CgroupFile.MEMORY_SWAP_CURRENT
    };

    private static final CgroupFile[] SWAP_PEAK = {CgroupFile.MEMORY_SWAP_PEAK};
    private static final CgroupFile[] DISKS = {CgroupFile.IO_STAT};

    private final CgroupReader reader;
    private final long pageSize = PosixFiles.pageSize();
    private final CgroupSample own = new CgroupSample();
    private final MemoryUse use = new MemoryUse();

    MemoryNeeds(CgroupReader reader) {
        this.reader = reader;
    }

    /** True if the container's last sample is too old at this time. */
    static boolean isDue(ContainerState container, long time) {
        return container
                .observer()
                .memory()
                .needsSample(time, container.cgroup().isSeenFromBirth());
    }

    /** Adds the memory files that were read now. */
    void add(ContainerState container, CgroupSample sample, long now) {
        long usage = sample.single(CgroupFile.MEMORY_CURRENT);
        long active = sample.memoryStat(MemoryStat.ACTIVE_FILE);
        long inactive = sample.memoryStat(MemoryStat.INACTIVE_FILE);
        if (usage == Value.ABSENT || active == Value.ABSENT || inactive == Value.ABSENT) {
            container.observer().memory().skip(now);
            return;
        }
        use.usage = usage;
        use.swapped = Math.max(
                0, Math.max(0, sample.single(CgroupFile.MEMORY_SWAP_CURRENT)) - stat(sample, MemoryStat.SWAPCACHED));
        boolean hasSwapPeak =
                reader.maySwap(container.cgroup()) && reader.readInto(own, container.cgroup(), SWAP_PEAK, now);
        use.swapPeak = hasSwapPeak ? own.single(CgroupFile.MEMORY_SWAP_PEAK) : 0;
        use.shmem = stat(sample, MemoryStat.SHMEM);
        use.peak = sample.single(CgroupFile.MEMORY_PEAK);
        use.cache = active + inactive + stat(sample, MemoryStat.SLAB_RECLAIMABLE);
        use.coldCache = sample.coldCache();
        use.refaulted = pageSize
                * (stat(sample, MemoryStat.WORKINGSET_REFAULT_FILE) + stat(sample, MemoryStat.WORKINGSET_REFAULT));
        use.reclaimed = pageSize * stat(sample, MemoryStat.PGSTEAL);
        long hugePageSize = pageSize * (pageSize / Long.BYTES); // what one page of the page table maps
        use.faulted =
                pageSize * stat(sample, MemoryStat.PGFAULT) + hugePageSize * stat(sample, MemoryStat.THP_FAULT_ALLOC);
        use.written = use.coldCache > MemoryObserver.FEW_BYTES ? written(container, now) : 0;
        use.stalledMicros = sample.pressure(CgroupFile.MEMORY_PRESSURE).someMicros();
        Cgroup pod = container.pod().cgroup();
        use.limitHits = (pod == null ? 0 : pod.sample().limitHits())
                + container.cgroup().sample().limitHits();
        container.observer().memory().sample(now, use, container.cgroup().isSeenFromBirth());
    }

    /** The highest value of all disks, because a write to a logical volume also counts for the disk below it. */
    private long written(ContainerState container, long now) {
        long most = 0;
        if (reader.readInto(own, container.cgroup(), DISKS, now)) {
            for (int i = 0; i < own.ioStat().size(); i++) {
                most = Math.max(most, own.ioStat().value(i, IoStat.Key.WBYTES));
            }
        }
        return most;
    }

    private static long stat(CgroupSample sample, MemoryStat key) {
        return Math.max(0, sample.memoryStat(key));
    }
}
