package io.kubepods.dashboards;

import static io.kubepods.dashboards.Query.column;
import static io.kubepods.dashboards.Query.line;

import java.util.List;

/** One pod: requests, limits, throttling, memory and OOMs. */
final class PodDashboard {
    /** A link to the description of all findings. */
    static final String FINDINGS =
            "[Findings](https://github.com/kubepods/kubepods-exporter/blob/main/core/README.md#findings)";

    static final Dashboard DASHBOARD = new Dashboard(
            "kubepods-pod",
            "kubepods / Pod",
            "One pod: its requests and limits, throttling, the content of its memory, and OOMs with their cause.",
            "now-1h",
            List.of(Variable.CLUSTER, Variable.NAMESPACES.oneOf(), Variable.PODS.someOf()),
            List.of(
                    new Dashboard.Mark(
                            "OOM",
                            "red",
                            "{{pod}}/{{container}}: {{cause}}",
                            "sum by (@container, cause) (" + Ooms.SCRAPED.inPods("2m") + ")"),
                    new Dashboard.Mark(
                            "Restart",
                            "blue",
                            "{{pod}}/{{container}}",
                            "sum by (@container) (changes(kubepods_container_start_time_seconds{@}[2m])) > 0")),
            List.of(
                    Panel.most(
                            50,
                            Rows.PODS,
                            "Requests and limits of the pod",
                            "The limits of the spec, and those in the kernel's files. If they differ by more than "
                                    + "rounding, a resize is pending or a file was changed: see the table of drift and "
                                    + "findings below.",
                            column("CPU request", "suffix:cores", "kubepods_pod_cpu_request_cores{@}"),
                            column("CPU limit", "suffix:cores", "kubepods_pod_cpu_spec_limit_cores{@}"),
                            column("Kernel's CPU limit", "suffix:cores", "kubepods_pod_cpu_limit_cores{@}"),
                            column("Memory request", "bytes", "kubepods_pod_memory_request_bytes{@}"),
                            column("Memory limit", "bytes", "kubepods_pod_memory_spec_limit_bytes{@}"),
                            column("Kernel's memory limit", "bytes", "kubepods_pod_memory_limit_bytes{@}"),
                            column("Eviction rank", "none", "kubepods_pod_eviction_rank{@}")),
                    Panel.most(
                            50,
                            Rows.CONTAINERS,
                            "Containers",
                            "The values that apply to each container. If the effective CPU limit is below the "
                                    + "container's own, the pod or a slice has a lower limit. A container with a high "
                                    + "oom_score_adj is killed first if the node is out of memory: raise its memory request.",
                            column("Age", "s", "time() - kubepods_container_start_time_seconds{@}"),
                            column("CPU limit", "suffix:cores", "kubepods_container_cpu_limit_cores{@}"),
                            column(
                                    "Effective CPU limit",
                                    "suffix:cores",
                                    "kubepods_container_cpu_effective_limit_cores{@}"),
                            column("CPU weight", "none", "kubepods_container_cpu_weight{@}"),
                            column("Memory limit", "bytes", "kubepods_container_memory_limit_bytes{@}"),
                            column("Memory peak", "bytes", "kubepods_container_memory_peak_bytes{@}"),
                            column("oom_score_adj", "none", "kubepods_container_oom_score_adj{@}"),
                            column("OOM rank", "none", "kubepods_container_oom_rank{@}"),
                            column("OOM kills", "short", "kubepods_container_oom_kills_total{@} > 0" + Worst.OR_ZERO)),
                    Panel.of(
                            Panel.Kind.LINES,
                            "CPU usage and limit",
                            "suffix:cores",
                            "A container can be throttled although its average usage is far below the limit: see the "
                                    + "share of throttled periods. If usage is at the limit, raise request and limit, or add "
                                    + "replicas.",
                            line(
                                    "{{container}} used",
                                    "sum by (container) (rate(kubepods_container_cpu_usage_seconds_total{@}[$__rate_interval]))"),
                            line(
                                    "{{container}} limit",
                                    "sum by (container) (kubepods_container_cpu_effective_limit_cores{@})")),
                    Panel.of(
                                    Panel.Kind.LINES,
                                    "Throttled periods",
                                    "percentunit",
                                    "Share of throttled periods in the last minute, and in the worst second of that minute. "
                                            + "If only the worst second is high, the work comes in bursts: raise the limit or run "
                                            + "fewer threads at once. High values only after a start are warm-up.",
                                    line(
                                            "{{container}}",
                                            "max by (container) (kubepods_container_cpu_throttle_ratio{@})"),
                                    line(
                                            "{{container}} worst second",
                                            "max by (container) (kubepods_container_cpu_throttle_ratio_max{@})"),
                                    line(
                                            "{{container}} by the pod's limit",
                                            "max by (container) (kubepods_container_cpu_throttle_ratio_by_pod{@})"),
                                    line("{{pod}}, all containers", "kubepods_pod_cpu_throttle_ratio{@}"))
                            .levels(0.05, 0.25),
                    Panel.of(
                            Panel.Kind.HEATMAP,
                            "Seconds by share of throttled periods",
                            "percentunit",
                            "Seconds of each minute by their share of throttled periods. No second between two "
                                    + "scrapes is lost. Dark at the bottom is good. A second band at the top means that work "
                                    + "is throttled each time it comes: raise the limit.",
                            line(
                                    "{{le}}",
                                    "sum by (le) (increase(kubepods_container_cpu_throttle_tick_ratio_bucket{@}[$__rate_interval]))"
                                            + " or (sum(increase(kubepods_container_cpu_throttle_tick_ratio{@}[$__rate_interval]))"
                                            + " unless on () kubepods_container_cpu_throttle_tick_ratio_count{@})")),
                    Panel.of(
                            Panel.Kind.LINES,
                            "Average pause",
                            "s",
                            "Average length of a pause by throttling. A request that meets a pause takes this much "
                                    + "longer. The time is summed over CPUs: four threads that are paused together count four "
                                    + "times.",
                            line(
                                    "{{container}}",
                                    "max by (container) (kubepods_container_cpu_throttle_wait_seconds{@})")),
                    Panel.of(
                            Panel.Kind.LINES,
                            "Throttled time",
                            "suffix:s/s",
                            "Time per second in which the container had work, but was throttled by its own CPU limit "
                                    + "or a higher one, summed over CPUs. If the container itself has no throttled periods, "
                                    + "the limit of the pod throttles it.",
                            line(
                                    "{{container}}",
                                    "sum by (container) (rate(kubepods_container_cpu_stalled_seconds_total{@}[$__rate_interval]))")),
                    Panel.of(
                            Panel.Kind.LINES,
                            "Waiting for CPU, memory and IO",
                            "percentunit",
                            "Share of time in which some task of the pod waited. CPU without throttling means a busy "
                                    + "node: raise the CPU request. Memory means reclaim at a limit: raise the limit. IO "
                                    + "together with memory is page cache that is read again.",
                            line(
                                    "{{pod}} {{resource}}",
                                    "sum by (pod, resource) (rate(kubepods_pod_pressure_waiting_seconds_total{@}[$__rate_interval]))")),
                    Panel.of(
                            Panel.Kind.LINES,
                            "Memory and limit",
                            "bytes",
                            "Usage can stay at the limit without harm if it is page cache. A working set at the "
                                    + "limit is a problem. If it rises to the limit again and again, a leak leads to OOMs: see "
                                    + "the red marks.",
                            line(
                                    "{{container}} working set",
                                    "sum by (container) (kubepods_container_memory_working_set_bytes{@})"),
                            line(
                                    "{{container}} usage",
                                    "sum by (container) (kubepods_container_memory_usage_bytes{@})"),
                            line(
                                    "{{container}} limit",
                                    "sum by (container) (kubepods_container_memory_limit_bytes{@})"),
                            line("{{pod}} limit", "sum by (pod) (kubepods_pod_memory_limit_bytes{@})")),
                    Panel.of(
                            Panel.Kind.STACK,
                            "Memory by type",
                            "bytes",
                            "Without swap, only page cache can be reclaimed. Anonymous memory is the program's heap "
                                    + "and stacks. shmem is tmpfs, often an emptyDir with medium Memory: set its sizeLimit. "
                                    + "High kernel memory comes from too many sockets, files or threads.",
                            line(
                                    "{{type}}",
                                    "sum by (type) (kubepods_container_memory_stat_bytes{@, type=~\"anon|shmem|kernel|sock\"})"),
                            line(
                                    "page cache",
                                    "sum(kubepods_container_memory_stat_bytes{@, type=\"file\"}) -"
                                            + " sum(kubepods_container_memory_stat_bytes{@, type=\"shmem\"}"
                                            + Worst.OR_ZERO + ")")),
                    Panel.of(
                            Panel.Kind.LINES,
                            "Reclaim",
                            "cps",
                            "How often the container reached its limit and memory was reclaimed, and how often "
                                    + "reclaimed pages were soon read again. If both rise, the container needs more page cache "
                                    + "than its limit allows, and is slow: raise the limit.",
                            line(
                                    "{{container}} limit met",
                                    rateFromZero("container", "memory_local_events_total{@, event=\"max\"}")),
                            line(
                                    "{{pod}} limit met",
                                    rateFromZero("pod", "memory_local_events_total{@, event=\"max\"}")),
                            line(
                                    "{{container}} pages read again",
                                    rateFromZero("container", "memory_refaults_total{@, type=\"file\"}"))),
                    Panel.of(
                            Panel.Kind.BARS,
                            "OOMs by cause",
                            "short",
                            "OOM events by cause. container_limit: raise the container's limit or fix its leak. "
                                    + "inner_limit: raise the limit that Docker or systemd has set inside the container. "
                                    + "pod_limit: the containers together exceed the pod's limit. Other causes: other pods of "
                                    + "the node are involved, see the node's dashboard.",
                            line(
                                    "{{container}} {{cause}}",
                                    "sum by (container, cause) (" + Ooms.SCRAPED.inPods("$__rate_interval")
                                            + Worst.OR_ZERO + ")")),
                    Panel.of(
                            Panel.Kind.LINES,
                            "CPU contention",
                            "percentunit",
                            "Share of time in which the container waited for CPUs that others used, without throttling. If it is high, "
                                    + "raise the CPU request: a higher limit does not help.",
                            line("{{container}}", "max by (container) (kubepods_container_cpu_contention_ratio{@})")),
                    Worst.TERMINATIONS.width(12),
                    Panel.of(
                            Panel.Kind.LINES,
                            "Threads",
                            "short",
                            "Threads of all processes, and the limit. A line that only rises is a leak of threads or "
                                    + "zombie processes. At the limit, no new thread or process can start.",
                            line("{{container}}", "sum by (container) (kubepods_container_threads{@})"),
                            line("{{container}} limit", "sum by (container) (kubepods_container_threads_limit{@})"),
                            line("{{pod}}", "sum by (pod) (kubepods_pod_threads{@})"),
                            line("{{pod}} limit", "sum by (pod) (kubepods_pod_threads_limit{@})")),
                    Panel.of(
                            Panel.Kind.TABLE,
                            "Drift and findings",
                            "",
                            "Kernel files that do not match the spec, and problems of the spec. `kubectl kubepods explain"
                                    + " POD -n NAMESPACE` shows the expected values. "
                                    + FINDINGS
                                    + " says what to change. After a change outside Kubernetes, restart the pod. Empty is good.",
                            column(
                                    "Found",
                                    "bool_yes_no",
                                    "sum by (@container, file, finding) (kubepods_container_drift{@} == 1"
                                            + " or kubepods_pod_drift{@} == 1 or kubepods_container_finding{@})"))));

    private PodDashboard() {}

    /** Fills in the zeros that the profile lean leaves out, so that {@code rate()} sees the counter's first rise. */
    private static String rateFromZero(String subject, String counter) {
        return ("sum by (%1$s) (rate((sum by (@%1$s) (kubepods_%1$s_%2$s)"
                        + " or 0 * sum by (@%1$s) (kubepods_%1$s_memory_working_set_bytes{@}))[$__rate_interval:15s]))")
                .formatted(subject, counter);
    }
}
