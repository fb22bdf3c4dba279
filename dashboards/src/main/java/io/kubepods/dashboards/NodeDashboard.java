package io.kubepods.dashboards;

import static io.kubepods.dashboards.Column.value;
import static io.kubepods.dashboards.Graph.limit;
import static io.kubepods.dashboards.Graph.line;
import static io.kubepods.dashboards.Graph.request;

import io.kubepods.dashboards.Dashboard.Row;
import java.util.List;

/** One node: the problems of its pods, how full it is, and which pods would have to go first. */
final class NodeDashboard {
    private static final String UNTIL_EVICTION =
            "min(kubepods_node_memory_until_eviction_bytes{@} or kubepods_node_memory_available_bytes{@})";
    private static final String POD_CPU = "rate(kubepods_pod_cpu_usage_seconds_total{@}[3m])";

    private static final Stat MEMORY_LEFT = Stat.of(
                    "Left until eviction",
                    Unit.BYTES,
                    "Memory left before the kubelet evicts a pod, or before the memory is full if the kubelet never evicts. If"
                            + " it is low, move the first pods of the eviction order to other nodes.",
                    UNTIL_EVICTION)
            .warnBelow(1 << 28);

    private static final Stat OOM_KILLS = Stat.of(
                    "Killed processes",
                    Unit.COUNT,
                    "Processes that the kernel killed on this machine in the selected time range, inside and outside pods. If"
                            + " no pod had an OOM, the system has too little memory: raise the kubelet's systemReserved.",
                    "round(sum(increase(kubepods_node_oom_kills_total{@}[$__range])))")
            .warnFrom(1);

    private static final Graph MEMORY = Graph.of(
                    "Memory",
                    Unit.BYTES,
                    "The kubelet evicts pods when nothing is left. It counts active page cache as used. If the pods use far more than"
                            + " they request, raise their requests, so that fewer are scheduled here.",
                    line(
                            "used by pods",
                            "max(" + Graph.peak("kubepods_slice_memory_usage_bytes{@, slice=\"kubepods\"}") + ")"),
                    line("left until eviction", """
        min(min_over_time(kubepods_node_memory_until_eviction_bytes{@}[$__rate_interval])
          or min_over_time(kubepods_node_memory_available_bytes{@}[$__rate_interval]))"""),
                    request("requests", "kubepods_node_memory_requests_bytes{@}"),
                    limit("node", "kubepods_node_memory_capacity_bytes{@}"))
            .ifEmpty(EmptyText.LEAN);

    private static final Graph CPU = Graph.of(
                    "CPU",
                    Unit.CORES,
                    "If the pods use nearly all CPUs, they get time in proportion to their requests. The table of pods by CPU shows"
                            + " which of them wait.",
                    line("used by pods", "sum(" + POD_CPU + ")"),
                    request("requests", "kubepods_node_cpu_requests_cores{@}"),
                    limit("node", "kubepods_node_cpu_capacity_cores{@}"))
            .ifEmpty(EmptyText.LEAN);

    private static final Table EVICTION_ORDER = Table.of(
                    Rows.PODS,
                    "Eviction order",
                    "The order in which the kubelet evicts pods if memory is short: pods above their memory request first, then lower"
                            + " priority first, then the largest excess first. To protect a pod, raise its priority, or its memory request"
                            + " to its working set.",
                    value("Rank", Unit.NUMBER, "kubepods_pod_eviction_rank{@}"),
                    value("Working set", Unit.MEBIBYTES, "kubepods_pod_memory_working_set_bytes{@}"),
                    value("Request", Unit.MEBIBYTES, "kubepods_pod_memory_request_bytes{@}"),
                    value("Limit", Unit.MEBIBYTES, "kubepods_pod_memory_limit_bytes{@}"))
            .sorted(Table.Order.LOWEST_FIRST)
            .ifEmpty(EmptyText.LEAN);

    private static final Table KILL_ORDER = Table.of(
                    Rows.CONTAINERS,
                    "OOM kill order",
                    "The order in which the kernel kills containers if the node is out of memory. It depends on memory use and"
                            + " oom_score_adj. To protect a container, raise its memory request, or make its pod Guaranteed.",
                    value("Rank", Unit.NUMBER, "kubepods_container_oom_rank{@}"),
                    value("oom_score_adj", Unit.NUMBER, "kubepods_container_oom_score_adj{@}"),
                    value("Anonymous", Unit.MEBIBYTES, "kubepods_container_memory_stat_bytes{@, type=\"anon\"}"))
            .sorted(Table.Order.LOWEST_FIRST)
            .ifEmpty(EmptyText.LEAN);

    private static final Table PODS_BY_CPU = Table.of(
                    Rows.PODS,
                    "Pods by CPU",
                    "The pods that use most CPU. Waiting includes throttling. If a pod waits but is not throttled, raise its request.",
                    value("Used", Unit.MILLICORES, POD_CPU),
                    value("Request", Unit.MILLICORES, "kubepods_pod_cpu_request_cores{@}"),
                    value("Limit", Unit.MILLICORES, "kubepods_pod_cpu_limit_cores{@}"),
                    value(
                            "Waiting",
                            Unit.SHARE,
                            "rate(kubepods_pod_pressure_waiting_seconds_total{@, resource=\"cpu\"}[3m])"))
            .ifEmpty(EmptyText.LEAN);

    private static final Graph WAITING = Graph.of(
                    "Pods waiting",
                    Unit.SHARE,
                    "Share of time in which some task of the pods waited. The line cpu includes throttling. Memory above a few percent"
                            + " means reclaim. io together with memory is often page cache that is reclaimed and read again.",
                    line(
                            "{{resource}}",
                            "rate(kubepods_slice_pressure_waiting_seconds_total{@, slice=\"kubepods\"}[3m])"))
            .ifEmpty(EmptyText.LEAN);

    static final Dashboard DASHBOARD = new Dashboard(
            "kubepods-node",
            "kubepods / Node",
            "One node: the problems of its pods, how full it is, and which pods are evicted first.",
            "now-1h",
            "1m",
            List.of(Variable.CLUSTER, Variable.NODES.oneOf()),
            List.of(),
            List.of(
                    SharedPanels.PROBLEMS.size(24, 11),
                    MEMORY.size(9, 9),
                    CPU.size(9, 9),
                    MEMORY_LEFT.size(6, 4),
                    OOM_KILLS.size(6, 5)),
            List.of(
                    Row.of("Who is evicted or killed first", EVICTION_ORDER, KILL_ORDER),
                    Row.of("Who uses the CPUs, and who waits", PODS_BY_CPU, WAITING.size(24, 8))));

    private NodeDashboard() {}
}
