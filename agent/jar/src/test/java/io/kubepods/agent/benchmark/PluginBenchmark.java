package io.kubepods.agent.benchmark;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kubepods.agent.server.http.HttpServer;
import io.kubepods.agent.server.http.ListenAddress;
import io.kubepods.agent.server.http.Response;
import io.kubepods.agent.server.http.Route;
import io.kubepods.agent.server.http.ServerSecurity;
import io.kubepods.agent.support.RunningJar;
import io.kubepods.agent.view.FirstRows;
import io.kubepods.agent.view.ReportJson;
import io.kubepods.diagnosis.report.NodeReport;
import io.kubepods.plugin.SimulatedCluster;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * The plugin's launcher against 500 agents on loopback. Each has the demo's containers, repeated to 220.
 *
 * <p>{@code -Dbenchmark.other=DIRECTORY} names another built checkout, whose plugin then runs in turn with this one. With {@code
 * -Dbenchmark.hanging=true}, every fiftieth agent hangs, including the last.
 */
class PluginBenchmark {
    private static final int NODES = 500;
    private static final int CONTAINERS = 220;
    private static final int RUNS = 4;
    private static final boolean SOME_HANG = Boolean.getBoolean("benchmark.hanging");
    private static final List<String> CHECKOUTS = Stream.concat(
                    Stream.ofNullable(System.getProperty("benchmark.other")), Stream.of(".."))
            .toList();

    @TempDir
    private Path directory;

    @Test
    void topOfAllNodes() throws Exception {
        ObjectNode report;
        String explanation;
        try (RunningJar demo = RunningJar.start("--demo")) {
            report = (ObjectNode) JsonMapper.shared().readTree(demo.get("/api/v1/node"));
            explanation = demo.get("/api/v1/explain?pod=shop/cart");
        }
        for (int i = 0; report.path("containers").size() < CONTAINERS; i++) {
            report.withArrayProperty("containers").add(report.path("containers").get(i));
        }
        Response node = Response.text(200, report.toString());
        NodeReport all = ReportJson.read(report.toString(), NodeReport.class);
        Map<Object, Response> byQuery = new ConcurrentHashMap<>();
        Route rows = request -> request.query().isEmpty()
                ? node
                : byQuery.computeIfAbsent(
                        request.query(), _ -> FirstRows.answer(request, all, PluginBenchmark::rendered));
        Map<String, Route> routes =
                Map.of("/api/v1/node", rows, "/api/v1/explain", _ -> Response.text(200, explanation));
        List<HttpServer> agents = new ArrayList<>();
        try (SimulatedCluster cluster = new SimulatedCluster(directory);
                ServerSocket hangs = new ServerSocket(0, NODES, InetAddress.getLoopbackAddress())) {
            List<String> hanging = new ArrayList<>();
            for (int i = 1; i <= NODES; i++) {
                String name = "node-%03d".formatted(i);
                if (SOME_HANG && i % 50 == 0) {
                    hanging.add(name);
                    cluster.addAgent(name, hangs.getLocalPort(), "HTTP");
                } else {
                    agents.addFirst(HttpServer.start(new ListenAddress("127.0.0.1", 0), routes, ServerSecurity.NONE));
                    cluster.addAgent(name, agents.getFirst().address().getPort(), "HTTP");
                }
            }
            for (int run = 0; run < RUNS; run++) {
                for (String checkout : CHECKOUTS) {
                    String top = run(checkout, cluster, "top", "-A");
                    assertTrue(top.startsWith(agents.size() * CONTAINERS + " containers"), top);
                    assertEquals(SOME_HANG, top.contains("  " + String.join(", ", hanging) + ": no response"), top);
                }
            }
            String pod = JsonMapper.shared().readTree(explanation).path("pod").asString();
            cluster.addPod("cart", pod, "node-007", "");
            for (int i = 0; i < 3; i++) { // the first call writes the class archive
                assertTrue(run("..", cluster, "explain", pod).contains("throttled in"));
                assertEquals(List.of("agent-node-007"), List.copyOf(cluster.asked));
            }
        } finally {
            agents.forEach(HttpServer::close);
        }
    }

    private static Response rendered(NodeReport report) {
        ByteArrayOutputStream json = new ByteArrayOutputStream();
        ReportJson.write(report, json);
        return Response.text(200, json.toString(UTF_8));
    }

    private String run(String checkout, SimulatedCluster cluster, String command, String argument) throws IOException {
        ProcessBuilder plugin =
                new ProcessBuilder(checkout + "/deploy/kubectl-kubepods", command, argument).redirectErrorStream(true);
        plugin.environment().putAll(cluster.environment);
        plugin.environment().put("KUBECTL_KUBEPODS_JAVA_OPTIONS", "-Xmx256m");
        plugin.environment().put("XDG_CACHE_HOME", directory.toString());
        cluster.asked.clear();
        long start = System.nanoTime();
        String out = new String(plugin.start().getInputStream().readAllBytes(), UTF_8);
        System.out.printf(
                "%s of %s: %.1f s, %d connections%n",
                command, checkout, (System.nanoTime() - start) / 1e9, cluster.asked.size());
        return out;
    }
}
