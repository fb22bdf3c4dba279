package io.kubepods.lab.prometheus;

import static io.kubepods.lab.prometheus.TroubledNodes.SCRAPE_SECONDS;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.kubepods.Diagnosed;
import io.kubepods.agent.support.Rules;
import io.kubepods.agent.view.PodSearch;
import io.kubepods.diagnosis.Problem;
import io.kubepods.report.ContainerReport;
import io.kubepods.report.PodReport;
import io.kubepods.sampler.NodeSampler;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.file.Path;
import java.time.Duration;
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
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/**
 * An alert about a pod sends its reader to {@code explain}. A real Prometheus evaluates each such alert on the scrapes of {@link TroubledNodes}.
 * In each minute in which it fires, the same agent must report the problem that its runbook link leads to.
 */
class PrometheusAlertsLiveTest {
    /** Long enough for the longest {@code for} after the gap in the scrapes. */
    private static final int SECONDS = 75 * 60;

    /** The ids of the problems. A pod without a row in {@code top} has no entry there. */
    private static final Map<Moment, Set<String>> top = new HashMap<>();

    private static final Map<Moment, Set<String>> explain = new HashMap<>();
    private static RunningPrometheus prometheus;
    private static long start;

    private record Moment(String pod, long second) {}

    @BeforeAll
    static void start(@TempDir Path directory) throws Exception {
        start = Instant.now().getEpochSecond() - SECONDS;
        new TroubledNodes(directory, Instant.ofEpochSecond(start))
                .record(List.of("alerts"), SECONDS, PrometheusAlertsLiveTest::ask);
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
        ids.computeIfAbsent(moment, unused -> new TreeSet<>())
                .addAll(problems.stream().map(Problem::id).toList());
    }

    static Stream<Object[]> alertsAboutAPod() throws IOException {
        return Rules.all().stream()
                .filter(rule -> rule.path("annotations").toString().contains("$labels.pod"))
                .filter(rule -> !rule.get("alert").asString().equals("KubepodsProblem")) // it reads the diagnosis
                .map(rule -> new Object[] {
                    rule.get("alert").asString(),
                    rule.at("/annotations/runbook_url").asString().replaceFirst(".*#", ""),
                    Duration.parse("PT" + rule.path("for").asString("0m"))
                });
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("alertsAboutAPod")
    void explainAndTopHaveTheSameProblem(String alert, String id, Duration pending) throws Exception {
        List<Moment> firing = firing(alert, pending);
        assertFalse(firing.isEmpty(), alert + " never fires. Cause its problem in TroubledNodes.");
        // This alert is about the delay, whichever CPU limit causes it.
        Set<String> ids = alert.equals("KubepodsThrottledTooLong")
                ? Set.of(id, "throttled_in_bursts", "pod_throttled")
                : Set.of(id);
        List<String> misses = new ArrayList<>();
        for (Moment moment : firing) {
            if (Collections.disjoint(ids, explain.getOrDefault(moment, Set.of()))) {
                misses.add(moment + ": explain has " + explain.get(moment));
            }
            if (top.containsKey(moment) && Collections.disjoint(ids, top.get(moment))) {
                misses.add(moment + ": top has " + top.get(moment));
            }
        }
        assertEquals("", String.join("\n", misses), id);
    }

    private static List<Moment> firing(String alert, Duration pending) throws Exception {
        JsonNode answer = new ObjectMapper()
                .readTree(prometheus.get("/api/v1/query_range?start=%d&end=%d&step=%d&query=%s"
                        .formatted(
                                start,
                                start + SECONDS,
                                SCRAPE_SECONDS,
                                URLEncoder.encode(Rules.expanded(alert), UTF_8))));
        assertEquals("success", answer.path("status").asString(), answer::toString);
        List<Moment> firing = new ArrayList<>();
        for (JsonNode series : answer.at("/data/result")) {
            String pod = series.at("/metric/namespace").asString("") + "/"
                    + series.at("/metric/pod").asString("");
            long since = 0;
            long last = Integer.MIN_VALUE;
            for (JsonNode value : series.get("values")) {
                long second = value.get(0).asLong() - start;
                since = second - last > SCRAPE_SECONDS ? second : since;
                last = second;
                if (second - since >= pending.toSeconds()
                        && series.get("metric").has("pod")) {
                    firing.add(new Moment(pod, second));
                }
            }
        }
        return firing;
    }
}
