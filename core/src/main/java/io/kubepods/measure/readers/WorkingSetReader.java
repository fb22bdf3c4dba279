package io.kubepods.measure.readers;

import io.kubepods.linux.cgroup.CgroupFile;
import io.kubepods.linux.cgroup.CgroupReader;
import io.kubepods.linux.cgroup.CgroupSample;
import io.kubepods.linux.cgroup.MemoryStat;
import io.kubepods.measure.node.ContainerState;
import io.kubepods.measure.node.WorkingSetPeak;
import java.util.concurrent.TimeUnit;

/**
 * Reads a container's memory in each tick, for its highest working set. These reads feed nothing else: in the history of
 * memory, short spikes would raise the recommended requests.
 */
final class WorkingSetReader {
    private static final CgroupFile[] USAGE = {CgroupFile.MEMORY_CURRENT};
    private static final CgroupFile[] STAT_AND_USAGE = {CgroupFile.MEMORY_STAT, CgroupFile.MEMORY_CURRENT};

    private final CgroupReader reader;
    private final CgroupSample sample = new CgroupSample();
    private int statsLeft = MemoryReader.STATS_PER_SECOND;
    private long second;

    WorkingSetReader(CgroupReader reader) {
        this.reader = reader;
    }

    void read(ContainerState container, long now) {
        if (container.isSandbox()
                || container.isReplaced()
                || !reader.readInto(sample, container.cgroup(), USAGE, now)) {
            return;
        }
        WorkingSetPeak peak = container.workingSetPeak();
        long usage = sample.single(CgroupFile.MEMORY_CURRENT);
        if (peak.needsStat(usage)
                && mayReadStat(now)
                && reader.readInto(sample, container.cgroup(), STAT_AND_USAGE, now)) {
            // If a file is written or deleted between two reads, its cache is in only one of them. The lower usage
            // shows no false peak.
            long lowerUsage = Math.min(usage, sample.single(CgroupFile.MEMORY_CURRENT));
            peak.addStat(now, lowerUsage, sample.memoryStat(MemoryStat.INACTIVE_FILE));
        } else {
            peak.addUsage(now, usage);
        }
    }

    private boolean mayReadStat(long now) {
        long current = TimeUnit.NANOSECONDS.toSeconds(now);
        if (current != second) {
            second = current;
            statsLeft = MemoryReader.STATS_PER_SECOND;
        }
        return statsLeft-- > 0;
    }
}
