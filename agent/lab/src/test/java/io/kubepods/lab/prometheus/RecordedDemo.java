package io.kubepods.lab.prometheus;

import io.kubepods.Diagnosed;
import io.kubepods.agent.Sources;
import io.kubepods.agent.cli.Version;
import io.kubepods.agent.demo.DemoNode;
import io.kubepods.agent.metrics.AgentMetrics;
import io.kubepods.agent.metrics.MetricSettings;
import io.kubepods.agent.metrics.NodeMetrics;
import io.kubepods.agent.metrics.Profile;
import io.kubepods.agent.metrics.exposition.Families;
import io.kubepods.agent.metrics.exposition.Format;
import io.kubepods.agent.metrics.exposition.MetricSource;
import io.kubepods.agent.support.Exposition.Sample;
import io.kubepods.agent.support.Fixtures;
import io.kubepods.agent.support.Rules;
import io.kubepods.agent.support.ServedCounters;
import io.kubepods.diagnosis.report.AdviceReport;
import io.kubepods.sampler.Status;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongPredicate;
import tools.jackson.databind.JsonNode;

/** Gives a Prometheus the first minutes of the demo, in simulated time: scrapes of the profile lean, recorded series and ALERTS. */
final class RecordedDemo {
    static final long BEGIN = Instant.parse("2026-01-01T03:07:30Z").getEpochSecond();

    private static final int SCRAPE_SECONDS = 15;
    private static final Map<String, String> TARGET = Map.of("job", "kubepods-exporter", "instance", "node-1");

    /** @param advice what the command advise says at the end */
    record Last(List<Sample> scrape, AdviceReport advice) {}

    private RecordedDemo() {}

    static Last write(Path directory, RunningPrometheus prometheus, long end) throws IOException, InterruptedException {
        Last last = writeScrapes(directory, prometheus, end, SCRAPE_SECONDS, 0);
        recordRules(prometheus, end);
        return last;
    }

    /** @param offset the seconds after each multiple of the interval at which Prometheus scrapes */
    static Last writeScrapes(Path directory, RunningPrometheus prometheus, long end, int interval, int offset)
            throws IOException, InterruptedException {
        RemoteWrite scrapes = new RemoteWrite(interval);
        Last last = simulate(directory, scrapes, end, second -> second % interval == offset);
        scrapes.send(prometheus.url(), end + interval);
        return last;
    }

    static void recordRules(RunningPrometheus prometheus, long end) throws IOException, InterruptedException {
        for (JsonNode alert : Rules.all(Rules.WORKLOADS)) {
            if (!alert.has("for")) {
                alert.asObject()
                        .put("record", "ALERTS")
                        .put("expr", "(" + alert.path("expr").asString() + ") >= bool 0");
                alert.withObject("labels").put("alertstate", "firing").set("alertname", alert.path("alert"));
                record(alert, SCRAPE_SECONDS, end, prometheus);
            }
        }
        for (JsonNode group : Rules.groups(Rules.RECORDINGS)) {
            long interval = Duration.parse("PT" + group.path("interval").asString("30s"))
                    .toSeconds();
            for (JsonNode rule : group.path("rules")) {
                record(rule, interval, end, prometheus);
            }
        }
    }

    /** Writes a single scrape, which is gone a minute later. */
    static void writeScrape(List<Sample> samples, long second, RunningPrometheus prometheus)
            throws IOException, InterruptedException {
        RemoteWrite scrape = new RemoteWrite(SCRAPE_SECONDS);
        samples.forEach(sample -> scrape.add(labels(sample), second, sample.value()));
        scrape.send(prometheus.url(), second + SCRAPE_SECONDS);
    }

    private static Last simulate(Path directory, RemoteWrite scrapes, long end, LongPredicate isScraped)
            throws IOException {
        MetricSettings settings = new MetricSettings(Map.of(), Profile.of("lean", List.of()), Set.of());
        Families<Status> status = new Families<>();
        status.add("kubepods_agent_dropped_total", "list")
                .help("Shows that the agent has alerts.")
                .with("alert_series", _ -> 0);
        AtomicLong now = new AtomicLong(BEGIN);
        List<Sample> samples = List.of();
        try (DemoNode demo = DemoNode.create(directory, Instant.ofEpochSecond(BEGIN));
                Sources node = new Sources(Fixtures.config(directory), () -> (now.get() - BEGIN) * 1_000_000_000L);
                AgentMetrics own = new AgentMetrics(
                        node.sampler(), Version.NUMBER, Version.COMMIT, status.toList(), settings.profile())) {
            node.sampler().settings().useWallClock(() -> now.get() * 1_000);
            MetricSource ofNode = new NodeMetrics(Diagnosed.of(node.sampler()), settings);
            MetricSource all = scrape -> {
                ofNode.collect(scrape);
                own.collect(scrape);
            };
            for (; now.get() <= end; now.incrementAndGet()) {
                own.measure(node::tick);
                if (isScraped.test(now.get())) {
                    samples = ServedCounters.read(all, Format.TEXT);
                    scrapes.add(labels(new Sample("up", Map.of(), 1)), now.get(), 1);
                    samples.forEach(sample -> scrapes.add(labels(sample), now.get(), sample.value()));
                }
                demo.step(Duration.ofSeconds(1));
            }
            AdviceReport advice = Diagnosed.reports(node.sampler()).advice();
            node.sampler().close();
            return new Last(samples, advice);
        }
    }

    /** The labels of a sample after a scrape of node-1. */
    static Map<String, String> labels(Sample sample) {
        Map<String, String> labels = new HashMap<>(sample.labels());
        labels.values().removeIf(String::isEmpty);
        labels.putAll(TARGET);
        labels.put("__name__", sample.name());
        return labels;
    }

    /** The last evaluation is at the end. A rule sees the series of the rules before it in the file. */
    private static void record(JsonNode rule, long interval, long end, RunningPrometheus prometheus)
            throws IOException, InterruptedException {
        long start = BEGIN + (end - BEGIN) % interval;
        String range = "query_range?step=" + interval + "&start=" + start + "&end=" + end;
        RemoteWrite results = new RemoteWrite(interval);
        for (JsonNode series :
                RecordedWeek.query(prometheus, range, rule.path("expr").asString())) {
            Map<String, String> labels = new HashMap<>();
            series.path("metric").forEachEntry((name, value) -> labels.put(name, value.asString()));
            rule.path("labels").forEachEntry((name, value) -> labels.put(name, value.asString()));
            labels.put("__name__", rule.path("record").asString());
            for (JsonNode sample : series.path("values")) {
                double value = Double.parseDouble(sample.path(1).asString().replace("Inf", "Infinity"));
                results.add(labels, sample.path(0).asLong(), value);
            }
        }
        results.send(prometheus.url(), end);
    }
}
