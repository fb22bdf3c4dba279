package io.kubepods.dashboards;

import static io.kubepods.dashboards.Column.value;

/** The ten workloads with the most throttling and the most OOM kills in the time range, including their deleted pods. */
final class TopWorkloads {
    /** A week of single scrapes would be too many samples. With five minutes, a CronJob could always run between two of them. */
    private static final String SAMPLED = "[$__range:4m]";

    private static final String WORST_REPLICA = "max by (@workload) (max by (@pod) (" + Throttling.RATIO_ABOVE_ZERO
            + ") * on (@pod) group_left (workload_kind, workload) topk by (@pod) (1, kubepods_pod_info{@}))";

    private static final String INFO = "(kubepods_pod_info{@} or kubepods_pod_terminated_info{@})";
    private static final String KILL_TIMES = Ooms.RECORDED.both((counter, times) -> times);

    /** A pod whose workload is unknown stands for itself. */
    private static final String OWNERS = "group by (@pod, workload_kind, workload) (topk by (@pod) (1, " + anyTime(INFO)
            + " or on (@pod) label_join(" + anyTime(Ooms.RECORDED.joined(KILL_TIMES))
            + ", \"workload\", \"\", \"pod\")))";

    static final Table THROTTLED = table(
                    "Workloads with the most throttling",
                    "The throttle ratio of the worst replica, averaged over the time range from one sample in four minutes."
                            + " Time without throttling counts as 0. A high ratio alone does no harm: the open alerts have the limits to raise.",
                    value(
                            "Throttle ratio",
                            Unit.SHARE,
                            "topk(10, sum_over_time(%1$s%2$s) / scalar(count_over_time(vector(1)%2$s)))"
                                    .formatted(WORST_REPLICA, SAMPLED)))
            .ifEmpty("No throttling is reported in this time range.");

    static final Table OOM_KILLED = table(
                    "Workloads with the most OOM kills",
                    "The OOM kills of all replicas in the time range. Processes that were killed together count once.",
                    value(
                            "OOM kills",
                            Unit.COUNT,
                            "topk(10, sum by (@workload) (sum by (@pod) (" + Ooms.RECORDED.inPods("$__range")
                                    + ") * on (@pod) group_left (workload_kind, workload) " + OWNERS + "))"))
            .ifEmpty(EndPanels.NO_OOM);

    private TopWorkloads() {}

    private static String anyTime(String series) {
        return "(" + series + " or last_over_time(" + series + SAMPLED + "))";
    }

    private static Table table(String title, String description, Column value) {
        return Table.of(title, description, Column.CLUSTER, Column.NAMESPACE, Column.KIND, Column.WORKLOAD, value)
                .size(12, 12);
    }
}
