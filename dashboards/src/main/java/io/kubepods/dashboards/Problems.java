package io.kubepods.dashboards;

import static io.kubepods.dashboards.GrafanaJson.object;
import static io.kubepods.dashboards.Table.withLabel;

import io.kubepods.diagnosis.Catalogue;
import io.kubepods.diagnosis.Check;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Tables of the agents' diagnosis. Where there is no diagnosis they have a row that says so, because an empty table means "no problem". */
final class Problems {
    static final String MANUAL = "https://github.com/kubepods/kubepods-exporter/blob/main/core/PROBLEMS.md";

    static final String ALL = "kubepods_container_problem{@}";
    private static final String DIAGNOSING_NODES = "kubepods_node_problems{@}";
    private static final String EXPLAIN = "Run kubectl kubepods explain for the pod.";

    private static final Words NOT_DIAGNOSED = new Words(
            "not_diagnosed",
            "Not diagnosed",
            "The agent of this node does not export problems.",
            "Upgrade the old agents. Until then, open the rows below.");
    private static final Words AGENT_DOWN = new Words(
            "agent_down",
            "Agent down",
            "Prometheus cannot scrape an agent.",
            "Some nodes are missing here: see the dashboard of the agents.");
    private static final Words NO_DATA = new Words(
            "no_data",
            "No data",
            "It does not run at the end of the time range, or its agent does not answer.",
            "Check the selection, and that Prometheus scrapes the agents.");

    private static final List<Words> WORDS = Stream.concat(
                    Words.ofPods().stream(), Stream.of(NOT_DIAGNOSED, AGENT_DOWN, NO_DATA))
            .toList();

    /** The tens are the severity. Among equals, an OOM kill comes first, and then other ends. */
    static final String RANK =
            "max by (@container, problem, suspected) ((30 * %s or 20 * %s or 10 * %s) + (2 * %s or %s or 0 * %s))"
                    .formatted(
                            where("severity=\"critical\""),
                            where("severity=\"warning\""),
                            ALL,
                            where("problem=~\".*oom_killed\""),
                            where("problem=~\"" + ends() + "\""),
                            ALL);

    /** Agents that fail now. They have the usual job, or answered in the time range. A node that was removed is no target any more. */
    static final String AGENTS_DOWN = "up{@} == 0 and on (@node, job)"
            + " (last_over_time(kubepods_node_info{@}[$__range]) or up{job=~\"(.*/)?kubepods-exporter\"})";

    static final String UNDIAGNOSED_NODES = "kubepods_node_info{@} unless on (@node) " + DIAGNOSING_NODES;

    static final String UNKNOWN_NODES = unknown(NOT_DIAGNOSED, UNDIAGNOSED_NODES) + " or "
            + unknown(AGENT_DOWN, AGENTS_DOWN) + " or " + unknown(NO_DATA, "absent(kubepods_node_info{@})");

    static final String NONE = "No problem found in what the agents check.";

    /** A newer agent may have ids that this dashboard does not know. */
    static final Column PROBLEM = Column.label("Problem", "kind", 220)
            .mapped(
                    Words.mapping(WORDS, "/", Words::title),
                    Words.mapping(Words.ofPods(), "/true", words -> words.title() + " (suspected)"),
                    Column.replace("^(.*)/.*$", "$1"));

    static final Column FIRST_STEP = Column.sentence("What to do", "problem")
            .mapped(Words.mapping(WORDS, "", Words::firstStep), Column.replace("^.*$", EXPLAIN));

    static final Stat COUNT = Stat.of(
                    "Pods affected",
                    Unit.COUNT,
                    "Pods that have a problem now, or terminated abnormally in the last hour. Unknown if no agent exports problems.",
                    "count(group by (@pod) (" + ALL + ")) or 0 * count(" + DIAGNOSING_NODES + ")")
            .warnFrom(1);

    static final Table WORST_OF_EACH_POD = Table.of(
                    "What is wrong: the worst problem of each pod",
                    "Click a pod for all its problems, or run `kubectl kubepods explain POD -n NAMESPACE`. At most three pods of a"
                            + " namespace are shown for the same problem. A termination is listed for an hour."
                            + " Pods that have no node are not covered. [The manual](" + MANUAL
                            + ") explains each problem.",
                    severity(withKind("topk(50, topk by (cluster, namespace, problem) (3, "
                            + "max without (container) (topk by (@pod) (1, " + RANK + ")))) or " + UNKNOWN_NODES)),
                    Column.CLUSTER,
                    Column.NAMESPACE,
                    Column.POD,
                    PROBLEM,
                    FIRST_STEP.wrapped())
            .ifEmpty(NONE);

    static final Table EVERY_PROBLEM = Table.of(
                    "Problems by container",
                    "The 200 worst problems, with their ids as in alerts and in [the manual](" + MANUAL
                            + "). Many on one node point to that node. A row without a container is about the whole pod.",
                    severity("topk(200, " + RANK + ")"),
                    Column.CLUSTER,
                    Column.NAMESPACE,
                    Column.POD,
                    Column.CONTAINER,
                    Column.label("Problem", "problem", 210).link("The manual", MANUAL + "#${__value.raw}"),
                    Column.label("Suspected", "suspected", 100).yesOrNo(),
                    Column.NODE.with("custom.width", 320))
            .ifEmpty("No problem is reported.");

    private static final String OF_THE_POD = "max by (container, problem, suspected) (" + RANK + " or "
            + "group by (@container, problem, suspected) (last_over_time(" + ALL + "[$__range])) or "
            + unknown(NOT_DIAGNOSED, "kubepods_pod_memory_working_set_bytes{@} unless on (@node) " + DIAGNOSING_NODES)
            + " or " + unknown(NO_DATA, "absent(kubepods_pod_memory_working_set_bytes{@}) unless on () " + ALL) + ")";

    static final Table OF_A_POD = Table.of(
                    "What is wrong (pod: $pod)",
                    "The problems at the end of the time range, and those that are over. `kubectl kubepods explain POD -n NAMESPACE`"
                            + " has the evidence and the numbers. A row without a container is about the whole pod.",
                    severity(copy(OomLimits.addTo(copy(withKind(OF_THE_POD), "meaning")), "manual")),
                    Column.CONTAINER,
                    PROBLEM,
                    Column.sentence("What it means", "meaning")
                            .mapped(Stream.concat(
                                            Stream.of(Words.mapping(WORDS, "", Words::meaning)),
                                            OomLimits.SENTENCES.stream())
                                    .toArray())
                            .wrapped(),
                    Column.sentence("What to do", "problem")
                            .mapped(Words.mapping(WORDS, "", Words::fix), Column.replace("^.*$", EXPLAIN))
                            .wrapped(),
                    Column.label("More", "manual", 80)
                            .mapped(Column.replace("^.*$", "Manual"))
                            .link("The manual", MANUAL + "#${__value.raw}"))
            .ifEmpty(NONE);

    private Problems() {}

    static String where(String matcher) {
        return ALL.replace("@", "@, " + matcher);
    }

    static String ends() {
        return Catalogue.CHECKS.stream()
                .map(Check::kind)
                .filter(kind -> kind.scope() == Check.Scope.END)
                .map(Check.Kind::id)
                .collect(Collectors.joining("|"));
    }

    /** A row above all problems, if the condition has a result. */
    private static String unknown(Words words, String condition) {
        return withLabel("40 * group by (cluster) (" + condition + ")", "problem", words.id());
    }

    /** Turns the id and the label suspected into one label: "throttled/", "probe_failed/true". */
    static String withKind(String problems) {
        return "max without (suspected) (label_join(" + problems + ", \"kind\", \"/\", \"problem\", \"suspected\"))";
    }

    /** Each column with words needs a label of its own. */
    static String copy(String problems, String label) {
        return "label_join(" + problems + ", \"" + label + "\", \"\", \"problem\")";
    }

    static Column severity(String rank) {
        return Column.value("Severity", Unit.NUMBER, rank)
                .mapped(
                        level(40, "unknown", "purple"),
                        level(30, "critical", "red"),
                        level(20, "warning", "orange"),
                        level(10, "info", "blue"),
                        level(0, "over", "text"),
                        level(-10, "none", "text"))
                .with("custom.width", 80)
                .with("custom.align", "left")
                .with("custom.cellOptions", object("type", "color-text"));
    }

    private static Object level(int from, String text, String color) {
        Object result = object("text", text, "color", color);
        return object("type", "range", "options", object("from", from, "to", from + 9, "result", result));
    }
}
