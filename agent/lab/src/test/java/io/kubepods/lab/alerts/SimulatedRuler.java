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
    private static final JsonMapper JSON = JsonMapper.shared();

    /** The values of each series, by the number of the scrape. */
    private final Map<String, Map<Integer, String>> series = new HashMap<>();

    private final List<Object> expectations = new ArrayList<>();
    private long start;
    private int scrapes;
    private final Store store;
    private final List<Path> files;

    public SimulatedRuler(Path... files) {
        this(Store.PROMETHEUS, files);
    }

    SimulatedRuler(Store store, Path... files) {
        this.store = store;
        this.files = List.of(files);
    }

    /** Returns the samples of the scrape; none if it is not due. */
    public List<Sample> scrapeIfDue(MetricSource agent, Instant now) throws IOException {
        if (scrapes > 0 && now.getEpochSecond() < start + (long) scrapes * store.scrapeSeconds) {
            return List.of();
        }
        List<Sample> samples = ServedCounters.read(agent, Format.TEXT);
        add(samples, now);
        return samples;
    }

    /** @param now counts only for the first scrape */
    void add(List<Sample> samples, Instant now) {
        start = scrapes == 0 ? now.getEpochSecond() : start;
        for (Sample sample : samples) {
            // promtool's clock starts at 0.
            boolean isTime = sample.name().matches(".*_(timestamp|start_time)_seconds");
            series.computeIfAbsent(selector(sample), _ -> new HashMap<>())
                    .put(
                            scrapes,
                            Double.toString(sample.value() - (isTime ? start : 0))
                                    .replace("Infinity", "Inf"));
        }
        scrapes++;
    }

    /** Returns a query for the first or the last second in which the alerts fired, as the function is min or max. */
    public static String firing(String function, String matchers) {
        return "%s_over_time(timestamp(ALERTS{alertstate='firing', %s})[1d:30s])".formatted(function, matchers);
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
                Map.of("expr", query, "eval_time", (scrapes - 1) * store.scrapeSeconds + "s", "exp_samples", samples));
    }

    public void check(Path directory) throws IOException, InterruptedException {
        List<Object> input = new ArrayList<>();
        series.forEach((name, values) -> input.add(Map.of("series", name, "values", withGaps(values))));
        String interval = store.scrapeSeconds + "s";
        Object test = Map.of("interval", interval, "input_series", input, "promql_expr_test", expectations);
        List<String> rules = new ArrayList<>();
        List<String> groups = new ArrayList<>();
        for (Path each : files) {
            groups.addAll(Rules.groups(each).findValuesAsString("name"));
            String text = store.changeRules.apply(Files.readString(each));
            rules.add(Files.writeString(directory.resolve(each.getFileName()), text)
                    .toString());
        }
        Path file = Files.createTempFile(directory, "test", ".yml");
        JSON.writeValue(
                file,
                Map.of(
                        "rule_files",
                        rules,
                        "evaluation_interval",
                        interval,
                        "tests",
                        List.of(test),
                        "group_eval_order",
                        groups));
        Lab.check(new ProcessBuilder("promtool", "test", "rules", file.toString()));
    }

    private String withGaps(Map<Integer, String> values) {
        return IntStream.range(0, scrapes)
                .mapToObj(scrape -> values.getOrDefault(scrape, store.marksStale ? "stale" : "_"))
                .collect(Collectors.joining(" "));
    }
}
