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
}
