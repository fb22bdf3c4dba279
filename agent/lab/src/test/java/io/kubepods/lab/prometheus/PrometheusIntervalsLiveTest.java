package io.kubepods.lab.prometheus;

import static io.kubepods.lab.prometheus.RecordedDemo.BEGIN;
import static io.kubepods.lab.prometheus.RecordedDemo.END;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kubepods.Repository;
import io.kubepods.dashboards.Dashboard;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** The dashboards must be right with each usual scrape interval, also if Grafana's data source assumes another one. */
class PrometheusIntervalsLiveTest {
    private static final List<Integer> INTERVALS = List.of(15, 30, 60);
    private static final long QUARTER = END - BEGIN;
    private static final List<Long> RANGES = List.of(QUARTER, 3 * 3_600L, 86_400L, 7 * 86_400L, 30 * 86_400L);

    /** A scrape at the very second of a query would put one more sample into each range. */
    private static final int OFFSET = 7;

    private static final Pattern VARIABLE = Pattern.compile("\\$(\\w+)");
    private static final Map<String, String> POD = Map.of("namespace", "shop", "pod", "api-0");

    @TempDir
    Path directory;

    private record Target(String name, JsonNode panel, JsonNode json) {
        boolean isBarsOf(String metric) {
            String style = panel.at("/fieldConfig/defaults/custom/drawStyle").asString("");
            return style.equals("bars") && json.path("expr").asString().contains(metric);
        }
    }

    @Test
    void noPanelLosesALine() throws Exception {
        Map<String, Set<String>> lines = new TreeMap<>();
        for (int scrape : INTERVALS) {
            try (RunningPrometheus prometheus = start("every-" + scrape)) {
                RecordedDemo.writeScrapes(directory.resolve("demo-" + scrape), prometheus, scrape, OFFSET);
                RecordedDemo.recordRules(prometheus);
                for (int assumed : INTERVALS) {
                    lines.put("scrapes " + scrape + " s, Grafana " + assumed + " s", withData(prometheus, assumed));
                }
            }
        }
        Set<String> usual = lines.getOrDefault("scrapes 15 s, Grafana 15 s", Set.of());
        assertTrue(usual.size() > 60, usual::toString);
        List<String> lost = new ArrayList<>();
        lines.forEach((setup, found) ->
                usual.stream().filter(line -> !found.contains(line)).forEach(line -> lost.add(setup + ": " + line)));
        assertEquals(List.of(), lost);
    }

    /** Returns the lines of graphs, and the columns of tables. */
    private static Set<String> withData(RunningPrometheus prometheus, int assumed) throws Exception {
        Set<String> found = new TreeSet<>();
        for (Target target : targets()) {
            if (!query(prometheus, target, END, QUARTER, assumed).isEmpty()) {
                found.add(target.name);
            }
        }
        return found;
    }

    /** Of six kills, three come within one scrape. */
    @ParameterizedTest
    @CsvSource({"15", "30", "60"})
    void theBarsAddUpToTheKills(int scrape) throws Exception {
        long[] kills = {98, 201, 204, 208, 345, 700};
        try (RunningPrometheus prometheus = start("kills")) {
            writeKills(prometheus, scrape, kills);

            List<Target> graphs = targets().stream()
                    .filter(each -> each.isBarsOf("ooms_total"))
                    .toList();
            assertEquals(2, graphs.size());
            for (Target graph : graphs) {
                for (long range : RANGES) {
                    for (int assumed : INTERVALS) {
                        long step =
                                GrafanaIntervals.of(graph.panel, range, assumed).step();
                        JsonNode bars = query(prometheus, graph, END + step, range, assumed);
                        assertEquals(
                                kills.length, sum(bars), graph.name + ", " + range + " s, Grafana " + assumed + " s");
                    }
                }
            }
        }
    }

    /** The series appears at 0 with its first kill. */
    private static void writeKills(RunningPrometheus prometheus, int scrape, long[] kills) throws Exception {
        RemoteWrite scrapes = new RemoteWrite(scrape);
        Map<String, String> container = new HashMap<>(POD);
        container.putAll(Map.of("container", "api", "cause", "container_limit"));

        for (long second = BEGIN + OFFSET; second <= END; second += scrape) {
            long age = second - BEGIN;
            long[] past = LongStream.of(kills).filter(kill -> kill <= age).toArray();
            if (past.length > 0) {
                scrapes.add(series("kubepods_ooms_total", container), second, age < kills[0] + 70 ? 0 : past.length);
            }
        }
        scrapes.send(prometheus.url(), END + scrape);
    }

    private static Map<String, String> series(String metric, Map<String, String> labels) {
        Map<String, String> all = new HashMap<>(labels);
        all.putAll(Map.of("__name__", metric, "instance", "node-1"));
        return all;
    }

    private static double sum(JsonNode bars) {
        return bars.findValues("values").stream()
                .flatMap(JsonNode::valueStream)
                .mapToDouble(bar -> Double.parseDouble(bar.get(1).asString()))
                .sum();
    }

    private RunningPrometheus start(String name) throws IOException, InterruptedException {
        RunningPrometheus prometheus =
                new RunningPrometheus(Files.createDirectory(directory.resolve(name)), "{}", RemoteWrite.FLAG);
        prometheus.await("1", "vector(1)");
        return prometheus;
    }

    private static List<Target> targets() {
        List<Target> targets = new ArrayList<>();
        for (Dashboard dashboard : Dashboard.all()) {
            JsonNode json = new ObjectMapper().readTree(Repository.path("dashboards/" + dashboard.file()));
            json.path("panels")
                    .valueStream()
                    .flatMap(each -> each.has("panels") ? each.path("panels").valueStream() : Stream.of(each))
                    .forEach(panel -> panel.path("targets").forEach(target -> {
                        String name = String.join(
                                "/",
                                dashboard.uid(),
                                panel.path("title").asString(),
                                target.path("refId").asString());
                        targets.add(new Target(name, panel, target));
                    }));
        }
        return targets;
    }

    /** Grafana rounds the ends of a graph down to its step. All variables are set to "All". */
    private static JsonNode query(RunningPrometheus prometheus, Target target, long end, long range, int assumed)
            throws IOException, InterruptedException {
        GrafanaIntervals grafana = GrafanaIntervals.of(target.panel, range, assumed);
        String expression = VARIABLE.matcher(target.json.path("expr").asString())
                .replaceAll(match -> grafana.variables().getOrDefault(match.group(1), ".*"));
        long step = grafana.step();
        long start = Math.max(end - range, BEGIN); // earlier steps have no data, and would only take time
        String path = target.json.path("instant").asBoolean()
                ? "query?time=" + end
                : "query_range?step=" + step + "&start=" + start / step * step + "&end=" + end / step * step;
        return RecordedWeek.query(prometheus, path, expression);
    }
}
