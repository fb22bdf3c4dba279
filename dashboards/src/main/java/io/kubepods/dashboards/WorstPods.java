package io.kubepods.dashboards;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A graph of the pods that are worst now, and of those with the highest peaks. Two hidden variables choose them, because topk in the graph would
 * read every pod, and choose again at each step.
 */
record WorstPods(Graph graph, Variable now, Variable peak) {
    private static final Pattern SELECTOR = Pattern.compile("(\\w+)\\{@}");

    /**
     * Its first group is a pod's name without the generated parts, which have no vowels. That stands for the workload, because a join with
     * kubepods_pod_info costs more.
     */
    private static final String STEM = "(.+?)(-[^aeiou-]{8,10})?(-[0-9]+|-[^aeiou-]{5})?";

    /** @param lines one or two, each with the current value of every container */
    static WorstPods of(String name, String title, Unit unit, String description, Graph.Line... lines) {
        String score = lines[0].expression() + " > 0";
        if (lines.length > 1) {
            // Without a label of its own, "or" would drop a container's second value.
            score += " or label_replace(%s > 0, \"line\", \"2\", \"\", \"\")".formatted(lines[1].expression());
        }
        Variable now = worst(name + "_now", 3, score);
        Variable peak = worst(name + "_pods", 5, highest(score, "@", "$__range"));
        String chosen = "cluster=~\"$cluster\", namespace=~\"$%1$s|$%2$s\", pod=~\"$%1$s|$%2$s\""
                .formatted(now.name(), peak.name());
        Graph.Line[] drawn = Stream.of(lines)
                .map(line -> Graph.line(
                        line.legend(), Rows.PODS.each(highest(line.expression(), chosen, "$__rate_interval"))))
                .toArray(Graph.Line[]::new);
        String choice =
                " It shows the three worst pods now, and the five with the highest peaks, one for each workload."
                        + " The hidden variables %s and %s choose them. Zoom in or select a namespace to see others.";
        Graph graph = Graph.of(title, unit, description + choice.formatted(now.name(), peak.name()), drawn)
                .ranking(
                        Link.toPod("__field.labels.namespace", "__field.labels.pod"),
                        Link.toNode("__field.labels.instance"))
                .ifEmpty(EmptyText.NONE_IN_ESSENTIAL);
        return new WorstPods(graph, now, peak);
    }

    /** The variable has the namespaces too. Otherwise db-0 would get a line in each namespace that has such a pod. */
    private static Variable worst(String name, int count, String score) {
        String stems =
                "label_replace(max by (namespace, pod) (%s), \"stem\", \"$1\", \"pod\", \"%s\")".formatted(score, STEM);
        return Variable.hidden(
                name, "namespace, pod", "topk(%d, topk by (namespace, stem) (1, %s))".formatted(count, stems));
    }

    private static String highest(String expression, String matchers, String range) {
        return SELECTOR.matcher(expression)
                .replaceAll("max_over_time($1" + Matcher.quoteReplacement("{" + matchers + "}[" + range + "])"));
    }
}
