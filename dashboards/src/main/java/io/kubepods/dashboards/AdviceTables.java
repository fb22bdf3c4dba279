package io.kubepods.dashboards;

import static io.kubepods.dashboards.Column.replace;
import static io.kubepods.dashboards.Column.value;
import static io.kubepods.dashboards.Table.withLabel;

import java.util.stream.Stream;

/**
 * Tables of what to change. They recommend only higher limits, as the alerts do. Other values depend on the spec and the
 * autoscalers, which only {@code advise} can read.
 */
final class AdviceTables {
    private static final String COMMAND = "kubectl kubepods advise $1/$2 -n $3";

    private static final Column NEXT_STEP = Column.sentence("Next step", "step")
            .mapped(Stream.concat(steps("true", "Look for a leak first. "), steps("", ""))
                    .toArray())
            .wrapped();

    private static final String LEAKS = "max_over_time(kubepods_container_problem{@, problem=\"memory_grows\"}[1d])";

    private AdviceTables() {}

    static Table lowLimits(String resource, Unit unit, NeedQueries needs) {
        String ofPods = workloads(needs.podsWithOwnLimit(), "doubt", "pod");
        String guaranteed = workloads("kubepods_pod_info{@, qos_class=\"Guaranteed\"}", "doubt", "guaranteed");
        String rows = join(needs.lowLimits(), "doubt", ofPods + " or on (@workload) " + guaranteed, needs);
        if (needs == NeedQueries.MEMORY) {
            rows = join(rows, "leak", workloads(LEAKS, "leak", "true"), needs);
        }
        return Table.of(
                        "Raise these " + resource + " limits",
                        "New is the highest need of all replicas in the time range. It is left out if the pod has a limit of its own."
                                + " The command prints a complete patch with -o patch. Only the command checks LimitRanges and autoscalers.",
                        Column.CLUSTER,
                        Column.NAMESPACE,
                        Column.WORKLOAD,
                        Column.CONTAINER,
                        value("Now", unit, withStep(rows, "@workload, container")),
                        value(
                                "New",
                                unit,
                                Rows.WORKLOAD_CONTAINERS.each(
                                        needs.higherLimits() + " unless on (@workload) " + ofPods)),
                        NEXT_STEP)
                .sorted(Table.Order.BY_NAME)
                .ifEmpty("None, as far as the recording rules have seen. Values appear after ten minutes.");
    }

    static Table lowRequests(String resource, Unit unit, NeedQueries needs) {
        String missing = "(" + needs.needed() + needs.unlessItCanWait() + ") - (" + needs.requested() + " or 0 * "
                + NeedQueries.PODS + ")";
        return requests("Low " + resource + " requests", "Missing", missing, unit, needs)
                .ifEmpty("None, as far as the recording rules have seen.");
    }

    static Table savings(String resource, Unit unit, NeedQueries needs) {
        return requests("Possible savings of " + resource, "To free", needs.surplus(), unit, needs)
                .ifEmpty("No savings yet. They appear after a workload was observed for a day.");
    }

    private static Table requests(String title, String column, String difference, Unit unit, NeedQueries needs) {
        return Table.of(
                title,
                "The difference between what all pods of a workload request, and their highest need in the time range."
                        + " The command has the values for the manifest.",
                Column.CLUSTER,
                Column.NAMESPACE,
                Column.WORKLOAD,
                value(column, unit, withStep("topk(30, " + difference + " > 0)", "@workload")),
                value("Requested", unit, Rows.WORKLOADS.each(needs.requested() + " and " + difference + " > 0")),
                NEXT_STEP);
    }

    /** The workloads of these pods, with one more label. */
    private static String workloads(String pods, String label, String value) {
        return withLabel("group by (@workload) (kubepods_pod_info{@} and on (@pod) (" + pods + "))", label, value);
    }

    /** Copies a label to the rows of those workloads that have it. */
    private static String join(String rows, String label, String workloads, NeedQueries needs) {
        return "(%s) * on (@workload) group_left (%s) (%s or on (@workload) group by (@workload) (%s))"
                .formatted(rows, label, workloads, needs.limit());
    }

    private static String withStep(String rows, String labels) {
        return "max by (%s, step) (label_join(%s, \"step\", \" \", \"workload_kind\", \"workload\", \"namespace\", \"doubt\", \"leak\"))"
                .formatted(labels, rows);
    }

    private static Stream<Object> steps(String leak, String first) {
        return Stream.of(
                step("pod " + leak, first + "Check the pod's limit. "),
                step("guaranteed " + leak, first + "Raise the request too. "),
                step(" " + leak, first));
    }

    /** Anyone can give a pod an owner with any name. Only plain names become a command. */
    private static Object step(String labels, String warning) {
        return replace("^(\\w+) ([\\w.-]+) ([\\w-]+) " + labels + "$", warning + COMMAND);
    }
}
