package io.kubepods.lab.prometheus;

import static io.kubepods.lab.prometheus.RecordedDemo.BEGIN;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kubepods.Repository;
import io.kubepods.dashboards.Dashboard;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** The dashboards must be right with each usual scrape interval, also if Grafana's data source assumes another one. */
class PrometheusIntervalsLiveTest {
    private static final long END = BEGIN + 15 * 60;
    private static final List<Integer> INTERVALS = List.of(15, 30, 60);

    /** A scrape at the very second of a query would put one more sample into each range. */
    private static final int OFFSET = 7;

    @TempDir
    Path directory;

    private record Target(String name, JsonNode panel, JsonNode json) {}

    @Test
    void noPanelLosesALine() throws Exception {
        Map<String, Set<String>> lines = new TreeMap<>();
        for (int scrape : INTERVALS) {
            try (RunningPrometheus prometheus = start("every-" + scrape)) {
                RecordedDemo.writeScrapes(directory.resolve("demo-" + scrape), prometheus, END, scrape, OFFSET);
                RecordedDemo.recordRules(prometheus, END);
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
            if (!query(prometheus, target, assumed).isEmpty()) {
                found.add(target.name);
            }
        }
        return found;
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

    /** All variables are set to "All". */
    private static JsonNode query(RunningPrometheus prometheus, Target target, int assumed)
            throws IOException, InterruptedException {
        GrafanaIntervals grafana = GrafanaIntervals.of(target.panel, END - BEGIN, assumed);
        String expression = GrafanaVariables.fillIn(target.json.path("expr").asString(), grafana.variables());
        return RecordedWeek.query(
                prometheus, grafana.request(target.json, END), expression.replaceAll("\\$\\w+", ".*"));
    }
}
