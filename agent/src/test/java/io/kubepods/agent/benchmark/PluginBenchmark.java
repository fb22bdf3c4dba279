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
import io.kubepods.plugin.SimulatedCluster;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** The plugin's launcher against 500 agents on loopback. Each has the demo's containers, repeated to 220. Every fiftieth hangs, including the last. */
class PluginBenchmark {
    private static final int NODES = 500;
    private static final int CONTAINERS = 220;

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
        Map<String, Route> routes =
                Map.of("/api/v1/node", request -> node, "/api/v1/explain", request -> Response.text(200, explanation));
        List<HttpServer> agents = new ArrayList<>();
        try (SimulatedCluster cluster = new SimulatedCluster(directory);
                ServerSocket hangs = new ServerSocket(0, NODES, InetAddress.getLoopbackAddress())) {
            List<String> hanging = new ArrayList<>();
            for (int i = 1; i <= NODES; i++) {
                String name = "node-%03d".formatted(i);
                if (i % 50 == 0) {
                    hanging.add(name);
                    cluster.addAgent(name, hangs.getLocalPort(), "HTTP");
                } else {
                    agents.add(0, HttpServer.start(new ListenAddress("127.0.0.1", 0), routes, ServerSecurity.NONE));
                    cluster.addAgent(name, agents.get(0).address().getPort(), "HTTP");
                }
            }
            for (int run = 0; run < 3; run++) {
                String top = run(cluster, "top", "-A");
                assertTrue(
                        top.startsWith(agents.size() * CONTAINERS + " containers")
                                && top.contains("  " + String.join(", ", hanging) + ": no response"),
                        top);
            }
            String pod = JsonMapper.shared().readTree(explanation).path("pod").asString();
            cluster.addPod("cart", pod, "node-007", "");
            for (int i = 0; i < 3; i++) { // the first call writes the class archive
                assertTrue(run(cluster, "explain", pod).contains("throttled in"));
                assertEquals(List.of("agent-node-007"), List.copyOf(cluster.asked));
            }
        } finally {
            agents.forEach(HttpServer::close);
        }
    }

    private static String run(SimulatedCluster cluster, String command, String argument) throws IOException {
        ProcessBuilder plugin =
                new ProcessBuilder("../deploy/kubectl-kubepods", command, argument).redirectErrorStream(true);
        plugin.environment().putAll(cluster.environment);
        plugin.environment().put("KUBECTL_KUBEPODS_JAVA_OPTIONS", "-Xmx256m");
        cluster.asked.clear();
        long start = System.nanoTime();
        String out = new String(plugin.start().getInputStream().readAllBytes(), UTF_8);
        System.out.printf(
                "%s: %.1f s, %d connections%n", command, (System.nanoTime() - start) / 1e9, cluster.asked.size());
        return out;
    }
}
