package io.kubepods.measure.throttling;

/** The counters of cpu.stat at one moment, each {@link Value#ABSENT} if it is unknown. A reader reuses one object for all cgroups. */
public final class CpuCounters {
    long usageMicros;
    long periods;
    long throttledPeriods;
    long throttledMicros;

    /** @param throttledMicros summed over CPUs. For a container, this includes the time in which its pod's quota stopped it. */
    public CpuCounters set(long usageMicros, long periods, long throttledPeriods, long throttledMicros) {
        this.usageMicros = usageMicros;
        this.periods = periods;
        this.throttledPeriods = throttledPeriods;
        this.throttledMicros = throttledMicros;
        return this;
    }
}
