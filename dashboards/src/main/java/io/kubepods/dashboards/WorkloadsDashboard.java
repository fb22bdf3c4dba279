package io.kubepods.dashboards;

import static io.kubepods.dashboards.Query.column;

import java.util.List;

/** Which workloads should request less, and which need higher limits. Uses the recording rules of deploy/rules. */
final class WorkloadsDashboard {
    private static final String EACH = "workload_container:kubepods_";
    private static final String RANGE = "{@}[$__range])";

    static final Dashboard DASHBOARD = new Dashboard(
            "kubepods-workloads",
            "kubepods / Recommended resources",
            "Which workloads request more than they need, and whose limits are too low. Choose a time range of 1 to 30"
                    + " days that includes the busiest hours. Needs the recording rules of kubepods-exporter.",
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
                                    "Above 100 %, the container may be OOM-killed: raise its limits.memory to the"
                                            + " recommended value.")
                            .levels(1, 1.2),
                    limits(
                                    "CPU",
                                    "suffix:cores",
                                    "cpu_",
                                    "limit_cores",
                                    "Above 100 %, the container is throttled in more than 1 % of periods: raise its"
                                            + " limits.cpu to the recommended value.")
                            .levels(1, 2),
                    Panel.most(
                            100,
                            Rows.WORKLOAD_CONTAINERS,
                            "Requests to write into the manifests",
                            "What each container needs in each pod: the highest recommendation of the time range, for"
                                    + " requests.cpu and requests.memory of the container.",
                            column("requests.cpu", "suffix:cores", recommendedRequest("cpu_request_cores")),
                            column("requests.memory", "bytes", recommendedRequest("memory_request_bytes")))));

    private WorkloadsDashboard() {}

    /** The highest recommendation of the time range, for all pods of a workload together. */
    private static String recommended(String request) {
        return "workload:kubepods_pods:count{@} * on (@workload) sum without (container) ("
                + recommendedRequest(request) + ")";
    }

    /** The same for each container of one pod. */
    private static String recommendedRequest(String request) {
        return "max_over_time(" + EACH + request.replace("_request", "_recommended_request") + ":max" + RANGE;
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
                        + " range. A negative value means that it should request more. The last table has the values for"
                        + " the manifests.",
                column("To free", unit, surplus(request)),
                column("Requested", unit, "workload:kubepods_" + request + ":sum{@}"),
                column("Recommended", unit, recommended(request)),
                column("Pods", "short", "workload:kubepods_pods:count{@}"));
    }

    private static String recommendedLimit(String resource, String limit) {
        return "max_over_time(" + EACH + resource + "recommended_" + limit + ":max" + RANGE;
    }

    private static String below(String resource, String limit) {
        String current = EACH + resource + limit + ":min{@}";
        return "count(" + recommendedLimit(resource, limit) + " > " + current + ") or 0 * count(" + current + ")";
    }

    private static Panel limits(String name, String unit, String resource, String limit, String advice) {
        String current = EACH + resource + limit + ":min{@}";
        return Panel.most(
                30,
                Rows.WORKLOAD_CONTAINERS,
                "Low " + name + " limits of workloads",
                "The recommended limit as a share of the current one. " + advice,
                column("Need", "percentunit", recommendedLimit(resource, limit) + " / " + current),
                column("Limit", unit, current),
                column("Recommended", unit, recommendedLimit(resource, limit)));
    }
}
