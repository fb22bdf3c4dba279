package io.kubepods.dashboards.rules;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Builds the lines of an alert's description that look up a detail with the template function query. In Grafana's
 * alerting it finds nothing, and some rulers refuse it. So a description must be complete without these lines.
 *
 * <p>A {@code selector} lacks the alert's own labels and the closing brace, which this class adds. An
 * {@code aggregation} has %s for the series, and leaves one of them. The {@code words} are the template for that one.
 */
final class Lookups {
    private static final List<String> LABELS = List.of("cluster", "namespace", "workload", "container", "limit");
    private static final List<String> LABELS_OF_POD =
            Stream.concat(LABELS.stream(), Stream.of("cause", "resource")).toList();

    /**
     * The end of a query that drops deleted pods, whose alert the agent keeps for some minutes. The profile verdicts
     * has no series that shows the deletion.
     */
    private static final String UNLESS_DELETED =
            " unless on (cluster, pod) (last_over_time(kubepods_pod_info{namespace=%[2]q}[15m])"
                    + " unless on (cluster, pod) kubepods_pod_info{namespace=%[2]q})";

    private static final String POD_AND_NODE = "{{ .Labels.pod }}{{ with .Labels.node }} on node {{ . }}{{ end }}.";

    private Lookups() {}

    /** Returns a line about the series of the last 30 minutes, which is the range of a warning. */
    static String recent(String aggregation, String selector, String words) {
        return line(aggregation.formatted(recentSeries(selector, LABELS)), LABELS, words);
    }

    /** Returns a line about the series that the agents export now. */
    static String current(String aggregation, String selector, String words) {
        return line(aggregation.formatted(completed(selector, LABELS)), LABELS, words);
    }

    /** Returns a line about the recent series of the alert's container, for a metric that has no label limit. */
    static String ofContainer(String aggregation, String selector, String words) {
        List<String> labels =
                LABELS.stream().filter(label -> !label.equals("limit")).toList();
        return line(aggregation.formatted(recentSeries(selector, labels)), labels, words);
    }

    /** Returns a line that names a pod, and its node if that label exists. The harm may be on only one node. */
    static String existingPod(String alerts) {
        return line(oneExistingPod(alerts), LABELS_OF_POD, "One of the pods is " + POD_AND_NODE);
    }

    /** Returns a line like {@link #existingPod}, which falls back to a pod that has recovered or was deleted. */
    static String anyPod(String alerts) {
        String earlier = "topk(1, " + recentSeries(podSelector(alerts), LABELS_OF_POD) + ")";
        return line(
                oneExistingPod(alerts),
                LABELS_OF_POD,
                "One of the pods is " + POD_AND_NODE + "{{ else }}"
                        + line(earlier, LABELS_OF_POD, "One of the pods was " + POD_AND_NODE));
    }

    private static String oneExistingPod(String alerts) {
        return "topk(1, " + completed(podSelector(alerts), LABELS_OF_POD) + UNLESS_DELETED + ")";
    }

    private static String podSelector(String alerts) {
        return "kubepods_alert{" + alerts + ", pod!=\"\", ";
    }

    private static String recentSeries(String selector, List<String> labels) {
        return "last_over_time(" + completed(selector, labels) + "[" + Queries.LONG + "])";
    }

    /** Returns the selector with a matcher for each label. Numbered printf arguments let a query use them twice. */
    private static String completed(String selector, List<String> labels) {
        return IntStream.range(0, labels.size())
                .mapToObj(i -> labels.get(i) + "=%[" + (i + 1) + "]q")
                .collect(Collectors.joining(", ", selector, "}"));
    }

    /**
     * Returns a line that runs the query with the alert's labels, and prints the words for each result. In vmalert
     * 1.79, a missing label is nil unless index reads it.
     */
    private static String line(String query, List<String> labels, String words) {
        String values = labels.stream().map("(index $labels \"%s\")"::formatted).collect(Collectors.joining(" "));
        return "{{- range printf `%s` %s | query }} %s{{ end }}".formatted(query, values, words);
    }
}
