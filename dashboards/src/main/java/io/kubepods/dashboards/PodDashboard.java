package io.kubepods.dashboards;

import static io.kubepods.dashboards.Column.CLUSTER;
import static io.kubepods.dashboards.Column.CONTAINER;
import static io.kubepods.dashboards.Column.NAMESPACE;
import static io.kubepods.dashboards.Column.NODE;
import static io.kubepods.dashboards.Column.POD;
import static io.kubepods.dashboards.Column.label;
import static io.kubepods.dashboards.Column.value;
import static io.kubepods.dashboards.GrafanaJson.object;
import static io.kubepods.dashboards.Graph.limit;
import static io.kubepods.dashboards.Graph.line;
import static io.kubepods.dashboards.Graph.peak;
import static io.kubepods.dashboards.Graph.request;

import io.kubepods.dashboards.Dashboard.Row;
import java.util.List;

/** One pod, or the replicas of a workload. Each line shows the highest value of the selected pods. */
final class PodDashboard {
    private static final String WORKING_SET = "kubepods_container_memory_working_set_bytes{@}";
    private static final String CPU_USE = "rate(kubepods_container_cpu_usage_seconds_total{@}[3m])";
    private static final String RATIO = "kubepods_container_cpu_throttle_ratio{@}";
    private static final String RATIO_BY_POD = "kubepods_container_cpu_throttle_ratio_by_pod{@}";
    private static final String MEMORY_PEAK = "kubepods_container_memory_working_set_max_bytes{@}";
    private static final String MEMORY_LIMIT = "kubepods_container_memory_limit_bytes{@}";
    private static final String ONLY_LEAN = " The profile essential has no requests.";

    private static final Graph MEMORY = Graph.of(
            "Working set",
            Unit.BYTES,
            "The working set of each container, and its peak of the last minute. If it rises to the limit again and again, the program may have a leak."
                    + ONLY_LEAN,
            line("{{container}}", highest(peakOfStep(WORKING_SET))),
            line("{{container}} peak", highest(peakOfStep(MEMORY_PEAK))),
            limit("{{container}} limit", highest(peak(MEMORY_LIMIT))),
            request("{{container}} request", highest("kubepods_container_memory_request_bytes{@, init!=\"true\"}")));

    private static final Graph CPU = Graph.of(
            "CPU",
            Unit.MILLICORES,
            "The CPU use of each container. If the work comes in bursts, a container can be throttled far below its limit."
                    + ONLY_LEAN,
            line("{{container}}", highest(CPU_USE)),
            limit("{{container}} limit", highest("kubepods_container_cpu_limit_cores{@}")),
            request("{{container}} request", highest("kubepods_container_cpu_request_cores{@, init!=\"true\"}")));

    private static final Graph THROTTLED = Graph.of(
                    "Throttle ratio",
                    Unit.SHARE,
                    "The share of throttled periods in the last minute. A container without a CPU limit or without work has no line.",
                    line("{{container}}", highest(peak(RATIO))),
                    line("{{container}}, by the pod's limit", highest(peak(RATIO_BY_POD))))
            .ifEmpty(EmptyText.NONE_IN_ESSENTIAL);

    private static final Graph DELAY = Graph.of(
                    "Delay",
                    Unit.SECONDS,
                    "Estimates of the longest delay in the last minute. A delay by the limit needs a higher CPU limit, and one by other work a higher request. While a container does not catch up, the delay by its limit is an upper bound.",
                    line(
                            "{{container}} by its limit",
                            highest(peak("kubepods_container_cpu_throttle_delay_seconds{@}"))),
                    line(
                            "{{container}} by others",
                            highest(peak("kubepods_container_cpu_contention_delay_seconds{@}"))))
            .ifEmpty(EmptyText.NONE_IN_ESSENTIAL);

    private static final Graph OOM_KILLS = SharedPanels.oomBars("container, cause", "{{container}}: {{cause}}");

    /** Without "> 0", VictoriaMetrics 1.79 also shows a severity that has just ended. */
    private static final Table PROBLEMS = Table.of(
                    "Problems in the time range",
                    "What the agent has found, even without an alert. Click a problem to read what it means.",
                    Column.SEVERITY,
                    SharedPanels.PROBLEM,
                    SharedPanels.SUSPECTED,
                    CONTAINER,
                    value("Reported now", Unit.NUMBER, """
        max by (container, problem, severity, suspected) (kubepods_container_problem{@} > 0)
        or on (container, problem)
        max by (container, problem, severity, suspected) (0 * last_over_time(kubepods_container_problem{@}[$__range]))""").yesOrNo())
            .ifEmpty(EmptyText.NONE_IN_ESSENTIAL);

    /** A node that was removed has no series up. */
    private static final Column AGENT = value("Agent", Unit.NUMBER, """
        min by (@node, pod, qos_class) (
          last_over_time(kubepods_pod_info{@}[$__range])
            * on (@node, job) group_left () min by (@node, job) (up{@})
          or 2 * last_over_time(kubepods_pod_info{@}[$__range]))""")
            .colored(object(
                    "0", Stat.text("red", "down"), "1", Stat.text("text", "up"), "2", Stat.text("text", "gone")));

    private static final Table REPLICAS = Table.of(
                    "Replicas, and their peaks in the time range",
                    "Each selected pod, with its node. Memory is the highest working set as a share of the container's limit. While the node's agent is down, this dashboard has no new data about the pod.",
                    CLUSTER,
                    POD.link(Link.toPod("namespace", "__value.raw")),
                    NODE.growingFrom(120),
                    label("QoS", "qos_class", 100),
                    AGENT.width(70),
                    value("Memory", Unit.SHARE, """
        max by (@node, pod) (
          max_over_time(%s[$__range])
          / max_over_time(%s[$__range]))""".formatted(MEMORY_PEAK, MEMORY_LIMIT))
                            .width(90),
                    value("Throttled", Unit.SHARE, """
                            max by (@node, pod) (
                            max_over_time(%s[$__range])
                            or label_replace(max_over_time(%s[$__range]), "limit", "pod", "", ""))""".formatted(RATIO, RATIO_BY_POD))
                            .width(90))
            .sorted(Table.Order.LOWEST_FIRST_THEN_HIGHEST);

    private static final Table CONTAINERS = Table.of(
            "Containers",
            "The running containers of the selected pods. If the node runs out of memory, a high oom_score_adj makes a kill more likely.",
            CLUSTER,
            NAMESPACE,
            POD,
            CONTAINER,
            NODE.growingFrom(200),
            value("Working set", Unit.MEBIBYTES, WORKING_SET).of(Rows.CONTAINERS),
            value("CPU", Unit.MILLICORES, CPU_USE).of(Rows.CONTAINERS),
            value("Throttled", Unit.SHARE, RATIO).of(Rows.CONTAINERS),
            value("oom_score_adj", Unit.NUMBER, "kubepods_container_oom_score_adj{@}")
                    .of(Rows.CONTAINERS));

    private static final Graph WHOLE_POD = Graph.of(
                    "Memory of the whole pod",
                    Unit.BYTES,
                    "A pod with a limit of its own can reach it while each container stays below its limit.",
                    line("working set", "max(" + peakOfStep("kubepods_pod_memory_working_set_bytes{@}") + ")"),
                    limit("limit", "max(kubepods_pod_memory_limit_bytes{@})"),
                    request("request", "max(kubepods_pod_memory_request_bytes{@} > 0)"))
            .ifEmpty(EmptyText.LEAN);

    private static final Graph MEMORY_BY_TYPE = Graph.of(
                    "Memory by type",
                    Unit.BYTES,
                    "anon is heap and stacks. file is page cache, and includes shmem. shmem is tmpfs, which the kernel cannot free without swap.",
                    line(
                            "{{container}} {{type}}",
                            "max by (container, type) ("
                                    + peakOfStep(
                                            "kubepods_container_memory_stat_bytes{@, type=~\"anon|file|shmem|kernel|sock\"}")
                                    + ")"))
            .ifEmpty(EmptyText.LEAN);

    private static final Graph WAITING = Graph.of(
                    "Waiting",
                    Unit.SHARE,
                    "Share of time in which some task of the pod waited. The line cpu includes throttling. Waiting for CPUs that others use needs a higher request. io together with memory is page cache that is read again.",
                    line(
                            "{{resource}}",
                            "max by (resource) (rate(kubepods_pod_pressure_waiting_seconds_total{@}[3m]))"),
                    line("CPUs used by others", "max(" + peak("kubepods_container_cpu_contention_ratio{@}") + ")"))
            .ifEmpty(EmptyText.LEAN);

    private static final Graph THREADS = Graph.of(
                    "Threads",
                    Unit.NUMBER,
                    "Threads of all processes. A line that only rises is a leak of threads or zombie processes.",
                    line("{{container}}", highest(peak("kubepods_container_threads{@}"))))
            .ifEmpty(EmptyText.LEAN);

    static final Dashboard DASHBOARD = new Dashboard(
            "kubepods-pod",
            "kubepods / Pod",
            "One pod, or all replicas of a workload: its alerts, and its memory and CPU beside their limits.",
            "now-1h",
            "1m",
            List.of(
                    Variable.CLUSTER,
                    Variable.NAMESPACES.oneOf(),
                    Variable.WORKLOADS,
                    Variable.PODS,
                    AlertPanels.OWNERS,
                    SharedPanels.KILLED),
            List.of(
                    new Dashboard.Mark(
                            "Start", "blue", "{{pod}}/{{container}}", "kubepods_container_start_time_seconds{@}"),
                    new Dashboard.Mark(
                            "OOM",
                            "red",
                            "{{pod}}/{{container}}: {{cause}}",
                            "(kubepods_container_oom_last_timestamp_seconds{@}\nor kubepods_pod_unattributed_oom_last_timestamp_seconds{@})")),
            List.of(
                    AlertPanels.OF_PODS.size(24, 4),
                    CPU.size(6, 7),
                    THROTTLED.size(6, 7),
                    DELAY.size(6, 7),
                    MEMORY.size(6, 7),
                    PROBLEMS.size(18, 4),
                    OOM_KILLS.size(6, 9),
                    REPLICAS.size(18, 5)),
            List.of(
                    Row.of("Containers and terminations", CONTAINERS, SharedPanels.TERMINATIONS),
                    Row.of("Memory", WHOLE_POD, MEMORY_BY_TYPE),
                    Row.of("Waiting and threads", WAITING, THREADS)));

    private PodDashboard() {}

    private static String highest(String expression) {
        return "max by (container) (" + expression + ")";
    }

    /** $__rate_interval would hide the drop after a kill. The part after "or" is for a step that has no scrape. */
    private static String peakOfStep(String series) {
        return "\nmax_over_time(" + series + "[$__interval])\nor " + series;
    }
}
