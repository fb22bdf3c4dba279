package io.kubepods.lab.latency;

import io.kubepods.measure.Thresholds;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.zip.GZIPInputStream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/**
 * One line from {@code agent/lab/latency/record} or {@code record-model}: a server under a CPU limit, or beside a busy neighbour.
 *
 * @param delay the most seconds that one request took longer than in the undisturbed run
 * @param delayedShare the share of the time in which a request was waiting that took longer by more than the default threshold
 */
record Run(Setup setup, long quotaMicros, double delay, double delayedShare, JsonNode line) {
    private static final long STEP_MICROS = 100_000;
    private static final int WINDOW_STEPS = 3_000;

    /** @param level the cgroup with the limit: container, pod or both */
    record Setup(String server, String shape, long seed, int cpus, String level, long periodMicros) {
        /** Returns true if its load is a share of one core, or that of a batch client. Such a run needs no undisturbed one. */
        boolean isShareOfCore() {
            return shape.matches("(load|batch)-.*");
        }

        /** The argument of {@code record}. */
        String with(String limits) {
            return String.join(",", server, shape, "" + seed, level, "" + periodMicros / 1_000, limits);
        }
    }

    /** Returns the disturbed runs. Each must come after the undisturbed one. */
    static List<Run> read(Path file) throws IOException {
        return of(lines(file));
    }

    static List<Run> of(List<JsonNode> lines) {
        Map<Setup, JsonNode> unlimited = new HashMap<>();
        List<Run> runs = new ArrayList<>();
        for (JsonNode line : lines) {
            Setup setup = new Setup(
                    line.get("server").asString(),
                    line.get("shape").asString(),
                    line.path("seed").asLong(0),
                    line.path("cpus").asInt(2),
                    line.path("level").asString("container"),
                    line.path("period_usec").asLong(100_000));
            long quota = line.get("quota_usec").asLong();
            if (quota < 0 && !line.has("request_millis")) {
                unlimited.put(setup, line.get("requests"));
            } else {
                // A single thread is no faster without a limit, so each request is compared with its own CPU time.
                double[] delays = setup.isShareOfCore()
                        ? delaysBeyondWork(line)
                        : delays(
                                line,
                                i -> Objects.requireNonNull(unlimited.get(setup))
                                        .get(i)
                                        .get(1));
                runs.add(new Run(
                        setup, quota, Arrays.stream(delays).max().orElseThrow(), delayedShare(line, delays), line));
            }
        }
        return runs;
    }

    static List<JsonNode> lines(Path file) throws IOException {
        try (InputStream raw = Files.newInputStream(file);
                InputStream text = file.toString().endsWith(".gz") ? new GZIPInputStream(raw) : raw) {
            return new BufferedReader(new InputStreamReader(text, StandardCharsets.UTF_8))
                    .lines()
                    .map(new ObjectMapper()::readTree)
                    .toList();
        }
    }

    private static double[] delaysBeyondWork(JsonNode line) {
        return delays(line, i -> line.get("work_millis").get(i));
    }

    /** @param undisturbed the milliseconds that each request needs, by its index */
    private static double[] delays(JsonNode line, IntFunction<JsonNode> undisturbed) {
        JsonNode requests = line.get("requests");
        return IntStream.range(0, requests.size())
                .mapToDouble(i -> (requests.get(i).get(1).asDouble()
                                - undisturbed.apply(i).asDouble())
                        / 1e3)
                .toArray();
    }

    private static double delayedShare(JsonNode line, double[] delays) {
        BitSet millis = new BitSet();
        for (int i = 0; i < delays.length; i++) {
            if (delays[i] > Thresholds.DEFAULT.delay().toMillis() / 1e3) {
                JsonNode request = line.get("requests").get(i);
                int due = (int) (1e3 * request.get(0).asDouble());
                millis.set(due, due + (int) request.get(1).asDouble());
            }
        }
        return Math.min(
                1,
                1e3 * millis.cardinality() / STEP_MICROS / line.get("counters").size());
    }

    /** The median of the seconds that its requests have waited. Only for a load that is a share of one core. */
    double medianWait() {
        double[] waits = delaysBeyondWork(line);
        Arrays.sort(waits);
        return waits[waits.length / 2];
    }

    /** The share of its limit that the server has used. */
    double use() {
        JsonNode rows = line.get("counters");
        return rows.get(rows.size() - 1).get(0).asDouble() / rows.size() / STEP_MICROS / (limitMillis() / 1e3);
    }

    /** A neighbour that is no server requests eight cores. */
    long neighbourRequestMillis() {
        return servingRequestMillis() > 0 ? servingRequestMillis() : 8_000;
    }

    /** True if kubernetes-mixin's CPUThrottlingHigh would fire, but for its waiting time. It reads the counters of the container. */
    boolean exceedsUsualRatio() {
        return windows().anyMatch(step -> riseInWindow(step, "/2") > 0.25 * riseInWindow(step, "/1"));
    }

    /** True if {@code rate(container_pressure_cpu_stalled_seconds_total[5m]) > 0.05} holds at any time. The kubelet exports that series. */
    boolean exceedsKubeletPressure() {
        return windows().anyMatch(step -> riseInWindow(step, "/5") > 0.05 * WINDOW_STEPS * STEP_MICROS);
    }

    private IntStream windows() {
        return IntStream.range(0, line.get("counters").size());
    }

    private long riseInWindow(int step, String column) {
        JsonNode rows = line.get("counters");
        return repeated(rows, step + WINDOW_STEPS, column) - repeated(rows, step, column);
    }

    /** Returns a counter after this many steps of 100 ms, with the run in a loop. It repeats whole seconds, because the pressure was read at those. */
    long repeated(JsonNode rows, int step, String column) {
        int length = rows.size() - (hasPressure() ? rows.size() % 10 : 0);
        return step / length * rows.get(length - 1).at(column).asLong()
                + rows.get(step % length).at(column).asLong();
    }

    /** The seconds between two rare bursts; 0 for other runs. */
    int everySeconds() {
        return line.path("every_seconds").asInt(0);
    }

    long limitMillis() {
        return Math.round(1e3 * quotaMicros / setup.periodMicros);
    }

    boolean hasPressure() {
        return line.has("node_some_usec");
    }

    boolean hasNeighbour() {
        return line.has("request_millis");
    }

    long requestMillis() {
        return line.path("request_millis").asLong(10);
    }

    /** Returns 0 unless the neighbour is a server. */
    long servingRequestMillis() {
        return line.path("serving_request_millis").asLong(0);
    }

    /** The seconds of the slowest burst of a neighbour that is a server; otherwise 0. */
    double neighbourLatency() {
        return line.path("neighbour_latencies")
                .valueStream()
                .mapToDouble(JsonNode::asDouble)
                .max()
                .orElse(0);
    }

    long neighbourMillis() {
        return line.path("neighbour_busy_ms").asLong(0);
    }

    @Override
    public String toString() {
        String resources = hasNeighbour() && !setup.isShareOfCore()
                ? (quotaMicros > 0 ? "limit " + limitMillis() + "m, " : "") + "request " + requestMillis()
                        + "m, neighbour " + neighbourMillis() + " ms"
                        + (servingRequestMillis() > 0 ? " as a server" : "")
                : limitMillis() + "m";
        return setup.with(resources) + " on " + setup.cpus + " CPUs"
                + (everySeconds() > 0 ? ", every " + everySeconds() + " s" : "");
    }
}
