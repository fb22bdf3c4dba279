package io.kubepods.dashboards;

/**
 * A query in PromQL, as {@link Dashboard} expands it.
 *
 * @param name the legend of a line, or the title of a column
 */
public record Query(String name, String expression) {
    /** All series of both expressions. Without a label of its own, "or" would drop a container's second value. */
    static String both(String first, String second) {
        return first + "\nor label_replace(" + second + ", \"line\", \"2\", \"\", \"\")";
    }
}
