package io.kubepods.agent.metrics;

import io.kubepods.agent.metrics.exposition.Families;
import io.kubepods.agent.metrics.exposition.MetricGroup;
import io.kubepods.agent.metrics.exposition.MetricUnits;
import io.kubepods.linux.cgroup.Cgroup;
import io.kubepods.linux.cgroup.CgroupFile;
import io.kubepods.linux.cgroup.CgroupSample;
import io.kubepods.linux.cgroup.CpuMax;
import io.kubepods.linux.cgroup.CpuStat;
import io.kubepods.linux.cgroup.MemoryEvents;
import io.kubepods.linux.cgroup.Pressure;
import io.kubepods.linux.cgroup.Value;
import io.kubepods.measure.audit.Audit;
import io.kubepods.measure.audit.EnforcedFile;
import io.kubepods.measure.readers.Extra;
import io.kubepods.measure.throttling.ThrottleWindow;
import java.util.Collection;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.ToDoubleFunction;
import java.util.function.ToLongBiFunction;
import java.util.function.ToLongFunction;

/**
 * Builds the families that containers, pods and slices have in common, each with its own prefix. A method such as
 * {@link #cpuTime()} adds the families that the comments in it name in full, so that a search finds them.
 * {@code SUBJECT} in a help text is replaced by a noun such as "the pod".
 */
final class CgroupFamilies<T> extends Families<T> {
    static final String POD_SPEC = "the pod's spec in two scrapes in a row";
    static final String WORST_TICK =
            "Highest share of throttled periods in a single tick (1 s by default) of the last minute."
                    + " Ticks with fewer than 30 % of the possible periods are ignored.";

    private static final double MICROS_PER_SECOND = 1e6;

    private final String prefix;
    private final String subject;
    private final Function<T, Cgroup> cgroup;

    /**
     * Creates a builder for a prefix such as {@code kubepods_pod_}, and a noun for help texts such as "the pod". The
     * counters of the subject's {@code cgroup} include its descendants.
     */
    CgroupFamilies(String prefix, String subject, Function<T, Cgroup> cgroup) {
        this.prefix = prefix;
        this.subject = subject;
        this.cgroup = cgroup;
    }

    @Override
    public Families<T> help(String text) {
        return super.help(text.replace("SUBJECT", subject));
    }

    private CgroupSample sample(T state) {
        return cgroup.apply(state).sample();
    }

    /**
     * Adds the family that shows whether the {@code files}, which the kubelet or runtime writes, differ from the spec.
     * For the help text, {@code spec} says what a file is compared with, and how long a difference must last.
     */
    void drift(Function<T, Audit> audit, Collection<EnforcedFile> files, String spec) {
        // kubepods_container_drift, kubepods_pod_drift, kubepods_slice_drift
        add(prefix + "drift", "file")
                .group(MetricGroup.AUDIT)
                .help("1 if a kernel file of SUBJECT does not match " + spec
                        + ", 0 if it matches or a resize is in progress. No series if the result is not known.");
        for (EnforcedFile file : files) {
            with(file.fileName(), state -> driftValue(audit.apply(state).verdict(file)));
        }
    }

    private static double driftValue(Audit.Verdict verdict) {
        return switch (verdict) {
            case DRIFT -> 1;
            case AS_ASKED, RESIZING -> 0;
            case DIFFERS, NOT_THERE, UNKNOWN -> Double.NaN;
        };
    }

    void cpuTime() {
        // kubepods_container_cpu_usage_seconds_total, kubepods_pod_cpu_usage_seconds_total
        cpuTime(prefix + "cpu_usage_seconds_total", "", CpuStat.USAGE_USEC);
        // kubepods_container_cpu_user_seconds_total, kubepods_pod_cpu_user_seconds_total
        cpuTime(prefix + "cpu_user_seconds_total", " in user mode", CpuStat.USER_USEC);
        // kubepods_container_cpu_system_seconds_total, kubepods_pod_cpu_system_seconds_total
        cpuTime(prefix + "cpu_system_seconds_total", " in kernel mode", CpuStat.SYSTEM_USEC);
    }

    private void cpuTime(String name, String mode, CpuStat key) {
        add(name, state -> MetricUnits.seconds(sample(state).cpuStat(key)))
                .help("CPU time used by SUBJECT" + mode + " (cpu.stat "
                        + key.name().toLowerCase(Locale.ROOT) + ").");
    }

    /** Returns a function that gives the value, or NaN (no series) for a subject without a CPU quota. */
    static <T> ToDoubleFunction<T> ifLimited(Function<T, CpuMax> limit, ToDoubleFunction<T> value) {
        return state -> limit.apply(state).hasQuota() ? value.applyAsDouble(state) : Double.NaN;
    }

    /** Returns the function for a counter of cpu.stat, in periods or seconds. It gives NaN without a CPU quota. */
    static <T> ToDoubleFunction<T> counter(
            Function<T, CpuMax> limit, ToLongBiFunction<T, CpuStat> cpuStat, CpuStat key) {
        double divisor = key.name().endsWith("_USEC") ? MICROS_PER_SECOND : 1;
        return ifLimited(limit, state -> MetricUnits.of(cpuStat.applyAsLong(state, key)) / divisor);
    }

    /** Adds the counters of the CPU quota, and the length of its period. */
    void quota(Function<T, CpuMax> limit, ToLongBiFunction<T, CpuStat> cpuStat) {
        // kubepods_container_cpu_periods_total, kubepods_pod_cpu_periods_total
        add(prefix + "cpu_periods_total", counter(limit, cpuStat, CpuStat.NR_PERIODS))
                .help(
                        "Periods of the CPU quota in which SUBJECT had something to run. One idle period after each busy stretch counts too (cpu.stat nr_periods).");
        // kubepods_container_cpu_throttled_periods_total, kubepods_pod_cpu_throttled_periods_total
        add(prefix + "cpu_throttled_periods_total", counter(limit, cpuStat, CpuStat.NR_THROTTLED))
                .help("Periods at whose end SUBJECT was throttled by its own quota (cpu.stat nr_throttled).");
        // kubepods_container_cpu_throttled_seconds_total, kubepods_pod_cpu_throttled_seconds_total
        add(prefix + "cpu_throttled_seconds_total", counter(limit, cpuStat, CpuStat.THROTTLED_USEC))
                .help(
                        "Time SUBJECT was throttled by its own quota, summed over CPUs (cpu.stat throttled_usec)."
                                + " Newer kernels split this time between a container and its pod, so use kubepods_container_cpu_stalled_seconds_total.");
        // kubepods_container_cpu_bursts_total, kubepods_pod_cpu_bursts_total
        add(prefix + "cpu_bursts_total", counter(limit, cpuStat, CpuStat.NR_BURSTS))
                .help("Periods in which SUBJECT used burst time, which is quota saved in earlier periods (cpu.stat"
                        + " nr_bursts).");
        // kubepods_container_cpu_burst_seconds_total, kubepods_pod_cpu_burst_seconds_total
        add(prefix + "cpu_burst_seconds_total", counter(limit, cpuStat, CpuStat.BURST_USEC))
                .help("CPU time that SUBJECT used above its quota as burst (cpu.stat burst_usec).");
        // kubepods_container_cpu_limit_period_seconds, kubepods_pod_cpu_limit_period_seconds
        add(
                        prefix + "cpu_limit_period_seconds",
                        ifLimited(
                                limit,
                                state -> MetricUnits.seconds(limit.apply(state).periodMicros())))
                .help("Period of the CPU limit of SUBJECT (cpu.max).");
    }

    /**
     * Adds the average wait of a throttled period in the last minute, and the histogram of throttle ratios.
     *
     * @param limit the subject's own limit; without one, the histogram has no series
     * @param anyLimit the limit of the subject or any ancestor; NaN if there is none, so nothing can be throttled
     * @param whose the quotas that throttle the subject, for the help text
     */
    void throttle(
            Function<T, CpuMax> limit, ToDoubleFunction<T> anyLimit, String whose, Function<T, ThrottleWindow> window) {
        // kubepods_container_cpu_throttle_wait_seconds, kubepods_pod_cpu_throttle_wait_seconds
        add(
                        prefix + "cpu_throttle_wait_seconds",
                        state -> Double.isNaN(anyLimit.applyAsDouble(state))
                                ? Double.NaN
                                : window.apply(state).waitMicros() / MICROS_PER_SECOND)
                .help(
                        "Throttled time divided by throttled periods, in the last minute. A pause of 50 ms on four CPUs counts as 200 ms. Covers "
                                + whose
                                + ". No series without throttling, or if the kernel's counters miss too many pauses.");
        // kubepods_container_cpu_throttle_tick_ratio, kubepods_pod_cpu_throttle_tick_ratio
        histogram(
                        prefix + "cpu_throttle_tick_ratio",
                        state -> limit.apply(state).hasQuota()
                                ? window.apply(state).histogram()
                                : null)
                .group(MetricGroup.THROTTLE_HISTOGRAMS)
                .help(
                        "Distribution of the throttle ratio of SUBJECT under its own quota, with one observation per tick."
                                + " Ticks with fewer than 30 % of the possible periods are ignored.");
    }

    void cpuWeight() {
        // kubepods_container_cpu_weight, kubepods_pod_cpu_weight, kubepods_slice_cpu_weight
        single(prefix + "cpu_weight", CgroupFile.CPU_WEIGHT)
                .help("CPU weight of SUBJECT relative to its siblings when CPUs are busy, 1 to 10000 (cpu.weight).");
    }

    /** Adds a family for a file that holds a single number. The value {@code max} gives no series. */
    Families<T> single(String name, CgroupFile file) {
        return add(name, state -> MetricUnits.limit(sample(state).single(file)));
    }

    void pressure() {
        pressure(Map.of());
    }

    /** Adds the pressure counters. {@code extras} has, by resource, the files that not every scrape reads. */
    void pressure(Map<String, Extra> extras) {
        // kubepods_container_pressure_waiting_seconds_total, kubepods_pod_pressure_waiting_seconds_total,
        // kubepods_slice_pressure_waiting_seconds_total
        pressure(prefix + "pressure_waiting_seconds_total", Pressure::someMicros, extras)
                .help("Time in which at least one task of SUBJECT waited for the resource (*.pressure some).");
        // kubepods_container_pressure_stalled_seconds_total, kubepods_pod_pressure_stalled_seconds_total,
        // kubepods_slice_pressure_stalled_seconds_total
        pressure(prefix + "pressure_stalled_seconds_total", Pressure::fullMicros, extras)
                .help("Time in which all tasks of SUBJECT waited for the resource at once (*.pressure full).");
    }

    private Families<T> pressure(String name, ToLongFunction<Pressure> micros, Map<String, Extra> extras) {
        add(name, "resource").group(MetricGroup.PRESSURE);
        extras.forEach((resource, files) -> needs(files, resource));
        for (CgroupFile file : List.of(CgroupFile.CPU_PRESSURE, CgroupFile.MEMORY_PRESSURE, CgroupFile.IO_PRESSURE)) {
            String resource = file.fileName().replace(".pressure", "");
            with(
                    resource,
                    state ->
                            MetricUnits.seconds(micros.applyAsLong(sample(state).pressure(file))));
        }
        return this;
    }

    void memoryUsage() {
        memoryUsage(_ -> true);
    }

    /** Adds usage and working set. {@code holdsMemory} is false if a subject's memory is charged to another cgroup. */
    void memoryUsage(Predicate<T> holdsMemory) {
        // kubepods_container_memory_usage_bytes, kubepods_pod_memory_usage_bytes, kubepods_slice_memory_usage_bytes
        amount(
                        prefix + "memory_usage_bytes",
                        state -> holdsMemory.test(state)
                                ? sample(state).single(CgroupFile.MEMORY_CURRENT)
                                : Value.ABSENT)
                .help("Memory charged to SUBJECT, including page cache, tmpfs and kernel memory (memory.current).");
        // kubepods_container_memory_working_set_bytes, kubepods_pod_memory_working_set_bytes,
        // kubepods_slice_memory_working_set_bytes
        amount(
                        prefix + "memory_working_set_bytes",
                        state -> holdsMemory.test(state) ? sample(state).workingSet() : Value.ABSENT)
                .help("Working set of SUBJECT: memory.current minus inactive_file of memory.stat, as the kubelet"
                        + " computes it for eviction.");
    }

    void memoryLimit(ToLongFunction<T> limit) {
        // kubepods_pod_memory_limit_bytes, kubepods_slice_memory_limit_bytes
        add(prefix + "memory_limit_bytes", state -> MetricUnits.limit(limit.applyAsLong(state)))
                .help("Memory limit of SUBJECT (memory.max).");
    }

    void memoryHigh(ToLongFunction<T> high) {
        // kubepods_container_memory_high_bytes, kubepods_pod_memory_high_bytes
        add(prefix + "memory_high_bytes", state -> MetricUnits.limit(high.applyAsLong(state)))
                .help("Memory usage above which the kernel slows SUBJECT and reclaims its memory (memory.high).");
    }

    /** Adds the counters of memory events. {@code local} gives those at the limits of the subject itself. */
    void memoryEvents(ToLongBiFunction<T, MemoryEvents> local) {
        // kubepods_container_memory_events_total, kubepods_pod_memory_events_total, kubepods_slice_memory_events_total
        addEvents(prefix + "memory_events_total", (state, key) -> sample(state).memoryEvents(key))
                .help("Memory events of SUBJECT and its child cgroups, including deleted ones: max = reclaim at a"
                        + " limit, oom = reclaim failed at a limit, oom_kill = processes killed (memory.events).");
        // kubepods_container_memory_local_events_total, kubepods_pod_memory_local_events_total,
        // kubepods_slice_memory_local_events_total
        addEvents(prefix + "memory_local_events_total", local)
                .help("Memory events at the limits of SUBJECT itself. oom_kill counts processes killed directly in its"
                        + " cgroup, whichever limit was hit (memory.events.local).");
    }

    private Families<T> addEvents(String name, ToLongBiFunction<T, MemoryEvents> events) {
        add(name, "event").group(MetricGroup.MEMORY_EVENTS);
        for (MemoryEvents key : EnumSet.range(MemoryEvents.LOW, MemoryEvents.OOM_GROUP_KILL)) {
            with(key.name().toLowerCase(Locale.ROOT), state -> MetricUnits.of(events.applyAsLong(state, key)));
        }
        return this;
    }
}
