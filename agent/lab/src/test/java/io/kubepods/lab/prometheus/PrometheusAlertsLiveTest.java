package io.kubepods.lab.prometheus;

import static io.kubepods.lab.prometheus.TroubledNodes.SCRAPE_SECONDS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.kubepods.Diagnosed;
import io.kubepods.agent.support.Rules;
import io.kubepods.agent.view.PodSearch;
import io.kubepods.diagnosis.problems.Alert;
import io.kubepods.diagnosis.problems.Problem;
import io.kubepods.diagnosis.report.ContainerReport;
import io.kubepods.diagnosis.report.PodReport;
import io.kubepods.sampler.NodeSampler;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import tools.jackson.databind.JsonNode;

/**
 * An alert about a pod sends its reader to {@code explain}. A real Prometheus evaluates each such alert on the scrapes of {@link TroubledNodes}.
 * In each minute in which a pod keeps it firing, the same agent must report the problem that the alert names.
 */
class PrometheusAlertsLiveTest {
    /** Long enough for the slowest alert after the gap in the scrapes. */
    private static final int SECONDS = 75 * 60;

    /** The ids of the problems. A pod without a row in {@code top} has no entry there. */
    private static final Map<Moment, Set<String>> top = new HashMap<>();

    private static final Map<Moment, Set<String>> explain = new HashMap<>();
    private static RunningPrometheus prometheus;
    private static long start;

    private record Moment(String pod, long second) {}

    private record Firing(Moment moment, String problem) {}

    @BeforeAll
    static void start(@TempDir Path directory) throws Exception {
        start = Instant.now().getEpochSecond() - SECONDS;
        new TroubledNodes(directory, Instant.ofEpochSecond(start))
                .record(List.of("essential"), SECONDS, PrometheusAlertsLiveTest::ask);
        // Imported series have no staleness markers. The short lookback replaces them.
        prometheus = new RunningPrometheus(directory, "{}", "--query.lookback-delta=59s");
        prometheus.await("1", "vector(1)");
    }

    @AfterAll
    static void stop() {
        Stream.ofNullable(prometheus).forEach(RunningPrometheus::close);
    }

    private static void ask(NodeSampler agent, int second) {
        Set<String> pods = new TreeSet<>();
        for (ContainerReport row : Diagnosed.reports(agent).node().containers()) {
            pods.add(row.podPath());
            add(top, new Moment(row.podPath(), second), row.problems());
        }
        agent.terminations(all -> all.log().all()).stream()
                .filter(end -> !end.pod().isEmpty())
                .forEach(end -> pods.add(end.namespace() + "/" + end.pod()));
        for (String pod : pods) {
            PodReport report = PodSearch.explain(Diagnosed.of(agent), pod);
            add(explain, new Moment(pod, second), report.problems());
        }
    }

    private static void add(Map<Moment, Set<String>> ids, Moment moment, List<Problem> problems) {
        ids.computeIfAbsent(moment, _ -> new TreeSet<>())
                .addAll(problems.stream().map(Problem::id).toList());
    }

    @ParameterizedTest
    @EnumSource(
            mode = EnumSource.Mode.MATCH_NONE,
            names = {"NODE_.*", "AGENT_IMPAIRED", "OOM_IN_UNKNOWN_POD"})
    void explainAndTopHaveTheSameProblem(Alert alert) throws Exception {
        List<Firing> firing = firing(alert);
        assertFalse(firing.isEmpty(), alert + " never fires. Cause its problem in TroubledNodes.");
        List<String> misses = new ArrayList<>();
        for (Firing each : firing) {
            // This alert is about the delay, whichever CPU limit causes it.
            Set<String> ids = alert == Alert.THROTTLED
                    ? Set.of("throttled", "throttled_in_bursts", "pod_throttled")
                    : Set.of(each.problem);
            if (Collections.disjoint(ids, explain.getOrDefault(each.moment, Set.of()))) {
                misses.add(each + ": explain has " + explain.get(each.moment));
            }
            if (top.containsKey(each.moment) && Collections.disjoint(ids, top.get(each.moment))) {
                misses.add(each + ": top has " + top.get(each.moment));
            }
        }
        assertEquals("", String.join("\n", misses));
    }

    private static List<Firing> firing(Alert alert) throws Exception {
        String query = "kubepods_alert{alert='%s'} and on (namespace, workload) (%s)"
                .formatted(
                        alert.label(),
                        Rules.alert(alert.ruleName()).path("expr").asString());
        String range = "query_range?start=%d&end=%d&step=%d".formatted(start, start + SECONDS, SCRAPE_SECONDS);
        List<Firing> firing = new ArrayList<>();
        for (JsonNode series : RecordedWeek.query(prometheus, range, query)) {
            JsonNode labels = series.path("metric");
            String pod = labels.path("namespace").asString("") + "/"
                    + labels.path("pod").asString("");
            for (JsonNode value : series.get("values")) {
                firing.add(new Firing(
                        new Moment(pod, value.get(0).asLong() - start),
                        labels.path("problem").asString()));
            }
        }
        return firing;
    }
}
