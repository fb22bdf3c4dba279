package io.kubepods.measure.node;

import io.kubepods.linux.cgroup.Value;
import io.kubepods.measure.history.RecentPeak;

/**
 * Finds the highest working set of one container from its usage in each tick. The working set also needs memory.stat, which costs twenty times as
 * much as memory.current. So that file is needed only after the usage has grown. Until then the growth does not count, because it may be page cache.
 *
 * <p>If page cache already fills the limit, the usage cannot grow, and only scrapes see a change.
 */
public final class WorkingSetPeak {
    private static final long MIN_GROWTH_BYTES = 1 << 20;

    private final RecentPeak recent = new RecentPeak();

    /** From the last read of memory.stat. */
    private long inactiveFile = Value.ABSENT;

    /** The lowest memory.current since that read. */
    private long lowestUsage;

    /** Adds memory.current alone. */
    public void addUsage(long now, long usage) {
        if (inactiveFile != Value.ABSENT) {
            lowestUsage = Math.min(lowestUsage, usage);
            recent.add(now, workingSet());
        }
    }

    /** True if the working set may have grown by more than 2 % since the last read of memory.stat. */
    public boolean needsStat(long usage) {
        return inactiveFile == Value.ABSENT || usage - lowestUsage > Math.max(MIN_GROWTH_BYTES, workingSet() / 50);
    }

    /** Adds memory.current and inactive_file of memory.stat. Does nothing if one of them is {@link Value#ABSENT}. */
    public void addStat(long now, long usage, long inactiveFileBytes) {
        if (usage != Value.ABSENT && inactiveFileBytes != Value.ABSENT) {
            lowestUsage = usage;
            inactiveFile = inactiveFileBytes;
            recent.add(now, workingSet());
        }
    }

    /** Leaves out the growth since the last read of memory.stat. */
    private long workingSet() {
        return Math.max(0, lowestUsage - inactiveFile);
    }

    public RecentPeak recent() {
        return recent;
    }
}
