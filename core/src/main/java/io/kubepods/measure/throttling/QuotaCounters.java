package io.kubepods.measure.throttling;

import io.kubepods.linux.cgroup.Cgroup;
import io.kubepods.linux.cgroup.CpuStat;
import io.kubepods.linux.cgroup.Value;
import org.jspecify.annotations.Nullable;

/**
 * The quota counters of cpu.stat for a container with two cgroups. crun resizes the two one after the other, so the quota may move
 * from one to the other. Each cgroup has its own counters; after a move, the increments of the new one are added to the previous
 * values. If the kernel resets a counter, it is reset here too.
 */
public final class QuotaCounters {
    private static final CpuStat[] KEYS = {
        CpuStat.NR_PERIODS, CpuStat.NR_THROTTLED, CpuStat.THROTTLED_USEC, CpuStat.NR_BURSTS, CpuStat.BURST_USEC
    };

    private static final int SIZE = CpuStat.values().length;

    private final long[] values = new long[SIZE];
    private final long[] offsets = new long[SIZE];
    private @Nullable Cgroup level;

    /** Updates the counters from the cgroup that has the quota now. */
    public void read(Cgroup now) {
        boolean isOther = level != null && now != level;
        if (isOther && now.sample().cpuStat(CpuStat.NR_PERIODS) == Value.ABSENT) {
            return;
        }
        // The first counts of a new cgroup overlap with those already taken from its parent.
        boolean isNew = isOther && now.isSeenFromBirth() && now.parent() == level;
        for (CpuStat key : KEYS) {
            int i = key.ordinal();
            long value = now.sample().cpuStat(key);
            if (value == Value.ABSENT) {
                continue;
            }
            if (isOther) {
                offsets[i] = isNew ? Math.max(0, values[i] - value) : values[i] - value;
            } else if (value + offsets[i] < values[i]) {
                offsets[i] = 0;
            }
            values[i] = value + offsets[i];
        }
        level = now;
    }

    /** Returns a counter; {@link Value#ABSENT} if the cgroup with the quota does not have it or could not be read. */
    public long get(CpuStat key) {
        Cgroup at = level;
        long value = at == null ? Value.ABSENT : at.sample().cpuStat(key);
        return value == Value.ABSENT ? value : value + offsets[key.ordinal()];
    }
}
