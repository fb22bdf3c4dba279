package io.kubepods.lab.prometheus;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import tools.jackson.databind.JsonNode;

/**
 * The history of many nodes, made of copies of the series that a Prometheus has scraped and recorded from the demo. Each workload replaces
 * its pods once a day. Times are in seconds.
 */
final class Fleet {
    static final long NOW = 1_767_225_600L;
    static final int PODS_OF_NODE = 110;

    private static final String OOMS = "kubepods_ooms_total";
    private static final int PODS_OF_WORKLOAD = 5;
    private static final int WORKLOADS_OF_NAMESPACE = 20;
    private static final long DAY = 86_400;
    private static final long BEGIN = NOW - 9 * DAY;

    /** A node, namespace, workload or pod. Its labels replace those of the demo's series. */
    private record Subject(Map<String, String> labels, long from, long to) {}

    /** A series of the demo. */
    private record Original(Map<String, String> labels, ProblemHistory history, double value, double slope) {
        double at(long time) {
            return switch (history) {
                case CONSTANT -> value;
                case NOISY -> value * new SplittableRandom(time).nextDouble(0.9, 1.1);
                case RISING -> value + slope * (time - BEGIN);
                case EACH_HOUR -> (double) (time - time % 3_600);
                case TWICE_AN_HOUR -> Math.floor((time - BEGIN) / 1_800.0);
            };
        }
    }

    private enum ProblemHistory {
        CONSTANT,
        NOISY,
        RISING,
        EACH_HOUR,
        TWICE_AN_HOUR
    }

    private final Map<String, List<Original>> metrics = new TreeMap<>();
    /** By the subject of the demo that they copy. */
    private final Map<String, List<Subject>> subjects = new HashMap<>();

    private final SortedSet<String> words = new TreeSet<>();

    /** @param demo the last seconds of all series, as Prometheus' API returns them */
    Fleet(int nodes, JsonNode demo) {
        demo.forEach(this::addOriginal);
        for (int node = 0; node < nodes; node++) {
            add("node", Map.of("instance", "node-" + node), BEGIN, NOW);
        }
        for (int workload = 0; workload < nodes * PODS_OF_NODE / PODS_OF_WORKLOAD; workload++) {
            addWorkload(workload, nodes);
        }
    }

    /** The value of a variable on the dashboards of one node and of one pod. That pod runs on that node. */
    static String selected(String variable) {
        return variable + "-0";
    }

    /** All have two containers. Those of orders have limits, search has one without, and recommender is OOM-killed. */
    private void addWorkload(int number, int nodes) {
        String original = number % 50 == 0 ? "recommender" : number % 2 == 0 ? "orders" : "search";
        String namespace = "namespace-" + number / WORKLOADS_OF_NAMESPACE;
        String workload = "workload-" + number;
        if (number % WORKLOADS_OF_NAMESPACE == 0) {
            add("namespace shop", Map.of("namespace", namespace), BEGIN, NOW);
        }
        add("workload " + original, Map.of("namespace", namespace, "workload", workload), BEGIN, NOW);
        int pod = number * PODS_OF_WORKLOAD;
        for (long start = NOW - DAY + number % 48 * 1_800L; start > BEGIN; start -= DAY) {
            for (int i = pod; i < pod + PODS_OF_WORKLOAD; i++) {
                Map<String, String> labels = Map.of(
                        "namespace",
                        namespace,
                        "workload",
                        workload,
                        "pod",
                        "pod-" + i,
                        "instance",
                        "node-" + i % nodes);
                add("pod " + original, labels, start, Math.min(NOW, start + DAY));
            }
            pod += nodes * PODS_OF_NODE;
        }
    }

    private void add(String original, Map<String, String> labels, long from, long to) {
        subjects.computeIfAbsent(original, _ -> new ArrayList<>()).add(new Subject(labels, from, to));
        words.addAll(labels.values());
    }

    private void addOriginal(JsonNode series) {
        Map<String, String> labels = new TreeMap<>();
        series.path("metric").forEachEntry((name, value) -> labels.put(name, value.asString()));
        words.addAll(labels.keySet());
        words.addAll(labels.values());
        double[] values = series.path("values")
                .valueStream()
                .mapToDouble(
                        sample -> Double.parseDouble(sample.path(1).asString().replace("Inf", "Infinity")))
                .toArray();
        double last = values[values.length - 1];
        String name = series.at("/metric/__name__").asString();
        ProblemHistory history = name.matches(".*_time(stamp)?_seconds.*")
                ? ProblemHistory.EACH_HOUR
                : name.matches(".*(_total|_count|_sum|_bucket)")
                        ? ProblemHistory.RISING
                        : last == values[0] ? ProblemHistory.CONSTANT : ProblemHistory.NOISY;
        if (name.equals(OOMS) && "recommender".equals(labels.get("container"))) {
            history = ProblemHistory.TWICE_AN_HOUR; // the demo's last seconds may have no kill
        }
        metrics.computeIfAbsent(name, _ -> new ArrayList<>())
                .add(new Original(labels, history, last, Math.max(0, last - values[0]) / values.length));
    }

    private List<Subject> copiesOf(Original original) {
        for (String label : List.of("pod", "workload", "namespace")) {
            String name = original.labels().get(label);
            if (name != null) {
                return subjects.getOrDefault(label + " " + name.replaceFirst("-.*", ""), List.of());
            }
        }
        return subjects.getOrDefault("node", List.of());
    }

    /** The number of series that exist now, including those that no query reads. */
    long series(Predicate<String> ofMetric) {
        return metrics.entrySet().stream()
                .filter(metric -> ofMetric.test(metric.getKey()))
                .flatMap(metric -> metric.getValue().stream())
                .flatMap(original -> copiesOf(original).stream())
                .filter(copy -> copy.to() == NOW)
                .count();
    }

    /** Writes as much of each metric as the queries read. */
    void write(Path data, ShippedQueries queries) throws IOException {
        try (TsdbBlock block = new TsdbBlock(data, words)) {
            for (var metric : metrics.entrySet()) {
                if (queries.history(metric.getKey(), true) > 0) {
                    write(block, metric.getKey(), metric.getValue(), queries);
                }
            }
        }
    }

    private void write(TsdbBlock block, String metric, List<Original> originals, ShippedQueries queries)
            throws IOException {
        List<Map.Entry<String[], byte[]>> all = new ArrayList<>();
        String node = selected("node");
        for (Original original : originals) {
            Map<List<Long>, byte[]> byLifetime = new HashMap<>();
            for (Subject copy : copiesOf(original)) {
                long from = Math.max(
                        copy.from(),
                        NOW - queries.history(metric, node.equals(copy.labels().get("instance"))));
                if (from < copy.to()) {
                    byte[] samples = byLifetime.get(List.of(from, copy.to()));
                    if (samples == null) {
                        samples = block.samples(from, copy.to(), queries.interval(metric), original::at);
                        byLifetime.put(List.of(from, copy.to()), samples);
                    }
                    all.add(Map.entry(labels(original, copy), samples));
                }
            }
        }
        all.sort(Map.Entry.comparingByKey(Arrays::compare));
        for (var series : all) {
            block.series(series.getKey(), series.getValue());
        }
    }

    private static String[] labels(Original original, Subject copy) {
        List<String> labels = new ArrayList<>();
        original.labels().forEach((name, value) -> {
            labels.add(name);
            labels.add(copy.labels().getOrDefault(name, value));
        });
        return labels.toArray(String[]::new);
    }
}
