package io.kubepods.agent;

import static io.kubepods.agent.support.Fixtures.config;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kubepods.GoldenFile;
import io.kubepods.agent.cli.Config;
import io.kubepods.agent.cli.Snapshot;
import io.kubepods.agent.support.Fixtures;
import io.kubepods.agent.support.LocalHttp;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Compares the agent's output for each fixture node with a golden file. After an intended change, {@code ./mvnw verify
 * -Dgolden.update=true} rewrites the files. Review the difference.
 */
class EndToEndTest {

    /** Removes what differs from run to run: metrics of the JVM, durations and versions. */
    private static final Pattern STEADY =
            Pattern.compile("kubepods_(ooms|container|pod|slice|node|agent_(cgroups|kubepods_trees|hidden"
                    + "|unknown_keys|pods_file_errors|tick_failures))_?.*");

    /** The time of the scrape, and times at which files were created. */
    private static final Pattern TIMES =
            Pattern.compile("(container_last_seen\\{.*}|container_start_time_seconds\\{container=\"\",.*}) .*");

    private static final Pattern HELD_COUNTER =
            Pattern.compile("(# \\w+ )?kubepods_(ooms|container_oom_kills|container_terminations|pod_evictions)_total");

    static List<Path> nodes() throws IOException {
        return Fixtures.nodes();
    }

    @Test
    void thereAreNodesOfManyLayouts() throws IOException {
        assertTrue(nodes().size() >= 10);
    }

    @ParameterizedTest
    @MethodSource("nodes")
    void servesWhatTheGoldenFileSays(Path node) throws Exception {
        String served;
        try (Agent agent = Agent.start(config(node))) {
            served = steady(get(agent, "/metrics"));
        }
        GoldenFile.check(Fixtures.golden(node, "metrics.prom"), served);
    }

    @ParameterizedTest
    @MethodSource("nodes")
    void snapshotPrintsTheSameSeriesWithoutTheCountersThatCannotRise(Path node) throws Exception {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        Snapshot.print(new Main(), config(node), out);
        List<String> golden = Files.readAllLines(Fixtures.golden(node, "metrics.prom")).stream()
                .filter(line -> !line.contains("kubepods_agent_"))
                .filter(line -> !HELD_COUNTER.matcher(line).lookingAt())
                .toList();
        assertEquals(golden, out.toString(UTF_8).lines().toList());
    }

    /** The node's files were captured after OOM kills in two pods. */
    @Test
    void snapshotHasTheKernelsCountOfKillsAndNoFalseZero() throws Exception {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        Snapshot.print(new Main(), config(Fixtures.node("kind-captured")), out);
        List<String> kills = out.toString(UTF_8)
                .lines()
                .filter(line -> line.contains("pod=\"eater\""))
                .filter(line -> line.matches(
                        "kubepods_(\\w*oom(s|_kills)_total|pod_memory_events_total\\{event=\"oom_kill\").*"))
                .filter(line -> !line.startsWith("kubepods_pod_unattributed"))
                .toList();
        assertEquals(
                List.of(
                        "kubepods_pod_memory_events_total{event=\"oom_kill\",namespace=\"two\",pod=\"eater\",workload=\"eater\",workload_kind=\"Pod\"} 3.0"),
                kills);
    }

    /** The nodes whose /metrics/cadvisor is compared too. */
    @ParameterizedTest
    @ValueSource(strings = {"crio-crun", "kubeadm", "kernel-5.10", "worked-examples"})
    void servesCadvisorsFamilies(String name) throws Exception {
        Path node = Fixtures.node(name);
        String served;
        try (Agent agent = Agent.start(config(node))) {
            served = TIMES.matcher(get(agent, "/metrics/cadvisor")).replaceAll("$1 0");
        }
        GoldenFile.check(Fixtures.golden(node, "cadvisor.prom"), served);
    }

    @Test
    void ofAllFamiliesThoseThatAreAskedFor() throws Exception {
        try (Agent agent = Agent.start(config(Fixtures.node("kubeadm")))) {
            String two = get(
                    agent,
                    "/metrics?name%5B%5D=kubepods_container_cpu_usage_seconds_total&name[]=kubepods_node_info"
                            + "&name[]=kubepods_agent_cgroups&name[]=kubepods_container_cpu_throttle_tick_ratio_bucket");
            assertEquals(
                    List.of(
                            "kubepods_agent_cgroups",
                            "kubepods_container_cpu_throttle_tick_ratio",
                            "kubepods_container_cpu_usage_seconds_total",
                            "kubepods_node_info"),
                    types(two));
            assertEquals(
                    List.of("container_memory_rss"),
                    types(get(agent, "/metrics/cadvisor?name%5B%5D=container_memory_rss")));
            assertEquals("", get(agent, "/metrics?name%5B%5D=nothing"));
        }
    }

    @Test
    void countsDropsFromZero() throws Exception {
        try (Agent agent = Agent.start(config(Fixtures.node("kubeadm")))) {
            assertEquals(
                    8,
                    get(agent, "/metrics")
                            .lines()
                            .filter(line -> line.matches("kubepods_agent_dropped_total\\{list=.*} 0\\.0"))
                            .count());
        }
    }

    private static List<String> types(String exposition) {
        return exposition
                .lines()
                .filter(line -> line.startsWith("# TYPE "))
                .map(line -> line.split(" ", -1)[2])
                .sorted()
                .toList();
    }

    @Test
    void countsWhatNoKernelWrites() throws Exception {
        String served;
        try (Agent agent = Agent.start(config(Fixtures.node("odd")))) {
            served = get(agent, "/metrics");
        }
        List<String> malformed = served.lines()
                .filter(line -> line.startsWith("kubepods_agent_malformed_files_total"))
                .map(line -> line.substring(line.indexOf('"') + 1, line.lastIndexOf('"')))
                .toList();
        assertEquals(List.of("cpu.pressure", "cpu.stat", "io.pressure", "memory.max"), malformed);
    }

    @Test
    void showsPeopleTheNode() throws Exception {
        try (Agent agent = Agent.start(config(Fixtures.node("worked-examples")))) {
            String page = get(agent, "/");
            assertTrue(page.contains("<a href=\"/pod?name=shop%2Forder-api\">shop/order-api</a> <b>api</b>"), page);
            String pod = get(agent, "/pod?name=shop/order-api");
            assertTrue(pod.contains("limits.memory 170Mi    178257920"), pod);
            assertTrue(get(agent, "/pod?name=order-api").contains("<h1>shop/order-api</h1>"), "by its name alone");
            assertEquals("Add the name of a pod: /pod?name=shop/order-api\n", get(agent, "/pod"));
            assertEquals(400, LocalHttp.get(agent, "/pod").statusCode());
            for (String path : agent.paths()) {
                assertEquals(!path.equals("/metrics"), Config.Web.isTaken(path), path);
                assertTrue(LocalHttp.get(agent, path).statusCode() != 404, path);
            }
            HttpResponse<String> none = LocalHttp.get(agent, "/pod?name=shop/order-ap");
            assertEquals(404, none.statusCode());
            assertTrue(none.body().contains("<a href=\"/pod?name=shop%2Forder-api\">shop/order-api</a>"), none.body());
            String json = get(agent, "/api/v1/node");
            assertTrue(json.contains("\"namespace\":\"shop\",\"pod\":\"order-api\",\"container\":\"api\""), json);
            assertTrue(json.contains("\"limitBytes\":178257920"), json);
        }
    }

    @Test
    void answersEveryPathItHas() throws Exception {
        try (Agent agent = Agent.start(config(Fixtures.node("empty")))) {
            assertTrue(get(agent, "/").contains("href=\"/metrics\""));
            assertTrue(get(agent, "/node.js").contains("fetch("));
            assertTrue(get(agent, "/node.css").contains("color-scheme"));
            assertTrue(get(agent, "/icon.svg").startsWith("<svg"));
            assertTrue(get(agent, "/api/v1/node").contains("\"containers\":[]"));
            assertEquals("ok\n", get(agent, "/healthz"));
            get(agent, "/metrics");
            assertTrue(List.of("ok\n", "The node's files have not been read yet.\n")
                    .contains(get(agent, "/readyz")));
            assertEquals(404, LocalHttp.get(agent, "/nothing").statusCode());
        }
    }

    private static String get(Agent agent, String path) throws IOException, InterruptedException {
        return LocalHttp.get(agent, path).body();
    }

    private static String steady(String exposition) {
        return exposition
                .lines()
                .filter(line ->
                        STEADY.matcher(line.replaceFirst("# (HELP|TYPE) ", "")).matches())
                .collect(Collectors.joining("\n", "", "\n"));
    }
}
