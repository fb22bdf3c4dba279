package io.kubepods.lab.alerts;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.kubepods.agent.support.AlertNode;
import io.kubepods.agent.support.Exposition.Sample;
import io.kubepods.agent.support.Rules;
import io.kubepods.lab.prometheus.RemoteWrite;
import io.kubepods.lab.prometheus.RunningPrometheus;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Stores the scrapes of simulated nodes in a real Prometheus, which then runs the rules' queries a second after each scrape. */
final class FiringAlerts implements AutoCloseable {
    private static final long START = 1_700_000_010;
    private static final int STEP = AlertCluster.SCRAPE_SECONDS;

    private final RunningPrometheus prometheus;
    private final int scrapes;

    /** A time without a gap in which an alert fires. The times are numbers of scrapes, and the end is exclusive. */
    record Firing(Map<String, String> labels, int from, int to, Map<Integer, Double> values) {}

    /** @param target returns the labels that the scrape adds, for the numbers of a node and of a scrape */
    FiringAlerts(Path directory, List<AlertNode> nodes, BiFunction<Integer, Integer, Map<String, String>> target)
            throws IOException, InterruptedException {
        scrapes = nodes.getFirst().scrapes.size();
        prometheus = new RunningPrometheus(directory, "", RemoteWrite.FLAG);
        prometheus.await("1", "vector(1)");
        for (int scrape = 0; scrape < scrapes; scrape++) {
            long time = START + (long) scrape * STEP;
            RemoteWrite samples = new RemoteWrite(STEP);
            for (int node = 0; node < nodes.size(); node++) {
                for (Sample sample : nodes.get(node).scrapes.get(scrape)) {
                    Map<String, String> labels = new HashMap<>(target.apply(node, scrape));
                    labels.putAll(sample.labels());
                    labels.put("__name__", sample.name());
                    samples.add(labels, time, sample.value());
                }
            }
            samples.send(prometheus.url(), time);
        }
    }

    /** Sorted by their start. The rules about pods and nodes have no waiting time, so each result of a query fires. */
    List<Firing> of(Path ruleFile) throws IOException, InterruptedException {
        List<Firing> all = new ArrayList<>();
        for (JsonNode rule : Rules.all(ruleFile)) {
            for (JsonNode series : query(rule.path("expr").asString())) {
                Map<String, String> labels =
                        new HashMap<>(Map.of("alertname", rule.path("alert").asString()));
                Stream.of(series.path("metric"), rule.path("labels"))
                        .forEach(each -> each.forEachEntry((name, value) -> labels.put(name, value.asString())));
                labels.remove("__name__");
                Map<Integer, Double> values = new HashMap<>();
                series.path("values")
                        .forEach(value -> values.put(
                                (int) (value.get(0).asLong() - START) / STEP,
                                Double.valueOf(value.get(1).asString().replace("Inf", "Infinity"))));
                BitSet times = new BitSet();
                values.keySet().forEach(times::set);
                for (int from = times.nextSetBit(0); from >= 0; from = times.nextSetBit(times.nextClearBit(from))) {
                    all.add(new Firing(labels, from, times.nextClearBit(from), values));
                }
            }
        }
        all.sort(Comparator.comparingInt(Firing::from));
        return all;
    }

    private JsonNode query(String expression) throws IOException, InterruptedException {
        long first = START + 1; // Prometheus 2 and 3 differ about a sample that is exactly at a range's start
        String answer = prometheus.get("/api/v1/query_range?start=%d&end=%d&step=%d&query=%s"
                .formatted(first, first + (long) scrapes * STEP, STEP, URLEncoder.encode(expression, UTF_8)));
        return JsonMapper.shared().readTree(answer).requiredAt("/data/result");
    }

    @Override
    public void close() {
        prometheus.close();
    }
}
