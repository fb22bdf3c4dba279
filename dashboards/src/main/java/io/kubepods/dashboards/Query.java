package io.kubepods.dashboards;

/**
 * A query in PromQL, with placeholders that {@link Dashboard#expand} replaces.
 *
 * @param name the legend of a line, or the title of a column
 */
public record Query(String name, String expression) {
    /** All series of both expressions. The second gets a label, because "or" drops series whose labels match one of the first. */
    static String both(String first, String second) {
        return first + "\nor label_replace(" + second + ", \"line\", \"2\", \"\", \"\")";
    }

    /** Returns the share of time that a counter of seconds has counted. Its rate alone can exceed 1, because a value is older than its scrape. */
    static String shareOfTime(String seconds) {
        return "clamp_max(rate(" + seconds + "[3m]), 1)";
    }
}
