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
    private static final String POD_NAME = "{{namespace}}/{{pod}}";

    /** label_replace lets max see both ratios of a container: that by its own limit, and that by its pod's. */
    private static final Variable THROTTLED_PODS = Variable.worstPods("throttled_pods", """
        sum_over_time(kubepods_container_cpu_throttle_ratio{@}[$__range]) > 0
        or label_replace(sum_over_time(kubepods_container_cpu_throttle_ratio_by_pod{@}[$__range]) > 0, "limit", "pod", "", "")""");

    private static final Graph RATIO = Graph.of(
                    "Throttle ratio",
                    Unit.SHARE,
                    "The share of throttled periods, for the five pods with the most throttling in the time range. The hidden variable throttled_pods chooses them. A high ratio alone does no harm.",
                    line(POD_NAME, """
        max by (cluster, namespace, pod) (
          kubepods_container_cpu_throttle_ratio{@, pod=~"$throttled_pods"}
          or label_replace(kubepods_container_cpu_throttle_ratio_by_pod{@, pod=~"$throttled_pods"}, "limit", "pod", "", ""))"""))
            .ifEmpty(EmptyText.NONE_IN_ESSENTIAL);

    private static final Variable DELAYED_PODS = Variable.worstPods("delayed_pods", """
        max_over_time(kubepods_container_cpu_contention_delay_seconds{@}[$__range])
        or max_over_time(kubepods_container_cpu_throttle_delay_seconds{@}[$__range])""");

    private static final Graph DELAY = Graph.of(
                    "Delay",
                    Unit.SECONDS,
                    "The delay by neighbours, or else by a CPU limit, for the five pods that the hidden variable delayed_pods chooses. A container that is always at its limit has no estimate.",
                    line(POD_NAME, """
        max by (cluster, namespace, pod) (
          kubepods_container_cpu_contention_delay_seconds{@, pod=~"$delayed_pods"}
          or kubepods_container_cpu_throttle_delay_seconds{@, pod=~"$delayed_pods"})"""))
            .ifEmpty(EmptyText.NONE_IN_ESSENTIAL);

    private static final Variable FULL_PODS = Variable.worstPods("full_pods", """
        max_over_time(kubepods_container_memory_working_set_bytes{@}[$__range])
        / max_over_time(kubepods_container_memory_limit_bytes{@}[$__range])""");

    private static final Graph WORKING_SET = Graph.of(
            "Working set / limit",
            Unit.SHARE,
            "The five pods that came closest to a container's memory limit. The hidden variable full_pods chooses them. Page cache or a fixed heap can stay near the limit without harm.",
            line(POD_NAME, """
        max by (cluster, namespace, pod) (
          kubepods_container_memory_working_set_bytes{@, pod=~"$full_pods"}
          / kubepods_container_memory_limit_bytes{@, pod=~"$full_pods"})"""));

    /** The graph names it four times, so more workloads could exceed the 16 KiB that VictoriaMetrics allows. */
    private static final Variable KILLED = Variable.hidden(
            "killed", "workload", "topk(50, sum by (workload) (increase(kubepods_ooms_total{@}[$__range])) > 0)");

    /** The empty alternative is for kills without a workload. */
    private static final String OF_KILLED = "workload=~\"$killed|\"";

    private static final Graph OOM_KILLS = SharedPanels.oomBars(
            "namespace, workload",
            "{{namespace}}/{{workload}}",
            "@, " + OF_KILLED,
            OF_KILLED,
            "The hidden variable killed chooses the 50 workloads with the most kills, so that the graph need not read all counters that are 0.");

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

    private static final Table MOST_KILLED = Table.of(
                    "Workloads with the most OOM kills",
                    "The OOM kills of all replicas in the time range. Processes that were killed together count once.",
                    CLUSTER,
                    NAMESPACE,
                    KIND,
                    WORKLOAD,
                    value(
                            "OOM kills",
                            Unit.COUNT,
                            "topk(10, sum by (@workload) (round(increase(kubepods_ooms_total{@}[$__range]))) > 0)"))
            .ifEmpty(SharedPanels.NO_OOM);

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
            "now-3h",
            List.of(Variable.CLUSTER, Variable.NAMESPACES, THROTTLED_PODS, DELAYED_PODS, FULL_PODS, KILLED),
            List.of(),
            List.of(
                    RATIO.size(6, 11),
                    DELAY.size(6, 11),
                    WORKING_SET.size(6, 11),
                    OOM_KILLS.size(6, 11),
                    AlertPanels.OF_CLUSTER.size(24, 9)),
            List.of(
                    Row.of("Problems and terminations", SharedPanels.PROBLEMS.size(24, 12), SharedPanels.TERMINATIONS),
                    Row.of(
                            "Top ten workloads of the time range",
                            MOST_THROTTLED.size(12, 12),
                            MOST_KILLED.size(12, 12)),
                    Row.of("Nodes", NODES)));

    private ClusterDashboard() {}
}
