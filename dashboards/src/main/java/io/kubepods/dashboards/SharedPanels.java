package io.kubepods.dashboards;

import static io.kubepods.dashboards.Column.CLUSTER;
import static io.kubepods.dashboards.Column.CONTAINER;
import static io.kubepods.dashboards.Column.NAMESPACE;
import static io.kubepods.dashboards.Column.POD;
import static io.kubepods.dashboards.Column.SEVERITY;
import static io.kubepods.dashboards.Column.label;
import static io.kubepods.dashboards.Column.value;
import static io.kubepods.dashboards.Graph.line;

/** Panels and columns that several dashboards have. */
final class SharedPanels {
    static final Column SUSPECTED = label("Suspected", "suspected", 100);
    static final Column PROBLEM = problem("problem");

    /** The graph names it four times, so more workloads could exceed the 16 KiB that VictoriaMetrics allows. */
    static final Variable KILLED = Variable.hidden(
            "killed", "workload", "topk(50, sum by (workload) (increase(kubepods_ooms_total{@}[$__range])) > 0)");

    static final Table PROBLEMS = Table.ofLabels(
                    "Problems",
                    "The current warnings and critical problems, even those without an alert. Click one to read what it means.",
                    "kubepods_container_problem{@, severity!=\"info\"}",
                    SEVERITY,
                    PROBLEM,
                    SUSPECTED,
                    CLUSTER,
                    NAMESPACE,
                    POD,
                    CONTAINER)
            .ifEmpty(EmptyText.NONE_IN_ESSENTIAL);

    static final Table TERMINATIONS = Table.of(
                    "Other abnormal terminations",
                    "The last termination of each container, by cause. `kubectl kubepods explain POD -n NAMESPACE` shows the evidence.",
                    CLUSTER,
                    NAMESPACE,
                    POD,
                    CONTAINER,
                    label("Cause", "cause", 130),
                    value("Time since", Unit.AGE, """
        bottomk(50, time() - max by (@container, cause) (
          max_over_time(kubepods_container_termination_last_timestamp_seconds{@, cause!="oom"}[$__range])))"""))
            .sorted(Table.Order.LOWEST_FIRST)
            .ifEmpty(EmptyText.NONE_IN_ESSENTIAL);

    private SharedPanels() {}

    /** A label whose values have a section in PROBLEMS.md. */
    static Column problem(String label) {
        return label("Problem", label, 230)
                .link(new Link(
                        "The manual",
                        "https://github.com/kubepods/kubepods-exporter/blob/main/core/PROBLEMS.md#${__value.raw}"));
    }

    /**
     * Needs {@link #KILLED}. Bars of increase() would lose the kills between two bars. The part after "or" is for a series that is new, or was
     * reset. The empty alternative of the pattern is for kills without a workload.
     */
    static Graph oomBars(String labels, String legend) {
        String query = """
        sum by (%s) (
          last_over_time(kubepods_ooms_total{@, workload=~"$killed|"}[$__interval])
            - last_over_time(kubepods_ooms_total{workload=~"$killed|"}[1h] offset $__interval) >= 0
          or last_over_time(kubepods_ooms_total{@, workload=~"$killed|"}[$__interval])
            - min_over_time(kubepods_ooms_total{workload=~"$killed|"}[$__interval])) > 0""";
        return Graph.of(
                        "OOM kills",
                        Unit.COUNT,
                        "Processes that were killed together count once. A first kill can appear about 70 s late. The hidden variable killed chooses the 50 workloads with the most kills, so that the graph need not read all counters that are 0.",
                        line(legend, query.formatted(labels)))
                .as(Graph.Shape.BARS)
                .ifEmpty(EmptyText.NO_OOM);
    }
}
