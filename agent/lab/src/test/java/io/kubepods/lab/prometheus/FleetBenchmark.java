package io.kubepods.lab.prometheus;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kubepods.agent.support.Rules;
import io.kubepods.agent.support.RunningJar;
import io.kubepods.lab.prometheus.ShippedQueries.Request;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** Runs every rule and every query of the dashboards on the history of a {@link Fleet}, in a real Prometheus with its default limits. */
@Timeout(value = 1, unit = TimeUnit.HOURS)
class FleetBenchmark {

    /** @param peak the most samples that one query held at once; Prometheus allows 50 million */
    private record Cost(double samples, double cpuSeconds, long peak) {
        Cost plus(Cost other) {
            return new Cost(samples + other.samples, cpuSeconds + other.cpuSeconds, Math.max(peak, other.peak));
        }

        Cost times(double factor) {
            return new Cost(factor * samples, factor * cpuSeconds, peak);
        }
    }

    @TempDir
    private Path directory;

    /** 91 nodes have 10,010 pods. */
    @Test
    void firstScreen() throws Exception {
        measure("first-screen", 91, fleet(91, "lean"), ShippedQueries.ofFirstScreen(), 5);
    }

    @Test
    void large() throws Exception {
        int nodes = Integer.getInteger("benchmark.nodes", 500);
        String profile = System.getProperty("benchmark.profile", "lean");
        measure(profile, nodes, fleet(nodes, profile), ShippedQueries.all(), 1);
    }

    private Fleet fleet(int nodes, String profile) throws IOException, InterruptedException {
        Path own = Files.createTempDirectory(directory, "demo");
        Files.writeString(own.resolve("rules.yml"), Rules.withoutIntervals());
        try (RunningJar demo =
                        RunningJar.startWith("-Dkubepods.advice.seconds=15", "--demo", "--metrics.profile=" + profile);
                RunningPrometheus prometheus =
                        new RunningPrometheus(own, RunningPrometheus.EACH_SECOND + """
                        - {job_name: kubepods-exporter, static_configs: [{targets: ["127.0.0.1:%d"]}]}
                        rule_files: [rules.yml]
                        """.formatted(demo.port()))) {
            prometheus.awaitScrapes(20);
            prometheus.await("1", "group(namespace:kubepods_cpu_usage_seconds:rate5m)");
            String all =
                    prometheus.get("/api/v1/query?query=" + URLEncoder.encode("{__name__=~\"[a-z].*\"}[10s]", UTF_8));
            return new Fleet(nodes, new ObjectMapper().readTree(all).at("/data/result"));
        }
    }

    /** Returns the cost of loading each dashboard once, and of a minute of the rules, as the mean of the rounds. */
    private Map<String, Cost> measure(String name, int nodes, Fleet fleet, ShippedQueries queries, int rounds)
            throws IOException, InterruptedException {
        Path own = Files.createTempDirectory(directory, name);
        fleet.write(own.resolve("data"), queries);
        Map<String, Cost> parts = new LinkedHashMap<>();
        Map<String, Cost> details = new LinkedHashMap<>();
        List<String> failures = new ArrayList<>();
        try (RunningPrometheus prometheus =
                new RunningPrometheus(own, "global: {}\n", "--storage.tsdb.retention.time=100y")) {
            prometheus.await("1", "vector(1)");
            assertEquals(
                    "" + nodes * Fleet.PODS_OF_NODE, prometheus.query("sum(kubepods_pod_info @ " + Fleet.NOW + ")"));
            Map<String, String> hidden = new HashMap<>();
            for (int round = 0; round < rounds; round++) {
                for (Request request : queries.requests()) {
                    Cost cost = run(prometheus, request, hidden, failures).times(request.times() / rounds);
                    parts.merge(request.part(), cost, Cost::plus);
                    details.merge(request.part() + ": " + request.title(), cost, Cost::plus);
                }
            }
        }
        String title = name + "-" + nodes;
        System.out.printf(
                Locale.ROOT,
                "%s%nEach node has %.0f scraped and %.0f recorded series.%n%n",
                table(title, parts),
                fleet.series(metric -> !metric.contains(":")) / (double) nodes,
                fleet.series(queries::records) / (double) nodes);
        Files.writeString(Path.of("target", "fleet-" + title + ".md"), table(title, details));
        assertEquals(List.of(), failures);
        parts.forEach((part, cost) -> assertTrue(cost.samples() > 0, part));
        return parts;
    }

    private static Cost run(
            RunningPrometheus prometheus, Request request, Map<String, String> hidden, List<String> failures)
            throws IOException, InterruptedException {
        Duration before = prometheus.cpuTime();
        JsonNode answer = new ObjectMapper().readTree(prometheus.get(request.path(hidden)));
        if (answer.has("error")) {
            failures.add(request.part() + ": " + request.title() + ": " + answer.path("error"));
        }
        if (!request.regex().isEmpty()) {
            hidden.put(request.title(), GrafanaVariables.all(request.regex(), answer.at("/data/result")));
        }
        JsonNode samples = answer.at("/data/stats/samples");
        return new Cost(
                samples.path("totalQueryableSamples").asDouble(0),
                prometheus.cpuTime().minus(before).toMillis() / 1e3,
                samples.path("peakSamples").asLong(0));
    }

    private static String table(String title, Map<String, Cost> costs) {
        StringBuilder table = new StringBuilder(
                "| " + title + " | samples | CPU seconds | samples at once |\n| --- | --- | --- | --- |\n");
        costs.forEach((part, cost) -> table.append(String.format(
                Locale.ROOT, "| %s | %,.0f | %.2f | %,d |%n", part, cost.samples(), cost.cpuSeconds(), cost.peak())));
        return table.toString();
    }
}
