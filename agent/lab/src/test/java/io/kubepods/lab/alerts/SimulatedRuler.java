package io.kubepods.lab.alerts;

import io.kubepods.agent.metrics.exposition.Format;
import io.kubepods.agent.metrics.exposition.MetricSource;
import io.kubepods.agent.support.Exposition.Sample;
import io.kubepods.agent.support.Rules;
import io.kubepods.agent.support.ServedCounters;
import io.kubepods.lab.Lab;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import tools.jackson.databind.json.JsonMapper;

/** Runs all rules with their waiting times on scrapes in simulated time. {@code promtool test} has Prometheus' own rule engine. */
public final class SimulatedRuler {
    private static final int SCRAPE_SECONDS = 30;
    private static final JsonMapper JSON = JsonMapper.shared();

    /** The values of each series, by the number of the scrape. */
    private final Map<String, Map<Integer, String>> series = new HashMap<>();

    private final List<Object> expectations = new ArrayList<>();
    private long start;
    private int scrapes;

    public void scrapeIfDue(MetricSource agent, Instant now) throws IOException {
        start = scrapes == 0 ? now.getEpochSecond() : start;
        if (now.getEpochSecond() < start + (long) scrapes * SCRAPE_SECONDS) {
            return;
        }
        for (Sample sample : ServedCounters.read(agent, Format.TEXT)) {
            // promtool's clock starts at 0.
            boolean isTime = sample.name().matches(".*_(timestamp|start_time)_seconds");
            series.computeIfAbsent(selector(sample), key -> new HashMap<>())
                    .put(scrapes, Double.toString(sample.value() - (isTime ? start : 0)));
        }
        scrapes++;
    }

    private static String selector(Sample sample) {
        return sample.labels().entrySet().stream()
                .map(label -> label.getKey() + "=" + JSON.writeValueAsString(label.getValue()))
                .collect(Collectors.joining(",", sample.name() + "{", "}"));
    }

    /** At the last scrape, the query must return 1 for each set of labels, and nothing else. */
    public void expect(String query, String... labels) {
        Object samples = Stream.of(labels)
                .map(each -> Map.of("labels", each, "value", 1))
                .toList();
        expectations.add(
                Map.of("expr", query, "eval_time", (scrapes - 1) * SCRAPE_SECONDS + "s", "exp_samples", samples));
    }

    public void check(Path directory) throws IOException, InterruptedException {
        List<Object> input = new ArrayList<>();
        series.forEach((name, values) -> input.add(Map.of("series", name, "values", withGaps(values))));
        String interval = SCRAPE_SECONDS + "s";
        Object test = Map.of("interval", interval, "input_series", input, "promql_expr_test", expectations);
        Object rules = List.of(Rules.FILE.toAbsolutePath().toString());
        Path file = Files.createTempFile(directory, "test", ".yml");
        JSON.writeValue(file, Map.of("rule_files", rules, "evaluation_interval", interval, "tests", List.of(test)));
        Lab.check(new ProcessBuilder("promtool", "test", "rules", file.toString()));
    }

    private String withGaps(Map<Integer, String> values) {
        return IntStream.range(0, scrapes)
                .mapToObj(scrape -> values.getOrDefault(scrape, "stale"))
                .collect(Collectors.joining(" "));
    }
}
