package io.kubepods.dashboards;

import static io.kubepods.dashboards.Column.CLUSTER;
import static io.kubepods.dashboards.Column.CONTAINER;
import static io.kubepods.dashboards.Column.NAMESPACE;
import static io.kubepods.dashboards.Column.POD;
import static io.kubepods.dashboards.Column.label;
import static io.kubepods.dashboards.Column.value;
import static io.kubepods.dashboards.Graph.line;
import static io.kubepods.dashboards.Graph.request;

import io.kubepods.dashboards.Dashboard.Row;
import java.util.List;

/** Whether requests and limits fit the usage, and whether the kernel's files match them. */
final class RequestsDashboard {
    private static final String POD_CPU = "namespace_pod:kubepods_cpu_usage_seconds:rate5m";
    private static final String POD_MEMORY = "namespace_pod:kubepods_memory_working_set_bytes:max5m";
    private static final String CPU = "namespace_pod_container:kubepods_cpu_usage_seconds:rate5m";
    private static final String MEMORY = "namespace_pod_container:kubepods_memory_working_set_bytes:max5m";
    private static final String WORST_SECOND = "namespace_pod_container:kubepods_cpu_throttle_ratio_max:max5m";
    private static final String OR_NONE = " or 0 * count(kubepods_pod_info{@})";
    private static final String NONE = "None, as far as the recording rules have seen.";
    private static final String VALUES = " The dashboard of recommended resources has the values.";

    private static final String OF_LIMIT = Rows.CONTAINERS.each(SharedLimits.shares(most(MEMORY), most(POD_MEMORY)));
    private static final String SINCE_OOM = Rows.CONTAINERS.each("time() - max by (@container) ("
            + "kubepods_container_oom_last_timestamp_seconds{@, cause=~\"container_limit|pod_limit\"})");

    private static final Stat FINDING_COUNT = Stat.of(
                    "Setup problems",
                    Unit.COUNT,
                    "Costly mistakes in a spec or in a node's setup. A row below lists them.",
                    "count(kubepods_container_finding{@})" + OR_NONE)
            .warnFrom(1);

    private static final Stat DRIFT_COUNT = Stat.of(
                    "Drift",
                    Unit.COUNT,
                    "Kernel files of containers that do not match the spec. A row below lists them.",
                    "sum(kubepods_container_drift{@})" + OR_NONE)
            .warnFrom(1);

    private static final Stat WRONG_QOS = Stat.of(
                    "Wrong QoS class",
                    Unit.COUNT,
                    "Pods whose cgroup is in another QoS class than their status, on all nodes. Their limits or their eviction"
                            + " order differ from what the API shows. Restart them.",
                    "sum(kubepods_agent_pods_qos_mismatched{@})")
            .warnFrom(1);

    private static final Stat UNLIMITED = Stat.of(
            "No memory limit",
            Unit.COUNT,
            "Containers that can use all of the node's memory. If one of them leaks, other pods are evicted or killed too. Set"
                    + " a limit.",
            "count(kubepods_container_memory_usage_bytes{@} unless kubepods_container_memory_limit_bytes{@}"
                    + " unless on (@pod) kubepods_pod_memory_limit_bytes{@})"
                    + OR_NONE);

    /** A fast leak can reach the limit between two scrapes, so an OOM is enough to be listed. */
    private static final Table MEMORY_LIMITS = Table.of(
                    Rows.CONTAINERS,
                    "Memory limits that were reached: look for a leak, or raise them",
                    "Containers that have had an OOM kill at a limit. Others are listed if their working set has reached 90 % of the limit,"
                            + " and the agent recommends a higher one. A row without a container is about the pod's limit."
                            + VALUES,
                    value("Peak / limit", Unit.SHARE, OF_LIMIT),
                    value("Limit", Unit.MEBIBYTES, SharedLimits.MEMORY_OF_BOTH),
                    value("Time since OOM", Unit.AGE, SINCE_OOM))
            .top(
                    Rows.CONTAINERS,
                    "1 + 0 * " + SINCE_OOM + " or " + OF_LIMIT + " >= 0.9 and on (@pod) " + "("
                            + tooLow("container", "memory", "bytes") + " or " + tooLow("pod", "memory", "bytes") + ")")
            .size(24, 7)
            .ifEmpty(NONE);

    private static final Table CPU_LIMITS = Table.highest(
                    Rows.CONTAINERS,
                    "and on (@container) " + tooLow("container", "cpu", "cores"),
                    "CPU limits that delay work: raise them, or remove them",
                    "Containers for which the agent recommends a higher CPU limit. The peak ratio is the throttle ratio in the worst second of five minutes (95 %"
                            + " quantile), or the current ratio of the pod's limit if that is higher. If the highest use is far below the limit, the work comes in bursts."
                            + VALUES,
                    value("Peak ratio", Unit.SHARE, usual(WORST_SECOND) + " or " + Throttling.BY_POD),
                    value("Limit", Unit.MILLICORES, "kubepods_container_cpu_limit_cores{@}"),
                    value("Highest use", Unit.MILLICORES, most(CPU)))
            .size(24, 7)
            .ifEmpty(NONE);

    private static final Table ABOVE_REQUEST = Table.highest(
                    Rows.PODS,
                    "> 0",
                    "Pods that use more memory than they request",
                    "The 95 % quantile of the working set's five-minute peaks, minus the request. These pods are evicted and"
                            + " killed first: raise their request." + VALUES,
                    value(
                            "Above request",
                            Unit.MEBIBYTES,
                            usual(POD_MEMORY) + " - kubepods_pod_memory_request_bytes{@}"),
                    value("Request", Unit.MEBIBYTES, "kubepods_pod_memory_request_bytes{@}"),
                    value("Highest use", Unit.MEBIBYTES, most(POD_MEMORY)))
            .ifEmpty(NONE);

    private static final Table UNUSED_CPU = Table.highest(
                    Rows.PODS,
                    ">= 0.01",
                    "Pods that use less CPU than they request",
                    "The request minus the 95 % quantile of the use. Other pods cannot request this CPU." + VALUES,
                    value("Not used", Unit.MILLICORES, "kubepods_pod_cpu_request_cores{@} - " + usual(POD_CPU)),
                    value("Request", Unit.MILLICORES, "kubepods_pod_cpu_request_cores{@}"),
                    value("Highest use", Unit.MILLICORES, most(POD_CPU)))
            .ifEmpty(NONE);

    private static final Graph ALL_MEMORY = Graph.of(
            "Memory of all pods",
            Unit.BYTES,
            "The total of the selected namespaces. If more is used than requested, nodes may evict pods: raise the requests.",
            line("used", "sum(namespace:kubepods_memory_working_set_bytes:sum{@})"),
            request("requests", "sum(namespace:kubepods_memory_request_bytes:sum{@})"));

    private static final Graph ALL_CPU = Graph.of(
            "CPU of all pods",
            Unit.CORES,
            "The total of the selected namespaces. CPU that is requested but not used keeps other pods off the nodes.",
            line("used", "sum(namespace:kubepods_cpu_usage_seconds:rate5m{@})"),
            request("requests", "sum(namespace:kubepods_cpu_request_cores:sum{@})"));

    private static final Table FINDINGS = Table.of(
                    "Setup problems by container",
                    "Costly mistakes in a spec or in a node's setup. Click one to read what to change.",
                    CLUSTER,
                    NAMESPACE,
                    POD,
                    CONTAINER,
                    label("Problem", "finding", 290).link("The manual", Problems.MANUAL + "#${__value.raw}"),
                    Column.hidden("Found", "max by (@container, finding) (kubepods_container_finding{@})"))
            .sorted(Table.Order.BY_NAME)
            .ifEmpty("None found.");

    private static final Table DRIFT = Table.of(
                    "Kernel files that do not match the spec",
                    "`kubectl kubepods explain POD -n NAMESPACE` shows the expected values. Find out what changed the file, then"
                            + " restart the pod, or the kubelet for a slice.",
                    CLUSTER,
                    NAMESPACE,
                    POD,
                    CONTAINER,
                    label("Slice", "slice", 110),
                    label("File", "file", 160),
                    Column.NODE.with("custom.width", 340),
                    Column.hidden(
                            "Found",
                            "max by (@container, slice, file) (kubepods_container_drift{@} == 1"
                                    + " or kubepods_pod_drift{@} == 1 or kubepods_slice_drift{@} == 1)"))
            .sorted(Table.Order.BY_NAME)
            .size(24, 5)
            .ifEmpty("No drift found.");

    static final Dashboard DASHBOARD = new Dashboard(
            "kubepods-requests",
            "kubepods / Requests and limits",
            "Which limits are too low, whether requests fit the use, and whether the kernel's files match the specs.",
            "now-24h",
            List.of(Variable.CLUSTER, Variable.namespacesOf("kubepods_pod_memory_working_set_bytes")),
            List.of(),
            List.of(
                    FINDING_COUNT,
                    DRIFT_COUNT,
                    WRONG_QOS,
                    UNLIMITED,
                    RulesNotice.of("The tables and graphs about use need the rules. Setup problems and drift do not."),
                    MEMORY_LIMITS,
                    CPU_LIMITS),
            List.of(
                    Row.of("Requests and use", ALL_MEMORY, ALL_CPU, ABOVE_REQUEST, UNUSED_CPU),
                    Row.of("Setup problems and drift", FINDINGS, DRIFT)));

    private RequestsDashboard() {}

    /** The agent decides whether a limit does harm. The selectors have no namespaces, so that the query fits VictoriaMetrics' 16 KiB. */
    private static String tooLow(String subject, String resource, String unit) {
        String prefix = "kubepods_" + subject + "_" + resource;
        String limit = "_limit_" + unit + NeedQueries.CLUSTER;
        return prefix + "_recommended" + limit + NeedQueries.ABOVE + prefix + limit;
    }

    private static String usual(String series) {
        return "quantile_over_time(0.95, " + series + "{@}[$__range])";
    }

    private static String most(String series) {
        return "max_over_time(" + series + "{@}[$__range])";
    }
}
