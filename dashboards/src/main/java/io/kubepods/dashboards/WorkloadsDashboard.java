package io.kubepods.dashboards;

import static io.kubepods.dashboards.Column.label;
import static io.kubepods.dashboards.Column.value;

import io.kubepods.dashboards.Dashboard.Row;
import java.util.List;

/** Which workloads should request less, and which need higher limits. Uses the recording rules of deploy/rules. */
final class WorkloadsDashboard {
    private static final Table MANIFESTS = Table.of(
                    Rows.WORKLOAD_CONTAINERS,
                    "Write these values into the manifests, and keep the others",
                    "The highest need of all replicas in the time range. Apply a whole row, so that the QoS class stays; only a BestEffort"
                            + " pod becomes Burstable. Do not lower a value whose cell is empty: less than a day was observed, it was raised in the last day, or it is withheld."
                            + " A container that ends before it is scraped gets limits, because its current ones are unknown."
                            + " Lower a memory limit by at most half in a day. `kubectl kubepods advise` does that, and also respects autoscalers and a pod's own resources.",
                    value("Observed", Unit.AGE, NeedQueries.observedSeconds()),
                    value("requests.cpu", Unit.MILLICORES, NeedQueries.CPU.requestToWrite()),
                    value("requests.memory", Unit.MEBIBYTES, NeedQueries.MEMORY.requestToWrite()),
                    value("limits.cpu", Unit.MILLICORES, NeedQueries.CPU.limitToWrite()),
                    value("limits.memory", Unit.MEBIBYTES, NeedQueries.MEMORY.limitToWrite()))
            .sorted(Table.Order.BY_NAME)
            .size(24, 14)
            .ifEmpty("Nothing to change yet. Higher values appear after ten minutes, and lower ones after a day.");

    private static final Table WITHHELD = Table.of(
                    "Withheld values",
                    "Values whose need was unknown in a replica at some time of the range, and why. Keep them as they are, unless a"
                            + " table of low limits lists them.",
                    Column.CLUSTER,
                    Column.NAMESPACE,
                    Column.KIND,
                    Column.WORKLOAD,
                    Column.CONTAINER,
                    label("Setting", "setting", 150),
                    label("Reason", "reason", 170),
                    Column.hidden(
                            "Withheld",
                            "max by (@workload, container, setting, reason) (" + NeedQueries.allWithheld() + ")"))
            .sorted(Table.Order.BY_NAME)
            .ifEmpty("No value is withheld.");

    static final Dashboard DASHBOARD = new Dashboard(
            "kubepods-workloads",
            "kubepods / Recommended resources",
            "Requests and limits to write into the manifests. Choose a time range of 1 to 30 days that includes the busiest"
                    + " hours. Lower values appear after a day. Needs the recording rules of kubepods-exporter.",
            "now-7d",
            List.of(
                    Variable.CLUSTER,
                    Variable.namespacesOf("workload_container:kubepods_recommendation_observed:group")),
            List.of(),
            List.of(
                    lowLimitCount("memory", "may be killed", NeedQueries.MEMORY),
                    lowLimitCount("CPU", "are slowed down", NeedQueries.CPU),
                    toFree("Memory", Unit.BYTES, NeedQueries.MEMORY),
                    toFree("CPU", Unit.CORES, NeedQueries.CPU),
                    RulesNotice.of("All panels of this dashboard need the rules."),
                    MANIFESTS),
            List.of(
                    Row.of(
                            "Limits that are too low",
                            lowLimits("memory", Unit.MEBIBYTES, NeedQueries.MEMORY, "may be OOM-killed"),
                            lowLimits(
                                    "CPU",
                                    Unit.MILLICORES,
                                    NeedQueries.CPU,
                                    "are throttled in more than 1 % of periods")),
                    Row.of(
                            "Possible savings",
                            savings("memory", Unit.MEBIBYTES, NeedQueries.MEMORY),
                            savings("CPU", Unit.MILLICORES, NeedQueries.CPU)),
                    Row.of("Why a value is missing", WITHHELD)));

    private WorkloadsDashboard() {}

    private static Stat lowLimitCount(String resource, String harm, NeedQueries needs) {
        return Stat.of(
                        "Low " + resource + " limits",
                        Unit.COUNT,
                        "Containers that " + harm
                                + ", because their limit is lower than the recommended one. The row of"
                                + " limits lists them.",
                        "count(" + needs.lowLimits() + ") or 0 * count(" + needs.limit() + ")")
                .warnFrom(1);
    }

    private static Stat toFree(String resource, Unit unit, NeedQueries needs) {
        return Stat.of(
                        resource + " to free",
                        unit,
                        "What the selected workloads request but do not need. Lower their requests to use it for other pods, or"
                                + " to run fewer nodes. Savings appear after a day.",
                        "sum(" + needs.surplus() + " > 0)")
                .ifEmpty("None yet");
    }

    private static Table lowLimits(String resource, Unit unit, NeedQueries needs, String harm) {
        return Table.highest(
                        Rows.WORKLOAD_CONTAINERS,
                        "> 0",
                        "Low " + resource + " limits of workloads",
                        "These containers " + harm
                                + ". Raise the limit to the recommended value. If the request equals the"
                                + " limit, raise it too.",
                        value("Raise by", Unit.SHARE, needs.lowLimits() + " - 1"),
                        value("Limit", unit, needs.limit()),
                        value("Recommended", unit, needs.limitNeed()))
                .ifEmpty("None, as far as the recording rules have seen.");
    }

    private static Table savings(String resource, Unit unit, NeedQueries needs) {
        return Table.highest(
                        Rows.WORKLOADS,
                        "> 0",
                        "Possible savings of " + resource,
                        "What all pods of a workload request, minus what they need, by the highest recommendation of the time"
                                + " range. The first table has the values for the manifests.",
                        value("To free", unit, needs.surplus()),
                        value("Requested", unit, needs.requested()),
                        value("Pods", Unit.COUNT, NeedQueries.PODS))
                .ifEmpty("No savings yet. They appear after a workload was observed for a day.")
                .size(24, 7);
    }
}
