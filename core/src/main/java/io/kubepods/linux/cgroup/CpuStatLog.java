package io.kubepods.linux.cgroup;

import io.kubepods.linux.kernel.KernelFile;

/** The last reads of a cgroup's cpu.stat. A read touches no other object of the cgroup. */
public final class CpuStatLog {
    /** The ticks that can wait for {@link #restore}. */
    public static final int TICKS = 5;

    private static final int KEYS = CpuStat.values().length;

    final KernelFile file;
    private final FlatKeyed<?> ofSample;
    private final long[] values = new long[TICKS * KEYS];

    private long usage;
    private long periods;
    private long throttled;
    private long throttledMicros;

    private long moreUsage;
    private long morePeriods;
    private boolean wasThrottled;

    /** Continues from the values in the cgroup's sample. */
    public CpuStatLog(Cgroup cgroup) {
        file = cgroup.sample().file(cgroup.directory, CgroupFile.CPU_STAT);
        ofSample = (FlatKeyed<?>) cgroup.sample().value(CgroupFile.CPU_STAT);
        add(0, ofSample);
    }

    void add(int slot, FlatKeyed<?> stat) {
        int at = slot * KEYS;
        stat.copyTo(values, at);
        moreUsage = values[at + CpuStat.USAGE_USEC.ordinal()] - usage;
        morePeriods = values[at + CpuStat.NR_PERIODS.ordinal()] - periods;
        usage += moreUsage;
        periods += morePeriods;
        long count = values[at + CpuStat.NR_THROTTLED.ordinal()];
        long micros = values[at + CpuStat.THROTTLED_USEC.ordinal()];
        wasThrottled = count != throttled || micros != throttledMicros;
        throttled = count;
        throttledMicros = micros;
    }

    /** Puts a tick's values into the cgroup's sample, as if they had just been read. */
    public void restore(int slot) {
        ofSample.copyFrom(values, slot * KEYS);
    }

    /** Returns the place of a tick in all logs. */
    public static int slot(long tick) {
        return (int) (tick % TICKS);
    }

    /** Of the last read, in microseconds. */
    public long usage() {
        return usage;
    }

    /** In microseconds, between the last two reads. */
    public long moreUsage() {
        return moreUsage;
    }

    public long morePeriods() {
        return morePeriods;
    }

    public boolean wasThrottled() {
        return wasThrottled;
    }
}
