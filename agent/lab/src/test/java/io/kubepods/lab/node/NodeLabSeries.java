package io.kubepods.lab.node;

import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;

/** A series of the kubelet or the agent, and the parsers for their endpoints. */
record NodeLabSeries(String name, Map<String, String> labels) {
    private static final Pattern TYPE = Pattern.compile("# TYPE (\\S+) (\\S+)");
    /** The kubelet's samples have timestamps. */
    private static final Pattern SAMPLE = Pattern.compile("([a-zA-Z_:][\\w:]*)(?:\\{(.*)})? (\\S+)(?: \\d+)?");

    private static final Pattern LABEL = Pattern.compile("(\\w+)=\"((?:[^\"\\\\]|\\\\.)*)\"(,|$)");

    NodeLabSeries {
        labels = new TreeMap<>(labels);
    }

    String label(String label) {
        return labels.getOrDefault(label, "");
    }

    /** The same series with some labels empty. */
    NodeLabSeries without(String... emptied) {
        Map<String, String> others = new TreeMap<>(labels);
        for (String label : emptied) {
            others.replace(label, "");
        }
        return new NodeLabSeries(name, others);
    }

    /** Reads the text format. */
    static Map<NodeLabSeries, Double> parse(String text) {
        Map<NodeLabSeries, Double> series = new HashMap<>();
        text.lines().filter(line -> !line.startsWith("#")).forEach(line -> {
            Matcher sample = SAMPLE.matcher(line);
            if (!sample.matches()) {
                throw new AssertionError("is no sample: " + line);
            }
            Map<String, String> labels = new TreeMap<>();
            Matcher label = LABEL.matcher(sample.group(2) == null ? "" : sample.group(2));
            while (label.find()) {
                labels.put(label.group(1), label.group(2));
            }
            labels.keySet().removeAll(Set.of("workload", "workload_kind")); // the kubelet's series have none
            if (series.put(
                            new NodeLabSeries(sample.group(1), labels),
                            Double.valueOf(sample.group(3).replace("Inf", "Infinity")))
                    != null) {
                throw new AssertionError("comes twice: " + line);
            }
        });
        return series;
    }

    /** Types by family. */
    static Map<String, String> types(String text) {
        Map<String, String> types = new HashMap<>();
        text.lines()
                .map(TYPE::matcher)
                .filter(Matcher::matches)
                .forEach(type -> types.put(type.group(1), type.group(2)));
        return types;
    }

    /**
     * Reads the numbers of /stats/summary as series: {@code pod.memory.usageBytes} with the labels namespace and pod,
     * {@code container.cpu.psi.some.total} with the label container too, {@code node.memory.availableBytes} without any.
     */
    static Map<NodeLabSeries, Double> ofSummary(JsonNode summary) {
        Map<NodeLabSeries, Double> series = new HashMap<>();
        numbers("node", summary.path("node"), Map.of(), series);
        for (JsonNode pod : summary.path("pods")) {
            Map<String, String> labels = new TreeMap<>();
            labels.put("namespace", pod.path("podRef").path("namespace").asString());
            labels.put("pod", pod.path("podRef").path("name").asString());
            numbers("pod", pod, labels, series);
            for (JsonNode container : pod.path("containers")) {
                labels.put("container", container.path("name").asString());
                numbers("container", container, labels, series);
            }
        }
        return series;
    }

    private static void numbers(String name, JsonNode at, Map<String, String> labels, Map<NodeLabSeries, Double> to) {
        if (at.isNumber()) {
            to.put(new NodeLabSeries(name, labels), at.asDouble());
        }
        at.properties().forEach(member -> numbers(name + "." + member.getKey(), member.getValue(), labels, to));
    }
}
