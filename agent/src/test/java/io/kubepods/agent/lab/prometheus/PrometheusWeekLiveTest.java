package io.kubepods.agent.lab.prometheus;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kubepods.advice.Advice;
import io.kubepods.agent.lab.prometheus.SimulatedContainer.Need;
import io.kubepods.agent.lab.prometheus.SimulatedContainer.Settings;
import io.kubepods.agent.support.Rules;
import java.io.BufferedWriter;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/**
 * A week of 50 workloads on 20 nodes. A real Prometheus evaluates the recording rules over the whole week. Then the same workloads live a
 * second week with the recommended values.
 */
class PrometheusWeekLiveTest {
    private static final int WORKLOADS = 50;
    private static final int NODES = 20;
    private static final int WEEK = 7 * 86_400;
    private static final int SCRAPE_SECONDS = 3_600;
    private static final long BEGIN = 1_767_225_600L;
    private static final long MIB = 1 << 20;
    private static final double UNLIMITED = Double.POSITIVE_INFINITY;

    private record Workload(String name, Need need, Settings settings, int pods) {
        static Workload random(int number, SplittableRandom random) {
            Need need = Need.random(random);
            double cpu = need.cores() * Math.pow(8, random.nextDouble(1.2) - 0.2);
            double memory = need.memory() * need.startFactor() * (0.7 + random.nextDouble(3));
            Settings settings = new Settings(
                    cpu,
                    random.nextInt(3) == 0 ? UNLIMITED : cpu * (1 + random.nextDouble()),
                    memory,
                    Math.max(memory, need.memory() * need.startFactor() * 1.05) * (1 + random.nextDouble(0.5)));
            return new Workload("w" + number, need, settings, 1 + random.nextInt(6));
        }

        Workload with(Settings other) {
            return new Workload(name, need, other, pods);
        }
    }

    /** Sums over all containers. */
    private static final class Result {
        double cpuRequested;
        double cpuUsed;
        double memoryRequested;
        double memoryUsed;
        int ooms;
        int throttledHours;
        int hours;

        void add(SimulatedContainer container, Settings settings) {
            cpuRequested += settings.cpuRequest() * WEEK;
            memoryRequested += settings.memoryRequest() * WEEK;
            cpuUsed += container.usedCoreSeconds;
            memoryUsed += container.usedMibSeconds;
            ooms += container.ooms;
            throttledHours += container.throttledHours;
            hours += WEEK / 3_600;
        }

        double cpuSlack() {
            return 1 - cpuUsed / cpuRequested;
        }

        double memorySlack() {
            return 1 - memoryUsed / memoryRequested;
        }

        @Override
        public String toString() {
            return String.format(
                    Locale.ROOT,
                    "%.0f %% | %.0f %% | %d | %.1f %%",
                    100 * cpuSlack(),
                    100 * memorySlack(),
                    ooms,
                    100.0 * throttledHours / hours);
        }
    }

    @TempDir
    private Path directory;

    @Test
    void theRecommendedValuesFreeResourcesWithoutKillsAndThrottling() throws Exception {
        SplittableRandom random = new SplittableRandom(27);
        List<Workload> workloads = new ArrayList<>();
        for (int i = 0; i < WORKLOADS; i++) {
            workloads.add(Workload.random(i, random));
        }
        Path metrics = directory.resolve("week.txt");
        Result before;
        try (BufferedWriter out = Files.newBufferedWriter(metrics)) {
            before = live(workloads, out);
            out.write("# EOF\n");
        }
        run("promtool", "tsdb", "create-blocks-from", "openmetrics", metrics.toString(), directory + "/data");
        Files.delete(metrics);
        List<Workload> changed = new ArrayList<>();
        try (RunningPrometheus prometheus = new RunningPrometheus(
                directory, "global: {}\n", "--storage.tsdb.retention.time=100y", "--query.lookback-delta=61m")) {
            Map<String, Double> cpuRequest = recorded(prometheus, "cpu_recommended_request_cores");
            Map<String, Double> cpuLimit = recorded(prometheus, "cpu_recommended_limit_cores");
            Map<String, Double> memoryRequest = recorded(prometheus, "memory_recommended_request_bytes");
            Map<String, Double> memoryLimit = recorded(prometheus, "memory_recommended_limit_bytes");
            for (Workload each : workloads) {
                changed.add(each.with(new Settings(
                        Objects.requireNonNull(cpuRequest.get(each.name())),
                        Objects.requireNonNull(cpuLimit.get(each.name())),
                        Objects.requireNonNull(memoryRequest.get(each.name())) / MIB,
                        Objects.requireNonNull(memoryLimit.get(each.name())) / MIB)));
            }
        }
        Result after = live(changed, null);
        System.out.println(
                "| | CPU slack | memory slack | OOMs | throttled hours |\n| --- | --- | --- | --- | --- |\n| current | "
                        + before + " |\n| recommended | " + after + " |");
        assertTrue(after.cpuSlack() < before.cpuSlack(), "less CPU is requested without need");
        assertTrue(after.memorySlack() < before.memorySlack(), "less memory is requested without need");
        assertTrue(after.ooms < before.ooms, "fewer containers are killed");
        assertTrue(after.throttledHours < before.throttledHours, "fewer containers are throttled");
    }

    private static Result live(List<Workload> workloads, @Nullable BufferedWriter out) throws IOException {
        Result result = new Result();
        int node = 0;
        for (Workload workload : workloads) {
            for (int pod = 0; pod < workload.pods(); pod++) {
                SimulatedContainer container =
                        new SimulatedContainer(workload.need(), workload.settings(), 1_000L * node + pod);
                String labels = "{instance=\"n%d\",namespace=\"shop\",pod=\"%s-%d\""
                        .formatted(node++ % NODES, workload.name(), pod);
                for (int second = 0; second < WEEK; second += SimulatedContainer.STEP_SECONDS) {
                    container.step(second);
                    if (out != null && second % SCRAPE_SECONDS == 0) {
                        write(out, workload, container, labels, BEGIN + second);
                    }
                }
                result.add(container, workload.settings());
            }
        }
        return result;
    }

    private static void write(
            BufferedWriter out, Workload workload, SimulatedContainer container, String labels, long time)
            throws IOException {
        out.write("kubepods_pod_info" + labels + ",workload_kind=\"Deployment\",workload=\"" + workload.name()
                + "\"} 1 " + time + "\n");
        Advice advice = container.advice();
        String of = labels + ",container=\"c\"} ";
        if (!Double.isNaN(advice.cpuRequestCores())) {
            out.write("kubepods_container_cpu_recommended_request_cores" + of + advice.cpuRequestCores() + " " + time
                    + "\n");
            out.write(
                    "kubepods_container_cpu_recommended_limit_cores" + of + advice.cpuLimitCores() + " " + time + "\n");
            out.write("kubepods_container_memory_recommended_request_bytes" + of + advice.memoryRequestBytes() + " "
                    + time + "\n");
            out.write("kubepods_container_memory_recommended_limit_bytes" + of + advice.memoryLimitBytes() + " " + time
                    + "\n");
        }
    }

    private static void run(String... command) throws IOException, InterruptedException {
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertEquals(0, process.waitFor(), said);
    }

    /** The highest value of a recording rule in the week, by workload. */
    private static Map<String, Double> recorded(RunningPrometheus prometheus, String what)
            throws IOException, InterruptedException {
        String name = "workload_container:kubepods_" + what + ":max";
        String rule = Rules.all().stream()
                .filter(each -> each.path("record").asString("").equals(name))
                .map(each -> each.path("expr").asString())
                .findFirst()
                .orElseThrow();
        String query = URLEncoder.encode("max_over_time((" + rule + ")[7d:1h])", StandardCharsets.UTF_8);
        JsonNode answer = new ObjectMapper()
                .readTree(prometheus.get("/api/v1/query?time=" + (BEGIN + WEEK - 1) + "&query=" + query));
        Map<String, Double> byWorkload = new HashMap<>();
        for (JsonNode series : answer.at("/data/result")) {
            byWorkload.put(
                    series.at("/metric/workload").asString(),
                    Double.valueOf(series.at("/value/1").asString()));
        }
        assertEquals(WORKLOADS, byWorkload.size(), answer::toString);
        return byWorkload;
    }
}
