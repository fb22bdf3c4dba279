package io.kubepods.dashboards.rules;

import static io.kubepods.dashboards.rules.Queries.gauge;
import static io.kubepods.dashboards.rules.Queries.join;
import static io.kubepods.dashboards.rules.Queries.series;
import static io.kubepods.dashboards.rules.Queries.toSetOrZero;

import io.kubepods.measure.needs.Resource;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The query of an alert by workload whose value is the one to set: the highest of all replicas, in millicores or MiB.
 *
 * <p>A template gets only one number, not every store lets it run a query, and a label that changes makes a new alert. So a second number, such as the
 * delay, is the fraction of the value: 800.0062 means 800m and 0.62 s.
 */
final class ValueQuery {
    private static final String OF_KIND = "alert, problem, cause";

    private final Resource resource;
    private final String matchers;
    private final String range;
    private final String[] dropped;
    private String values;
    private String best = "max";
    private String fraction = "";
    private String withoutOldLimits = "";

    /** @param dropped the labels in which replicas may differ, besides the usual ones */
    ValueQuery(Resource resource, String matchers, String range, String... dropped) {
        this.resource = resource;
        this.matchers = matchers;
        this.range = range;
        this.dropped = dropped;
        values = toSetOrZero(resource, matchers, range);
    }

    /** Takes the lowest value instead, for a limit that must fall. */
    ValueQuery lowest() {
        best = "min";
        return this;
    }

    /** Leaves out the pods that have a series in this query. */
    ValueQuery unlessPodHas(String query) {
        values = "(\n" + values.indent(2) + ") unless ignoring (alert, recommended, leak) (\n" + query.indent(2) + ")";
        return this;
    }

    /** Adds the value of kubepods_alert, divided by a power of ten. */
    ValueQuery withFraction(String operator, String divisor) {
        fraction = " + " + join(operator, series(matchers, range), dropped) + " / " + divisor;
        return this;
    }

    /** Adds 0.1 if a replica has a leak. */
    ValueQuery withLeak() {
        String leaks =
                "0.1 + 0 * " + series(matchers + ", leak=\"true\"", range) + "\nor 0 * " + series(matchers, range);
        fraction = " + " + join("max", leaks, dropped);
        return this;
    }

    /**
     * Leaves out a limit if an alert about another limit of the container has a better value. Otherwise a message about the new limit would also ask for
     * the value that has just failed.
     *
     * @param others selects the alerts that count
     */
    ValueQuery withoutOldLimits(String others) {
        String all = gauge(resource, others, range);
        withoutOldLimits = " unless ignoring (%s) (\n%s)"
                .formatted(
                        Stream.concat(Stream.of(OF_KIND.split(", ", -1)), Stream.of(dropped))
                                .distinct()
                                .collect(Collectors.joining(", ")),
                        (join(best, all, OF_KIND) + " != ignoring (limit) group_left () "
                                        + join(best, all, OF_KIND, "limit"))
                                .indent(2));
        return this;
    }

    String text() {
        return joined() + fraction + withoutOldLimits;
    }

    /** Joins the replicas. A replica without a value has 0, which must not count as the lowest. */
    private String joined() {
        if (best.equals("max")) {
            return join(best, values, dropped);
        }
        String lowest = join(best, Queries.toSet(resource, matchers, range), dropped) + "\nor "
                + join(best, "0 * " + series(matchers, range), dropped);
        return "(\n" + lowest.indent(2) + ")";
    }
}
