package io.kubepods.dashboards;

import static io.kubepods.dashboards.Column.CLUSTER;
import static io.kubepods.dashboards.Column.CONTAINER;
import static io.kubepods.dashboards.Column.NAMESPACE;
import static io.kubepods.dashboards.Column.NODE;
import static io.kubepods.dashboards.Column.POD;
import static io.kubepods.dashboards.Column.SEVERITY;
import static io.kubepods.dashboards.Column.WORKLOAD;
import static io.kubepods.dashboards.Column.label;
import static io.kubepods.dashboards.Column.value;

/** The tables of firing alerts. ALERTS lacks an alert's value, so the value to set comes from the agents' gauges. */
final class AlertPanels {
    private static final String FIRING = "alertstate=\"firing\", alertname=~\"Kubepods.*\"";
    private static final String IN_NAMESPACE =
            "ALERTS{cluster=~\"$cluster\", namespace=~\"$namespace\", " + FIRING + "}";
    private static final String SAME_FIX = "(cluster, namespace, workload, container, setting, limit, request)";

    private static final Column ALERT = label("Alert", "alertname", 245);
    private static final Column SETTING = label("Set", "setting", 135).growingFrom(135);

    /** Grafana shares the width equally, and then widens columns to their minimum. Different minimums would push the last column out. */
    static final Table OF_CLUSTER = table(
            IN_NAMESPACE,
            SEVERITY,
            ALERT,
            CLUSTER,
            NAMESPACE.growingFrom(100),
            WORKLOAD.growingFrom(100),
            POD.growingFrom(100),
            NODE.growingFrom(100),
            CONTAINER.growingFrom(100),
            SETTING.growingFrom(100));

    /**
     * The workloads of the selected pods. A pod that lived only briefly has no kubepods_pod_info. As part of the table's query, this would be too
     * long for VictoriaMetrics.
     */
    static final Variable OWNERS = Variable.hidden(
            "owners",
            "workload",
            "group by (workload) (last_over_time(kubepods_pod_info{@}[1h]) or last_over_time(kubepods_alert{@}[1h]))");

    /** Alerts by workload have no label pod. */
    static final Table OF_PODS = table(
            """
        ALERTS{@, %1$s}
        or ALERTS{cluster=~"$cluster", namespace=~"$namespace", workload=~"$owners", workload!="", %1$s}""".formatted(FIRING),
            SEVERITY,
            ALERT,
            WORKLOAD.growingFrom(130),
            CONTAINER,
            label("Limit", "limit", 80),
            SETTING,
            label("And", "also", 135).growingFrom(135));

    static final Table OF_AGENTS = Table.ofLabels(
                    "Open alerts about agents",
                    "Faults that make an agent's data wrong or incomplete. The alert's runbook says what to do.",
                    "ALERTS{@, alertstate=\"firing\", alertname=~\"Kubepods(Agent|Labels).*\"}",
                    ALERT,
                    CLUSTER,
                    NODE,
                    label("Problem", "problem", 200))
            .ifEmpty(EmptyText.NO_ALERT);

    private AlertPanels() {}

    private static Table table(String alerts, Column... labels) {
        String withValue = "max by (" + Column.sources(labels) + ") (\n" + IN_NAMESPACE + "\n* on " + SAME_FIX
                + " group_left ()\n(%s))";
        String memory = "max by %s (last_over_time(kubepods_alert_recommended_bytes[30m]))".formatted(SAME_FIX);
        // The limit of a noisy neighbour has no label pod. Its lowest value counts.
        String cpu = """
        max by %1$s (last_over_time(kubepods_alert_recommended_cores{pod!=""}[30m]))
        or min by %1$s (last_over_time(kubepods_alert_recommended_cores[30m]))""".formatted(SAME_FIX);
        return Table.ofLabels(
                        "Open alerts. For the whole fix, run kubectl kubepods explain",
                        "The alerts that fire now, with the field and the value to set. `kubectl kubepods explain POD -n NAMESPACE` adds the cause, and what else must change, such as a request, a runtime's option or an autoscaler's target.",
                        alerts,
                        labels)
                .plus(
                        value("To memory", Unit.MEBIBYTES, withValue.formatted(memory)),
                        value("To CPU", Unit.MILLICORES, withValue.formatted(cpu))
                                .width(80))
                .ifEmpty(EmptyText.NO_ALERT);
    }
}
