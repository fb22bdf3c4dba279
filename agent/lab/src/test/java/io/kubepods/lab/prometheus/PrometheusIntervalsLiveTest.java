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
        assertTrue(usual.size() > 100, usual::toString);
        List<String> lost = new ArrayList<>();
        lines.forEach((setup, found) ->
                usual.stream().filter(line -> !found.contains(line)).forEach(line -> lost.add(setup + ": " + line)));
        assertEquals(List.of(), lost);
    }

    /** Returns the lines of graphs, and the columns of tables. */
    private static Set<String> withData(RunningPrometheus prometheus, int assumed) throws Exception {
        Set<String> found = new TreeSet<>();
        for (Target target : targets()) {
            for (JsonNode series : query(prometheus, target, END, QUARTER, assumed)) {
                found.add(target.name + " " + series.at("/metric/column").asString(""));
            }
        }
        return found;
    }

    /** Of six kills, three come within one scrape. Without the rules, the cluster's dashboard counts those as one, so here they are a minute apart. */
    @ParameterizedTest
    @CsvSource({"15, true", "30, true", "60, true", "15, false", "60, false"})
    void theBarsAddUpToTheKills(int scrape, boolean hasRules) throws Exception {
        long[] kills = hasRules ? new long[] {98, 101, 110, 208, 345, 700} : new long[] {98, 160, 223, 290, 400, 700};
        try (RunningPrometheus prometheus = start("kills")) {
            writeKills(prometheus, scrape, kills);
            if (hasRules) {
                RecordedDemo.recordRules(prometheus);
            }
            List<Target> graphs = targets().stream()
                    .filter(each -> each.isBarsOf("oom_incidents"))
                    .toList();
            assertEquals(4, graphs.size());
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

    /** As in the profile lean, the container's counter has no series before its first kill. */
    private static void writeKills(RunningPrometheus prometheus, int scrape, long[] kills) throws Exception {
        RemoteWrite scrapes = new RemoteWrite(scrape);
        Map<String, String> container = new HashMap<>(POD);
        container.putAll(Map.of("container", "api", "cause", "container_limit"));
        Map<String, String> slice = Map.of("slice", "kubepods", "cause", "container_limit");
        for (long second = BEGIN + OFFSET; second <= END; second += scrape) {
            long age = second - BEGIN;
            long[] past = LongStream.of(kills).filter(kill -> kill <= age).toArray();
            scrapes.add(series("kubepods_pod_memory_working_set_bytes", POD), second, 1);
            scrapes.add(series("kubepods_slice_oom_incidents_total", slice), second, 40 + past.length);
            if (past.length > 0) {
                scrapes.add(series("kubepods_container_oom_incidents_total", container), second, past.length);
                double last = (double) (BEGIN + past[past.length - 1]);
                scrapes.add(series("kubepods_container_oom_last_timestamp_seconds", container), second, last);
            }
        }
        scrapes.send(prometheus.url(), END + scrape);
    }

    /** The agent has 40 old errors, and two new ones. If it has just started, all are new. */
    @ParameterizedTest
    @CsvSource({"86400, 0, 2", "86400, 420, 2", "0, 0, 42", "0, 420, 42"})
    void oldErrorsDoNotCountAgainAfterAGap(int uptime, int gap, int expected) throws Exception {
        try (RunningPrometheus prometheus = start("errors")) {
            RemoteWrite scrapes = new RemoteWrite(15);
            for (long age = OFFSET; age <= QUARTER; age += 15) {
                if (age < 200 || age > 200 + gap) {
                    int errors = 40 + (age > 100 ? 1 : 0) + (age > 800 ? 1 : 0);
                    scrapes.add(series("kubepods_agent_pod_watch_errors_total", Map.of()), BEGIN + age, errors);
                    scrapes.add(series("process_uptime_seconds", Map.of()), BEGIN + age, (double) (uptime + age));
                }
            }
            scrapes.send(prometheus.url(), END);
            Target graph = targets().stream()
                    .filter(each -> each.isBarsOf("pod_watch_errors"))
                    .findAny()
                    .orElseThrow();
            assertEquals(expected, sum(query(prometheus, graph, END, QUARTER, 15)));
        }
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
