package io.kubepods.dashboards;

import static io.kubepods.dashboards.Column.label;
import static io.kubepods.dashboards.Column.value;

import java.util.stream.Stream;

/** Panels about OOMs and other terminations, which several dashboards share. */
final class EndPanels {
    static final String CAUSES =
            "container_limit: raise the container's limit or fix its leak. inner_limit: raise the limit"
                    + " that Docker or systemd has set inside the container. pod_limit: raise the pod's limit, or the containers' limits"
                    + " if the pod has none of its own. qos_limit, node_allocatable and node: the node has too little memory. Raise"
                    + " requests, so that fewer pods are scheduled there.";

    static final String NO_OOM = "No OOM in this time range.";

    private EndPanels() {}

    /** @param ooms counts by container and cause */
    static Graph oomBars(String ooms) {
        return Graph.of(
                        "OOMs by cause",
                        Unit.COUNT,
                        "OOM incidents over time, by the limit that was hit. " + CAUSES,
                        Graph.line("{{cause}}", "sum by (cause) (" + ooms + ")"))
                .as(Graph.Shape.BARS)
                .ifEmpty(NO_OOM);
    }

    /** @param names the columns of these labels */
    static Table terminations(String labels, Column... names) {
        Column ago = value(
                "Time since",
                Unit.AGE,
                "bottomk(50, time() - max by (" + labels + ", cause, throttled) ("
                        + "max_over_time(kubepods_container_termination_last_timestamp_seconds{@}[$__range])))");
        Stream<Column> why = Stream.of(
                label("Cause", "cause", 110),
                label("Was throttled", "throttled", 120).yesOrNo());
        return Table.of(
                        "Abnormal terminations, newest first",
                        "The last termination of each container, by cause. If it was throttled, the CPU limit may have made a probe fail."
                                + " `kubectl kubepods explain POD -n NAMESPACE` shows the evidence.",
                        Stream.of(Stream.of(names), Stream.of(ago), why)
                                .flatMap(columns -> columns)
                                .toArray(Column[]::new))
                .sorted(Table.Order.LOWEST_FIRST)
                .ifEmpty("No container terminated abnormally in this time range.");
    }
}
