package io.kubepods.dashboards;

import java.util.List;
import java.util.Map;

/** One panel. */
public sealed interface Panel permits Stat, Graph, Table {
    String title();

    /** What it shows, and what to do about it. */
    String description();

    Size size();

    EmptyText empty();

    /** Its lines or columns, in base units. */
    List<Query> queries();

    /** The queries that Grafana sends. */
    List<Query> targets();

    /** Grafana's settings for each of the targets. */
    Map<String, Object> targetSettings();

    /** Grafana's settings that depend on the type of the panel. */
    Map<String, Object> settings();

    /**
     * @param width in 24ths of the page
     * @param height in steps of 38 pixels
     */
    record Size(int width, int height) {}
}
