package io.kubepods.dashboards;

import static io.kubepods.dashboards.Query.column;

import java.util.List;

/** Which workloads should request less, and which need higher limits. Uses the recording rules of deploy/rules. */
final class WorkloadsDashboard {
    private static final String EACH = "workload_container:kubepods_";
    private static final String RANGE = "{@}[$__range])";
    private static final String WITHHELD = EACH + "recommendation_withheld:max";
    private static final String TEN_MINUTES_OBSERVED =
            "count_over_time(" + EACH + "recommendation_observed:group{@}[$__range:10m])";
    private static final String A_DAY_OBSERVED = TEN_MINUTES_OBSERVED + " >= 144";

    static final Dashboard DASHBOARD = new Dashboard(
            "kubepods-workloads",
            "kubepods / Recommended resources",
            "Which workloads request more than they need, and whose limits are too low. Choose a time range of 1 to 30"
                    + " days that includes the busiest hours. Lower values appear after a day. Needs the recording rules of kubepods-exporter.",
            "now-7d",
            List.of(Variable.CLUSTER, Variable.NAMESPACES),
            List.of(),
            List.of(
                    Panel.stat(
                                    "CPU to free",
                                    "suffix:cores",
                                    "CPU that the selected workloads request but do not need. Lower their requests to"
                                            + " the recommended values to use it for other pods, or to run fewer nodes.",
                                    "sum(clamp_min(" + surplus("cpu_request_cores") + ", 0))")
                            .width(6),
                    Panel.stat(
                                    "Memory to free",
                                    "bytes",
                                    "Memory that the selected workloads request but do not need. Lower their requests"
                                            + " to the recommended values to use it for other pods, or to run fewer"
                                            + " nodes.",
                                    "sum(clamp_min(" + surplus("memory_request_bytes") + ", 0))")
                            .width(6),
                    Panel.stat(
                                    "Low memory limits",
                                    "short",
                                    "Containers that may be killed, because their memory limit is lower than the"
                                            + " recommended one. The table of memory limits lists them.",
                                    below("memory_", "limit_bytes"))
                            .width(6)
                            .levels(1, 10),
                    Panel.stat(
                                    "Low CPU limits",
                                    "short",
                                    "Containers that are slowed down, because their CPU limit is lower than the"
                                            + " recommended one. The table of CPU limits lists them.",
                                    below("cpu_", "limit_cores"))
                            .width(6)
                            .levels(1, 10),
                    savings("CPU", "suffix:cores", "cpu_request_cores"),
                    savings("memory", "bytes", "memory_request_bytes"),
                    limits(
                                    "memory",
                                    "bytes",
                                    "memory_",
                                    "limit_bytes",
                                    "The container may be OOM-killed: raise its limits.memory to the"
                                            + " recommended value.")
                            .levels(1, 1.2),
                    limits(
                                    "CPU",
                                    "suffix:cores",
                                    "cpu_",
                                    "limit_cores",
                                    "The container is throttled in more than 1 % of periods: raise its"
                                            + " limits.cpu to the recommended value.")
                            .levels(1, 2),
                    Panel.of(
                            Panel.Kind.TABLE,
                            "Requests to write into the manifests",
                            "",
                            "The highest need of all replicas in the time range. Apply a whole row, so that the QoS class stays; only a BestEffort"
                                    + " pod becomes Burstable. Do not lower a value whose cell is empty: less than a day was observed, it was raised in the last day, or it is withheld.",
                            observed(),
                            safeRequest("requests.cpu", "suffix:cores", "cpu_recommended_request_cores"),
                            safeRequest("requests.memory", "bytes", "memory_recommended_request_bytes"),
                            safeLimit("limits.cpu", "suffix:cores", "cpu_recommended_limit_cores"),
                            safeLimit("limits.memory", "bytes", "memory_recommended_limit_bytes")),
                    Panel.of(
                            Panel.Kind.TABLE,
                            "Withheld values",
                            "",
                            "Values whose need was unknown in a replica at some time of the range, and why. Keep them as they are, unless a"
                                    + " table of low limits lists them.",
                            column(
                                    "Withheld",
                                    "bool_yes_no",
                                    "max by (@workload, container, setting, reason) (max_over_time(" + WITHHELD + RANGE
                                            + ")"))));

    private WorkloadsDashboard() {}

    private static Query observed() {
        return column("Observed", "s", Rows.WORKLOAD_CONTAINERS.each("600 * " + TEN_MINUTES_OBSERVED));
    }

    /** A container's request has no series. A need above its limit, or above the request of its whole pod, is a raise. */
    private static Query safeRequest(String setting, String unit, String need) {
        return column(
                setting,
                unit,
                Rows.WORKLOAD_CONTAINERS.each(safe(setting, need) + " or " + aboveLimit(need) + " or " + highest(need)
                        + " > on (@workload) group_left () " + podRequest(need, "")));
    }

    /** Only for containers that have a limit. */
    private static Query safeLimit(String setting, String unit, String need) {
        return column(
                setting,
                unit,
                Rows.WORKLOAD_CONTAINERS.each(safe(setting, need) + " or " + aboveLimit(need), limit(need, "")));
    }

    private static String highest(String need) {
        return "max_over_time(" + EACH + need + ":max" + RANGE;
    }

    private static String aboveLimit(String need) {
        return highest(need) + " > 1.001 * " + limit(need, "");
    }

    private static String limit(String need, String offset) {
        return last(EACH + (need.startsWith("cpu") ? "cpu_limit_cores" : "memory_limit_bytes") + ":min", offset);
    }

    private static String podRequest(String need, String offset) {
        String request = need.startsWith("cpu") ? "cpu_request_cores" : "memory_request_bytes";
        return "(" + last("workload:kubepods_" + request + ":sum", offset) + " / "
                + last("workload:kubepods_pods:count", offset) + ")";
    }

    private static String last(String series, String offset) {
        return "last_over_time(" + series + "{@}[$__range]" + offset + ")";
    }

    /** The query of deploy/rules/README.md. */
    private static String safe(String setting, String need) {
        return highest(need) + " and " + A_DAY_OBSERVED + spansADay(EACH + need + ":max") + unlessRaised(need)
                + " unless ignoring (setting, reason) max_over_time(" + WITHHELD + "{@, setting=\"" + setting
                + "\"}[$__range])";
    }

    /** 144 steps of ten minutes. The observed time alone includes eight hours after each scheduled run. */
    private static String spansADay(String series) {
        String times = "_over_time(timestamp(" + series + "{@})[$__range:10m])";
        return " and max" + times + " - min" + times + " >= 85800";
    }

    /** The days before a raise say nothing about the release that needed it. */
    private static String unlessRaised(String need) {
        String before = " offset 1d";
        return " unless on (@workload) " + limit(need, "") + " > " + limit(need, before) + " unless on (@workload) "
                + podRequest(need, "") + " > 1.001 * " + podRequest(need, before);
    }

    /** The highest need of the time range, for all pods of a workload together. In the first day, only a need above the requests. */
    private static String recommended(String request) {
        String need = "workload:kubepods_" + request.replace("_request", "_recommended_request") + ":max";
        String pods = "workload:kubepods_pods:count{@} * ";
        return "(" + pods + "max_over_time(" + need + RANGE + " and on (@workload) " + A_DAY_OBSERVED + spansADay(need)
                + unlessRaised(request) + " or " + pods + need + "{@} > workload:kubepods_" + request + ":sum{@})";
    }

    private static String surplus(String request) {
        return "workload:kubepods_" + request + ":sum{@} - on (@workload) " + recommended(request);
    }

    private static Panel savings(String resource, String unit, String request) {
        return Panel.most(
                30,
                Rows.WORKLOADS,
                "Possible savings of " + resource,
                "What each workload requests minus what its pods need, by the highest recommendation of the time"
                        + " range. A negative value means that it should request more. A table below has the values for"
                        + " the manifests.",
                column("To free", unit, surplus(request)),
                column("Requested", unit, "workload:kubepods_" + request + ":sum{@}"),
                column("Recommended", unit, recommended(request)),
                column("Pods", "short", "workload:kubepods_pods:count{@}"));
    }

    private static String recommendedLimit(String resource, String limit) {
        return "max_over_time(" + EACH + resource + "recommended_" + limit + ":max" + RANGE;
    }

    /** The factor allows for the kernel's limit, which is rounded down to whole pages. */
    private static String below(String resource, String limit) {
        String current = EACH + resource + limit + ":min{@}";
        return "count(" + recommendedLimit(resource, limit) + " > 1.001 * " + current + ") or 0 * count(" + current
                + ")";
    }

    private static Panel limits(String name, String unit, String resource, String limit, String advice) {
        String current = EACH + resource + limit + ":min{@}";
        return Panel.most(
                30,
                Rows.WORKLOAD_CONTAINERS,
                "Low " + name + " limits of workloads",
                "The recommended limit as a share of the current one. Raise a request that equals the limit with it. "
                        + advice,
                column("Need", "percentunit", recommendedLimit(resource, limit) + " / " + current + " > 1.001"),
                column("Limit", unit, current),
                column("Recommended", unit, recommendedLimit(resource, limit)));
    }
}
