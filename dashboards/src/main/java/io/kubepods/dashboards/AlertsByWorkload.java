package io.kubepods.dashboards;

import static io.kubepods.dashboards.GrafanaJson.object;
import static io.kubepods.dashboards.rules.Queries.LONG;
import static io.kubepods.dashboards.rules.Queries.SHORT;

import io.kubepods.dashboards.rules.Queries;
import io.kubepods.diagnosis.Alert;
import io.kubepods.measure.needs.Resource;
import java.util.Map;
import java.util.stream.Stream;

/** The table of the open alerts. It joins the agents' series as workloads.rules.yaml does, so it needs no rules. */
final class AlertsByWorkload {
    private static final String ROW = "@workload, container, alert, limit";
    private static final String WANTED = "@, muted_by=\"\", ";
    private static final String CRITICAL = "alert=~\"oom_loop|node_oom\"";
    private static final String WARNING_OF_NODE = "node_near_eviction|oom_in_unknown_pod|agent_impaired";
    private static final String WARNING = "alert!~\"oom_loop|node_oom|node_oom_victim|" + WARNING_OF_NODE + "\"";

    private static final String WITHOUT_ALERTS =
            "(kubepods_agent_build_info{@} unless on (@node) kubepods_agent_dropped_total{@, list=\"alert_series\"}) or ("
                    + Problems.UNDIAGNOSED_NODES + ")";

    /** An empty table must mean that all is well. */
    private static final String UNKNOWN = String.join(
            " or ",
            unknown("Agent down", Problems.AGENTS_DOWN),
            unknown("Agent without alerts", WITHOUT_ALERTS),
            unknown("No data", "absent(kubepods_agent_build_info{@})"));

    /** A row instead of an empty table, for which Grafana 12.4 shows a blank grid if it has two queries (grafana#118900). */
    private static final String NONE = Table.withLabel("vector(-10)", "alert", "No alert is open.");

    /** A loop replaces the warning about its single kills. */
    private static final String RANK = "topk(50, 30 * %s or (20 * %s unless on (%s) %s) or 20 * %s) or %s or on () %s"
            .formatted(
                    rows(CRITICAL, SHORT),
                    rows(WARNING, LONG),
                    ROW,
                    Table.withLabel(open("alert=\"oom_loop\"", SHORT), "alert", "oom"),
                    rowsOfNodes("alert=~\"" + WARNING_OF_NODE + "\"", SHORT),
                    UNKNOWN,
                    NONE);

    static final Table TABLE = Table.of(
            "Open alerts",
            "One row for each workload, container and alert, at most 50. Like its alert, a warning about a workload stays for 30 minutes after a fix."
                    + " For NodeCpuContention and NodeMemoryStall, the workload is the one that makes others wait.",
            Problems.severity(RANK),
            Column.CLUSTER,
            Column.NAMESPACE,
            Column.WORKLOAD,
            Column.CONTAINER,
            Column.label("Alert", "alert", 165).mapped(names()),
            Column.value("Delay", Unit.SECONDS, "max by (" + ROW + ") (" + open("alert=\"throttled\"", LONG) + ")")
                    .mapped(object("type", "value", "options", object("0", object("text", "at limit"))))
                    .with("custom.width", 70),
            Column.label("Limit", "limit", 70),
            Column.sentence("Recommended", "advice")
                    .mapped(
                            Column.replace("^\\+Inf .*$", "Add replicas. The node has no more CPU."),
                            Column.replace("^([1-9]\\d*) (\\S+) true .*$", "$1Mi for $2. Look for a leak."),
                            Column.replace("^([1-9]\\d*) (\\S+memory) .*$", "$1Mi for $2"),
                            Column.replace("^([1-9]\\d*) (\\S+cpu) .*$", "$1m for $2"),
                            Column.replace("^0 (\\S+) \\S* (.+)$", "$2 for $1"),
                            Column.replace("^0 .*$", "Run kubectl kubepods explain."),
                            Column.replace("^(.+)$", "Look at node $1.")));

    private AlertsByWorkload() {}

    private static String open(String matchers, String range) {
        return "last_over_time(kubepods_alert{%s}[%s])".formatted(WANTED + matchers, range);
    }

    /**
     * The label advice has the highest value to set of all replicas and limits, and then the labels of that replica: "512 limits.memory true 512Mi".
     * For a culprit's CPU limit, it has the lowest. The last label is for options such as -Xmx, and for older agents. For an alert without a workload, advice has the node.
     */
    private static String rows(String alerts, String range) {
        String ofWorkloads = alerts + ", workload!=\"\"";
        String highest =
                "topk by (@workload, container, alert, cause) (1, bottomk by (@workload, container) (1, %s) or %s or %s or 0 * %s)"
                        .formatted(
                                Queries.toSet(Resource.CPU, WANTED + ofWorkloads + ", culprit!=\"\"", range),
                                Queries.toSet(Resource.CPU, WANTED + ofWorkloads + ", culprit=\"\"", range),
                                Queries.toSet(Resource.MEMORY, WANTED + ofWorkloads, range),
                                open(ofWorkloads, range));
        String workloads =
                "label_join(count_values by (%s, setting, leak, recommended) (\"amount\", %s), \"advice\", \" \", \"amount\", \"setting\", \"leak\", \"recommended\")"
                        .formatted(ROW, highest);
        return "(group without (amount, setting, leak, recommended) (" + workloads + ") or "
                + rowsOfNodes(alerts, range) + ")";
    }

    private static String rowsOfNodes(String alerts, String range) {
        return "group without (instance) (label_join(group by (@node, alert) (%s), \"advice\", \"\", \"instance\"))"
                .formatted(open(alerts + ", workload=\"\"", range));
    }

    private static String unknown(String text, String condition) {
        return Table.withLabel("40 * group by (cluster) (" + condition + ")", "alert", text);
    }

    private static Object names() {
        Map<String, Object> texts = object();
        Stream.of(Alert.values())
                .forEach(each ->
                        texts.put(each.label(), object("text", each.ruleName().replace("Kubepods", ""))));
        return object("type", "value", "options", texts);
    }
}
