package io.kubepods.dashboards;

import static io.kubepods.dashboards.Column.CLUSTER;
import static io.kubepods.dashboards.Column.KIND;
import static io.kubepods.dashboards.Column.NAMESPACE;
import static io.kubepods.dashboards.Column.WORKLOAD;
import static io.kubepods.dashboards.Column.value;
import static io.kubepods.dashboards.Graph.line;

import io.kubepods.dashboards.Dashboard.Row;
import java.util.List;

/** The alerts of the cluster, and its worst pods. */
final class ClusterDashboard {
    private static final String POD_NAME = "{{pod}} in {{namespace}}";

    private static final WorstPods THROTTLED = WorstPods.of(
            "throttled",
            "Throttle ratio",
            Unit.SHARE,
            "The share of throttled periods. A high ratio alone does no harm.",
            line(POD_NAME, "kubepods_container_cpu_throttle_ratio{@}"),
            line("by the pod's limit: " + POD_NAME, "kubepods_container_cpu_throttle_ratio_by_pod{@}"));

    private static final WorstPods DELAYED = WorstPods.of(
            "delayed",
            "Delay",
            Unit.SECONDS,
            "The delay by a CPU limit, or by other work. While a container does not catch up, the delay by its limit is an upper bound.",
            line(POD_NAME, "kubepods_container_cpu_throttle_delay_seconds{@}"),
            line("by others: " + POD_NAME, "kubepods_container_cpu_contention_delay_seconds{@}"));

    private static final WorstPods FULL = WorstPods.of(
            "full",
            "Working set / limit",
            Unit.SHARE,
            "A container's working set as a share of its own limit. Page cache or a fixed heap can stay near the limit without harm.",
            line(
                    POD_NAME,
                    "kubepods_container_memory_working_set_bytes{@}\n/ kubepods_container_memory_limit_bytes{@}"));

    private static final Graph OOM_KILLS = SharedPanels.oomBars("namespace, workload", "{{workload}} in {{namespace}}")
            .ranking(Link.toWorkload("__field.labels.namespace", "__field.labels.workload"));

    /** With a step of five minutes, a CronJob could always run between two samples. */
    private static final Table MOST_THROTTLED = Table.of(
                    "Workloads with the most throttling",
                    "The throttle ratio of the worst replica, averaged over the time range. Time without throttling counts as 0.",
                    CLUSTER,
                    NAMESPACE,
                    KIND,
                    WORKLOAD,
                    value("Throttle ratio", Unit.SHARE, """
        topk(10, sum_over_time(max by (@workload) (
          max by (@pod) (kubepods_container_cpu_throttle_ratio{@} > 0
            or label_replace(kubepods_container_cpu_throttle_ratio_by_pod{@} > 0, "limit", "pod", "", ""))
          * on (@pod) group_right () kubepods_pod_info{@}
        )[$__range:4m]) / scalar(count_over_time(vector(1)[$__range:4m])))"""))
            .ifEmpty(EmptyText.NONE_IN_ESSENTIAL);

    private static final Table NODES = Table.of(
                    Rows.NODES,
                    "Nodes, with the least memory first",
                    "If little memory is left, move pods away, or raise the requests of pods that use more than they request.",
                    value("Available", Unit.BYTES, "kubepods_node_memory_available_bytes{@}"),
                    value("Left until eviction", Unit.BYTES, "kubepods_node_memory_until_eviction_bytes{@}"),
                    value(
                            "Memory requests",
                            Unit.SHARE,
                            "kubepods_node_memory_requests_bytes{@} / kubepods_node_memory_capacity_bytes{@}"),
                    value(
                            "CPU requests",
                            Unit.SHARE,
                            "kubepods_node_cpu_requests_cores{@} / kubepods_node_cpu_capacity_cores{@}"))
            .sorted(Table.Order.LOWEST_FIRST);

    static final Dashboard DASHBOARD = new Dashboard(
            "kubepods-cluster",
            "kubepods / Cluster",
            "Start here: the open alerts, throttling, working sets and OOM kills.",
            "now-1h",
            "5m",
            List.of(
                    Variable.CLUSTER,
                    Variable.NAMESPACES,
                    THROTTLED.now(),
                    THROTTLED.peak(),
                    FULL.now(),
                    FULL.peak(),
                    DELAYED.now(),
                    DELAYED.peak(),
                    SharedPanels.KILLED),
            List.of(),
            List.of(
                    THROTTLED.graph().size(12, 7),
                    FULL.graph().size(12, 7),
                    DELAYED.graph().size(12, 6),
                    OOM_KILLS.size(12, 6),
                    AlertPanels.OF_CLUSTER.size(24, 7)),
            List.of(
                    Row.of("Problems and terminations", SharedPanels.PROBLEMS.size(24, 12), SharedPanels.TERMINATIONS),
                    Row.of("Top ten workloads of the time range", MOST_THROTTLED.size(24, 12)),
                    Row.of("Nodes", NODES)));

    private ClusterDashboard() {}
}
