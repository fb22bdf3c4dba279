package io.kubepods.dashboards;

/**
 * A query in PromQL, as {@link Dashboard} expands it.
 *
 * @param name the legend of a line, or the title of a column
 * @param unit Grafana's name of a column's unit; "" for the panel's unit
 */
public record Query(String name, String unit, String expression) {
    static Query line(String legend, String expression) {
        return new Query(legend, "", expression);
    }

    static Query column(String title, String unit, String expression) {
        return new Query(title, unit, expression);
    }
}
