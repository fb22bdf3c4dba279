package io.kubepods.diagnosis.readers;

import io.kubepods.diagnosis.needs.MemoryObserver;
import io.kubepods.diagnosis.needs.MemoryUse;
import io.kubepods.linux.cgroup.Cgroup;
import io.kubepods.linux.cgroup.CgroupFile;
import io.kubepods.linux.cgroup.CgroupReader;
import io.kubepods.linux.cgroup.CgroupSample;
import io.kubepods.linux.cgroup.IoStat;
import io.kubepods.linux.cgroup.MemoryStat;
import io.kubepods.linux.cgroup.Value;
import io.kubepods.linux.kernel.PosixFiles;
import io.kubepods.measure.node.ContainerState;

/** Turns a container's memory files into the samples that recommendations are made of. The exporter decides when they are read. */
final class MemoryNeeds {
    private static final CgroupFile[] SWAP_PEAK = {CgroupFile.MEMORY_SWAP_PEAK};
    private static final CgroupFile[] DISKS = {CgroupFile.IO_STAT};

    private final CgroupReader reader;
    private final long pageSize = PosixFiles.pageSize();
    private final CgroupSample extraFiles = new CgroupSample();
    private final MemoryUse use = new MemoryUse();

    MemoryNeeds(CgroupReader reader) {
        this.reader = reader;
    }

    /** Adds the memory files that were read now. */
    void add(ContainerDiagnostics diagnostics, CgroupSample sample, long now) {
        ContainerState container = diagnostics.container();
        long usage = sample.single(CgroupFile.MEMORY_CURRENT);
        long active = sample.memoryStat(MemoryStat.ACTIVE_FILE);
        long inactive = sample.memoryStat(MemoryStat.INACTIVE_FILE);
        if (usage == Value.ABSENT || active == Value.ABSENT || inactive == Value.ABSENT) {
            diagnostics.usage().memory().skip(now);
            return;
        }
        Cgroup cgroup = container.cgroup();
        boolean hasSwapPeak = reader.maySwap(cgroup) && reader.readInto(extraFiles, cgroup, SWAP_PEAK, now);
        long swapPeak = hasSwapPeak ? extraFiles.single(CgroupFile.MEMORY_SWAP_PEAK) : 0;
        long written = sample.coldCache() > MemoryObserver.FEW_BYTES ? writtenBytes(container, now) : 0;
        use.update(sample, pageSize, swapPeak, written, container.limitHits());
        diagnostics.usage().memory().sample(now, use, cgroup.isSeenFromBirth());
    }

    /** Returns the bytes written to the most written disk. A sum would count a logical volume and its disk twice. */
    private long writtenBytes(ContainerState container, long now) {
        long highestBytes = 0;
        if (reader.readInto(extraFiles, container.cgroup(), DISKS, now)) {
            for (int i = 0; i < extraFiles.ioStat().size(); i++) {
                highestBytes = Math.max(highestBytes, extraFiles.ioStat().value(i, IoStat.Key.WBYTES));
            }
        }
        return highestBytes;
    }
}
