package io.kubepods.agent;

import static io.kubepods.agent.support.LocalHttp.get;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fabric8.kubernetes.api.model.Pod;
import io.kubepods.PlainNode;
import io.kubepods.agent.kubernetes.kube.TestApiServer;
import io.kubepods.agent.kubernetes.kube.Wait;
import io.kubepods.agent.support.CapturedLog;
import io.kubepods.agent.support.ConfigBuilder;
import io.kubepods.agent.support.Exposition;
import io.kubepods.agent.support.Exposition.Sample;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the agent with an API server over TLS that stops, returns, refuses requests, or never starts. */
class KubeTest {
    private static final Duration LONG = Duration.ofMinutes(10);

    private final TestApiServer server;
    private final PlainNode node;

    KubeTest(@TempDir Path directory) throws IOException {
        server = new TestApiServer(Files.createDirectory(directory.resolve("serviceaccount")));
        node = PlainNode.withKubepods(directory.resolve("node"));
    }

    @AfterEach
    void tearDown() {
        server.close();
    }

    private static String uid(int number) {
        return "00000000-0000-0000-0000-%012d".formatted(number);
    }

    private static String id(int number) {
        return "%064d".formatted(number);
    }

    private static Pod pod(int number) {
        return TestApiServer.pod(uid(number), "api-" + number, id(number));
    }

    private Agent start(Duration syncTimeout) throws IOException {
        return Agent.start(
                new ConfigBuilder(node.root).kube(server, syncTimeout).build());
    }

    private List<Sample> metrics(Agent agent) throws IOException, InterruptedException {
        return Exposition.parse(get(agent, "/metrics").body());
    }

    private static double value(List<Sample> samples, String name) {
        return Exposition.of(samples, name).getFirst().value();
    }

    /** The containers with a CPU usage, which every container has. */
    private Set<String> containers(Agent agent) throws IOException, InterruptedException {
        return Exposition.of(metrics(agent), "kubepods_container_cpu_usage_seconds_total").stream()
                .map(sample -> sample.label("namespace") + "/" + sample.label("pod") + "/" + sample.label("container"))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    @Test
    void numbersAndNamesGoOnWithoutTheApiServerAndNewNamesComeWhenItReturns() throws Exception {
        node.add(uid(1), id(1));
        server.put(pod(1));
        try (Agent agent = start(LONG)) {
            Wait.until("the first name", () -> containers(agent).equals(Set.of("shop/api-1/api")));
            assertEquals(200, get(agent, "/readyz").statusCode());
            Wait.until("a watch", () -> value(metrics(agent), "kubepods_agent_pod_watch_up") == 1);
            Wait.until(
                    "a tick after the node was read",
                    () -> !Exposition.of(metrics(agent), "kubepods_node_cpu_capacity_cores")
                            .isEmpty());
            List<Sample> before = metrics(agent);
            assertEquals(8, value(before, "kubepods_node_cpu_capacity_cores"));
            assertEquals(16L << 30, value(before, "kubepods_node_memory_capacity_bytes"));
            assertTrue(value(before, "kubepods_agent_pod_watch_last_event_timestamp_seconds") > 1e9);

            server.stop();
            Wait.until("the watch is down", () -> value(metrics(agent), "kubepods_agent_pod_watch_up") == 0);
            node.add(uid(2), id(2));
            String unnamed = "/" + uid(2) + "/" + id(2).substring(0, 12);
            Wait.until("the new container", () -> containers(agent).equals(Set.of("shop/api-1/api", unnamed)));
            assertEquals(1, value(metrics(agent), "kubepods_agent_cgroups_unnamed"));
            assertEquals(200, get(agent, "/readyz").statusCode());
            assertEquals(200, get(agent, "/healthz").statusCode());

            server.put(pod(2));
            server.start();
            Wait.until("the new name", () -> containers(agent).equals(Set.of("shop/api-1/api", "shop/api-2/api")));
        }
    }

    @Test
    void anOomIsAnEventOnItsPod() throws Exception {
        node.add(uid(1), id(1));
        node.oomKills(uid(1), id(1), 0);
        server.put(pod(1));
        try (Agent agent = start(LONG)) {
            Wait.until("the name", () -> containers(agent).equals(Set.of("shop/api-1/api")));
            node.oomKills(uid(1), id(1), 1);
            Wait.until("an event", () -> server.created().size() == 1);
            String event = server.created().getFirst();
            assertTrue(
                    event.contains("POST /api/v1/namespaces/shop/events")
                            && event.contains("\"uid\":\"" + uid(1) + "\"")
                            && event.contains("OOM kill in shop/api-1/api: OOM-killed at its memory limit"),
                    event);
            assertEquals(0, value(metrics(agent), "kubepods_agent_events_failed_total"));
        }
    }

    @Test
    void withoutAnyApiServerItIsReadyAfterAWhileAndServesAllNumbers() throws Exception {
        node.add(uid(1), id(1));
        server.stop();
        try (CapturedLog log = new CapturedLog(Sources.class);
                Agent agent = start(Duration.ofSeconds(2))) {
            Wait.until("it is said", () -> log.lines().stream().anyMatch(line -> line.contains("is ready without")));
            Wait.until("ready", () -> get(agent, "/readyz").statusCode() == 200);
            assertEquals(Set.of("/" + uid(1) + "/" + id(1).substring(0, 12)), containers(agent));
            List<Sample> samples = metrics(agent);
            assertEquals(0, value(samples, "kubepods_agent_pod_watch_up"));
            assertEquals(List.of(), Exposition.of(samples, "kubepods_agent_pod_watch_last_event_timestamp_seconds"));
        }
    }

    @Test
    void explainSaysWhyThePodsAreNotKnown() throws Exception {
        server.failWith(403);
        node.add(uid(1), id(1));
        try (Agent agent = start(LONG)) {
            Wait.until(
                    "an answer of the API server",
                    () -> get(agent, "/api/v1/explain?pod=" + uid(1))
                            .body()
                            .contains("\"specUnknown\":\"Cannot list or watch pods on https://"));
            String byName = get(agent, "/api/v1/explain?pod=shop/api-1").body();
            assertTrue(
                    byName.contains(
                            "There is no known pod shop/api-1 on this node. Cannot list or watch pods on https://"),
                    byName);
        }
    }

    @Test
    void itIsNotReadyBeforeThatAndAliveAllTheTime() throws Exception {
        server.failWith(403);
        node.add(uid(1), id(1));
        server.put(pod(1));
        try (Agent agent = start(LONG)) {
            Wait.until(
                    "the refusal is counted",
                    () -> Exposition.of(metrics(agent), "kubepods_agent_pod_watch_errors_total").stream()
                            .anyMatch(sample -> sample.label("reason").equals("forbidden") && sample.value() > 0));
            assertEquals(503, get(agent, "/readyz").statusCode());
            assertEquals(200, get(agent, "/healthz").statusCode());
            assertFalse(containers(agent).contains("shop/api-1/api"));
            server.failWith(0);
            Wait.until("ready", () -> get(agent, "/readyz").statusCode() == 200);
            Wait.until("the name", () -> containers(agent).equals(Set.of("shop/api-1/api")));
        }
    }
}
