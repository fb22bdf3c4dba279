package io.kubepods.dashboards;

import static io.kubepods.dashboards.Problems.ALL;

/** The cluster's list of problems, with one row for all replicas. */
final class ProblemsByWorkload {
    /** The problems of a deleted pod last longer than its other series. A pod whose workload is unknown stands for itself. */
    private static final String OWNERS = "topk by (@pod) (1, kubepods_pod_info{@}"
            + " or on (@pod) last_over_time(kubepods_pod_terminated_info{@}[10m])"
            + " or on (@pod) label_join(" + ALL + ", \"workload\", \"\", \"pod\"))";

    private static final String ROW = "cluster, namespace, workload_kind, workload, problem";

    private static final String WORST =
            "topk(50, topk by (" + ROW + ") (1, max by (" + ROW + ", suspected) (" + owned(Problems.RANK) + ")))";

    private static final String TERMINATIONS = terminations("problem=~\".*oom_killed\"", "cause=\"oom\"") + " or "
            + terminations("problem=~\"" + Problems.ends() + "\", problem!~\".*oom_killed\"", "cause!=\"oom\"");

    private static final String DELAYS =
            delays("problem=~\".*throttled.*\"", "kubepods_container_cpu_throttle_delay_seconds") + " or "
                    + delays("problem=\"cpu_contention\"", "kubepods_container_cpu_contention_delay_seconds");

    private static final String PODS = "group by (@pod, problem) (" + ALL + ")";

    private static final String AGE =
            "time() - (min_over_time(timestamp(%1$s)[$__range:5m]) or min_over_time(timestamp(%1$s)[5m:1m])) and %1$s"
                    .formatted(PODS);

    static final Table TABLE = Table.of(
                    "What is wrong",
                    "One row for each workload and problem, at most 50. Click a workload to see its replicas. Delay is the longest one by a CPU limit or by other work"
                            + " in the last six minutes. Times counts the OOM kills or"
                            + " other terminations of these pods. Since is when one of them first had the problem in the time range, in steps of five minutes."
                            + " Pods that have no node are not covered. [The manual](" + Problems.MANUAL
                            + ") explains each problem.",
                    Problems.severity(Problems.withKind(WORST + " or " + Problems.UNKNOWN_NODES)),
                    Column.CLUSTER,
                    Column.NAMESPACE,
                    Column.WORKLOAD,
                    Problems.PROBLEM,
                    Column.value("Delay", Unit.SECONDS, ofRow("max", DELAYS)).with("custom.width", 75),
                    Column.value("Pods", Unit.COUNT, ofRow("count", PODS)).with("custom.width", 60),
                    Column.value("Times", Unit.COUNT, ofRow("sum", TERMINATIONS))
                            .with("custom.width", 65),
                    Column.value("Since", Unit.AGE, ofRow("max", AGE)),
                    Problems.FIRST_STEP)
            .ifEmpty(Problems.NONE);

    private ProblemsByWorkload() {}

    /** A warning lasts for six minutes after the last delay. */
    private static String delays(String problems, String gauge) {
        return Problems.where(problems) + " * on (@container) group_left () max by (@container) (max_over_time(" + gauge
                + "{@}[6m]))";
    }

    private static String terminations(String problems, String causes) {
        return Problems.where(problems)
                + " * on (@container) group_left () sum by (@container) (kubepods_container_terminations_total{@, "
                + causes + "})";
    }

    private static String ofRow(String aggregation, String ofPods) {
        return aggregation + " by (" + ROW + ") (" + owned(ofPods) + ")";
    }

    private static String owned(String ofPods) {
        return "(" + ofPods + ") * on (@pod) group_left (workload_kind, workload) " + OWNERS;
    }
}
