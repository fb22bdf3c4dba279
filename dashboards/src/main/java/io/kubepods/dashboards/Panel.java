package io.kubepods.dashboards;

import java.util.List;
import java.util.Map;

/** One panel of a dashboard: large numbers, a graph or a table. */
public sealed interface Panel permits Stat, Graph, Table {
    String title();

    /** Returns the help text, which says what the panel shows, and what to do about it. */
    String description();

    Size size();

    /** Returns what the panel says if it has no data. */
    EmptyText empty();

    /** Returns a query for each tile, line or column of values, in base units: cores, bytes, seconds. */
    List<Query> queries();

    /** Returns the queries that Grafana sends. They convert the values to the unit that the panel shows. */
    List<Query> targets();

    /** Grafana's settings for each of the targets. */
    Map<String, Object> targetSettings();

    /** Grafana's settings that depend on the type of the panel. */
    Map<String, Object> settings();

    /** A panel's size. The width is in 24ths of the page, and the height in steps of 38 pixels. */
    record Size(int width, int height) {}
}
