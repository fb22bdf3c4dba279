package io.kubepods.dashboards;

/**
 * A query in PromQL, as {@link Dashboard} expands it.
 *
 * @param name the legend of a line, or the title of a column
 */
public record Query(String name, String expression) {}
