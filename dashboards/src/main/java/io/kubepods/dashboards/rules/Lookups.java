package io.kubepods.dashboards.rules;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Lines of a description that look up a detail in the series of their alert. Grafana finds nothing, and some rulers refuse the function, so the text
 * must be whole without these lines.
 *
 * <p>A selector lacks the alert's own labels, and its closing brace. An aggregation has %s for the series, and leaves one.
 */
final class Lookups {
    private static final List<String> LABELS = List.of("cluster", "namespace", "workload", "container", "limit");
    private static final List<String> LABELS_OF_POD =
            Stream.concat(LABELS.stream(), Stream.of("cause", "resource")).toList();

    /** The agent keeps the alert of a deleted pod for some minutes. The profile verdicts has no series that shows the deletion. */
    private static final String UNLESS_DELETED =
            " unless on (cluster, pod) (last_over_time(kubepods_pod_info{namespace=%[2]q}[15m])"
                    + " unless on (cluster, pod) kubepods_pod_info{namespace=%[2]q})";

    private static final String POD = "{{ .Labels.pod }}{{ with .Labels.node }} on node {{ . }}{{ end }}.";

    private Lookups() {}

    /** Reads the series of the last 30 minutes, as a warning does. */
    static String recent(String aggregation, String selector, String words) {
        return line(aggregation.formatted(lately(selector, LABELS)), LABELS, words);
    }

    /** Reads only the series that the agents export now. */
    static String current(String aggregation, String selector, String words) {
        return line(aggregation.formatted(current(selector, LABELS)), LABELS, words);
    }

    /** Names a pod and its node, because the harm may be on only one node. A scrape may add no label node. */
    static String existingPod(String alerts) {
        return line(existing(alerts), LABELS_OF_POD, "One of the pods is " + POD);
    }

    /** Like {@link #existingPod}, but falls back to a pod whose harm is over, or that has gone. */
    static String anyPod(String alerts) {
        String earlier = "topk(1, " + lately(pods(alerts), LABELS_OF_POD) + ")";
        return line(
                existing(alerts),
                LABELS_OF_POD,
                "One of the pods is " + POD + "{{ else }}"
                        + line(earlier, LABELS_OF_POD, "One of the pods was " + POD));
    }

    private static String existing(String alerts) {
        return "topk(1, " + current(pods(alerts), LABELS_OF_POD) + UNLESS_DELETED + ")";
    }

    private static String pods(String alerts) {
        return "kubepods_alert{" + alerts + ", pod!=\"\", ";
    }

    private static String lately(String selector, List<String> labels) {
        return "last_over_time(" + current(selector, labels) + "[" + Queries.LONG + "])";
    }

    /** The arguments have numbers, so that a query can use them twice. */
    private static String current(String selector, List<String> labels) {
        return IntStream.range(0, labels.size())
                .mapToObj(i -> labels.get(i) + "=%[" + (i + 1) + "]q")
                .collect(Collectors.joining(", ", selector, "}"));
    }

    /** In vmalert 1.79, a missing label is nil unless index reads it. */
    private static String line(String query, List<String> labels, String words) {
        String values = labels.stream().map("(index $labels \"%s\")"::formatted).collect(Collectors.joining(" "));
        return "{{- range printf `%s` %s | query }} %s{{ end }}".formatted(query, values, words);
    }
}
