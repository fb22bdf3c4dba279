package io.kubepods.dashboards;

import static io.kubepods.dashboards.Column.label;

import io.kubepods.dashboards.Dashboard.Row;
import java.util.List;

/** Which workloads should request less, and which need higher limits. Uses the recording rules of deploy/rules. */
final class WorkloadsDashboard {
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
            "Which requests and limits to change. Choose a time range of 1 to 30 days that includes the busiest"
                    + " hours. Savings appear after a day. Needs the recording rules of kubepods-exporter.",
            "now-7d",
            List.of(
                    Variable.CLUSTER,
                    Variable.namespacesOf("workload_container:kubepods_recommendation_observed:group")),
            List.of(),
            List.of(
                    lowLimitCount("memory", "may be killed", NeedQueries.MEMORY).size(5, 3),
                    lowLimitCount("CPU", "are slowed down", NeedQueries.CPU),
                    toFree("Memory", Unit.BYTES, NeedQueries.MEMORY),
                    toFree("CPU", Unit.CORES, NeedQueries.CPU),
                    RulesNotice.of("All panels of this dashboard need the rules.")
                            .size(7, 3),
                    AdviceTables.lowLimits("memory", Unit.MEBIBYTES, NeedQueries.MEMORY)
                            .size(24, 8),
                    AdviceTables.lowLimits("CPU", Unit.MILLICORES, NeedQueries.CPU)
                            .size(24, 8)),
            List.of(
                    Row.of(
                            "Requests that are too low",
                            AdviceTables.lowRequests("memory", Unit.MEBIBYTES, NeedQueries.MEMORY),
                            AdviceTables.lowRequests("CPU", Unit.MILLICORES, NeedQueries.CPU)),
                    Row.of(
                            "Possible savings",
                            AdviceTables.savings("memory", Unit.MEBIBYTES, NeedQueries.MEMORY),
                            AdviceTables.savings("CPU", Unit.MILLICORES, NeedQueries.CPU)),
                    Row.of("Why a value is missing", WITHHELD)));

    private WorkloadsDashboard() {}

    private static Stat lowLimitCount(String resource, String harm, NeedQueries needs) {
        return Stat.of(
                        "Low " + resource + " limits",
                        Unit.COUNT,
                        "Containers that " + harm
                                + ", because their limit is lower than the recommended one. A table below lists them.",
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
}
