package io.kubepods.linux.cgroup;

/**
 * The keys of cpu.stat, in the order of Linux 6.12 (Documentation/admin-guide/cgroup-v2.rst, "CPU Interface Files").
 * Times are in microseconds.
 *
 * <pre>
 * usage_usec 412451
 * user_usec 397315
 * </pre>
 *
 * <p>The first four exist in every cgroup and include its descendants, even deleted ones. The others exist only with the cpu controller
 * and do not include descendants: a container's throttling does not appear in its pod's file.
 */
public enum CpuStat {
    USAGE_USEC,
    USER_USEC,
    SYSTEM_USEC,
    /** The user time of tasks with a positive nice value. Since 6.12; some distributions have it earlier. */
    NICE_USEC,
    /** Periods in which the cgroup wanted CPU. A C int printed with %d: it wraps to negative after 2^31. */
    NR_PERIODS,
    /** Periods at whose end the cgroup was throttled on some CPU. A C int, like {@link #NR_PERIODS}. */
    NR_THROTTLED,
    /** The throttled time, summed over CPUs. The kernel adds it when a throttled run queue runs again. */
    THROTTLED_USEC,
    /** Periods in which the cgroup used more than its quota; since 5.16. A C int, like {@link #NR_PERIODS}. */
    NR_BURSTS,
    /** The CPU time that was used beyond the quota; since 5.16. */
    BURST_USEC
}
