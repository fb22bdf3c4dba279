package io.kubepods.dashboards;

import static io.kubepods.dashboards.Query.column;

import java.util.List;

/** Which workloads should request less, and which need higher limits. Uses the recording rules of deploy/rules. */
final class WorkloadsDashboard {
    static final Dashboard DASHBOARD = new Dashboard(
            "kubepods-workloads",
            "kubepods / Recommended resources",
            "Which workloads request more than they need, and whose limits are too low. Choose a time range of 1 to 30"
                    + " days that includes the busiest hours. Lower values appear after a day. Needs the recording rules of kubepods-exporter.",
            "now-7d",
            List.of(Variable.CLUSTER, Variable.NAMESPACES),
            List.of(),
            List.of(
                    RulesNotice.of("All panels of this dashboard need the rules."),
                    Panel.stat(
                                    "CPU to free",
                                    "suffix:cores",
                                    "CPU that the selected workloads request but do not need. Lower their requests to"
                                            + " the recommended values to use it for other pods, or to run fewer nodes.",
                                    "sum(clamp_min(" + Needs.CPU.surplus() + ", 0))")
                            .width(6),
                    Panel.stat(
                                    "Memory to free",
                                    "bytes",
                                    "Memory that the selected workloads request but do not need. Lower their requests"
                                            + " to the recommended values to use it for other pods, or to run fewer"
                                            + " nodes.",
                                    "sum(clamp_min(" + Needs.MEMORY.surplus() + ", 0))")
                            .width(6),
                    Panel.stat(
                                    "Low memory limits",
                                    "short",
                                    "Containers that may be killed, because their memory limit is lower than the"
                                            + " recommended one. The table of memory limits lists them.",
                                    below(Needs.MEMORY))
                            .width(6)
                            .levels(1, 10),
                    Panel.stat(
                                    "Low CPU limits",
                                    "short",
                                    "Containers that are slowed down, because their CPU limit is lower than the"
                                            + " recommended one. The table of CPU limits lists them.",
                                    below(Needs.CPU))
                            .width(6)
                            .levels(1, 10),
                    savings("CPU", "suffix:cores", Needs.CPU),
                    savings("memory", "bytes", Needs.MEMORY),
                    limits(
                                    "memory",
                                    "bytes",
                                    Needs.MEMORY,
                                    "The container may be OOM-killed: raise its limits.memory to the"
                                            + " recommended value.")
                            .levels(1, 1.2),
                    limits(
                                    "CPU",
                                    "suffix:cores",
                                    Needs.CPU,
                                    "The container is throttled in more than 1 % of periods: raise its"
                                            + " limits.cpu to the recommended value.")
                            .levels(1, 2),
                    Panel.of(
                            Panel.Kind.TABLE,
                            "Requests to write into the manifests",
                            "",
                            "The highest need of all replicas in the time range. Apply a whole row, so that the QoS class stays; only a BestEffort"
                                    + " pod becomes Burstable. Do not lower a value whose cell is empty: less than a day was observed, it was raised in the last day, or it is withheld."
                                    + " A container that ends before it is scraped gets limits, because its current ones are unknown."
                                    + " Lower a memory limit by at most half in a day. `kubectl kubepods advise` does that, and also respects autoscalers.",
                            setting("Observed", "s", Needs.observedSeconds()),
                            setting("requests.cpu", "suffix:cores", Needs.CPU.requestToWrite()),
                            setting("requests.memory", "bytes", Needs.MEMORY.requestToWrite()),
                            setting("limits.cpu", "suffix:cores", Needs.CPU.limitToWrite()),
                            setting("limits.memory", "bytes", Needs.MEMORY.limitToWrite())),
                    Panel.of(
                            Panel.Kind.TABLE,
                            "Withheld values",
                            "",
                            "Values whose need was unknown in a replica at some time of the range, and why. Keep them as they are, unless a"
                                    + " table of low limits lists them.",
                            column(
                                    "Withheld",
                                    "bool_yes_no",
                                    "max by (@workload, container, setting, reason) (" + Needs.allWithheld() + ")"))));

    private WorkloadsDashboard() {}

    private static Query setting(String title, String unit, String expression) {
        return column(title, unit, Rows.WORKLOAD_CONTAINERS.each(expression));
    }

    private static Panel savings(String resource, String unit, Needs needs) {
        return Panel.most(
                30,
                Rows.WORKLOADS,
                "Possible savings of " + resource,
                "What each workload requests minus what its pods need, by the highest recommendation of the time"
                        + " range. A negative value means that it should request more. A table below has the values for"
                        + " the manifests.",
                column("To free", unit, needs.surplus()),
                column("Requested", unit, needs.requested()),
                column("Pods", "short", Needs.PODS));
    }

    private static String below(Needs needs) {
        return "count(" + needs.lowLimits() + ") or 0 * count(" + needs.limit() + ")";
    }

    private static Panel limits(String name, String unit, Needs needs, String advice) {
        return Panel.most(
                30,
                Rows.WORKLOAD_CONTAINERS,
                "Low " + name + " limits of workloads",
                "The recommended limit as a share of the current one. Raise a request that equals the limit with it. "
                        + advice,
                column("Need", "percentunit", needs.lowLimits()),
                column("Limit", unit, needs.limit()),
                column("Recommended", unit, needs.limitNeed()));
    }
}
