package io.kubepods.agent;

import static io.kubepods.PlainNode.id;
import static io.kubepods.PlainNode.uid;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import io.kubepods.PlainNode;
import io.kubepods.agent.cli.Config;
import io.kubepods.agent.http.ListenAddress;
import io.kubepods.agent.kube.CapturedLog;
import io.kubepods.agent.kube.TestApiServer;
import io.kubepods.agent.kube.Wait;
import io.kubepods.agent.metrics.MetricSettings;
import io.kubepods.agent.pods.PodWatcher;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A container's termination message can hold secrets. Only the plugin may show it, with its user's rights. */
class TerminationMessageTest {
    private static final String SECRET = "hunter2";
    private final String pod = """
            metadata: {namespace: shop, name: api, uid: %1$s}
            spec: {restartPolicy: Always, containers: [{name: api}, {name: log}]}
            status:
              conditions: [{type: Ready, status: 'False', lastTransitionTime: '%4$s'}]
              containerStatuses:
              - name: api
                containerID: c://%2$s
                state: {terminated: {exitCode: 3, reason: Error, finishedAt: '%4$s', message: %5$s}}
              - name: log
                state: {waiting: {reason: RunContainerError, message: %5$s}}
                lastState: {terminated: {containerID: 'c://%3$s', exitCode: 128, reason: StartError, finishedAt: '%4$s', message: %5$s}}
            """.formatted(uid(1), id(2), id(3), Instant.now().minusSeconds(300), SECRET);

    private final HttpClient client = HttpClient.newHttpClient();

    private String get(Agent agent, String path) throws IOException, InterruptedException {
        URI uri = URI.create("http://127.0.0.1:" + agent.address().getPort() + path);
        return client.send(HttpRequest.newBuilder(uri).build(), BodyHandlers.ofString())
                .body();
    }

    @Test
    void isInNoAnswerLogEventOrStateFile(@TempDir Path directory) throws Exception {
        PlainNode node = PlainNode.withKubepods(directory.resolve("node"));
        node.add(uid(1), id(1));
        node.oomKills(uid(1), id(1), 0);
        Files.writeString(
                Files.createDirectories(node.procfs.resolve("sys/kernel/random"))
                        .resolve("boot_id"),
                "boot");
        Path stateFile = directory.resolve("state.json");
        Map<String, String> written = new HashMap<>();
        try (CapturedLog log = new CapturedLog(NodeMonitor.class);
                TestApiServer server = new TestApiServer(Files.createDirectory(directory.resolve("serviceaccount")));
                Agent agent = Agent.start(config(node, stateFile, server))) {
            server.put(new KubernetesSerialization().unmarshal(pod, Pod.class));
            Wait.until(
                    "both ends",
                    () -> log.lines().stream()
                                    .filter(line -> line.contains("shop/api/"))
                                    .count()
                            == 2);
            node.oomKills(uid(1), id(1), 1);
            Wait.until("an event", () -> server.created().size() == 1);
            for (String path : agent.paths()) {
                for (String query : List.of("", "?pod=shop/api", "?name=shop/api")) {
                    written.put(path + query, get(agent, path + query));
                }
            }
            written.put("log", log.lines().toString());
            written.put("events", server.created().toString());
        }
        written.put("state", Files.readString(stateFile));

        for (String showsEnds : List.of("/api/v1/terminations", "/api/v1/explain?pod=shop/api", "state")) {
            assertTrue(written.getOrDefault(showsEnds, "").contains("StartError"), showsEnds);
        }
        written.forEach((where, text) -> assertFalse(text.contains(SECRET), where));
    }

    private static Config config(PlainNode node, Path stateFile, TestApiServer server) throws IOException {
        return new Config(
                node.cgroupfs,
                node.procfs,
                Files.writeString(stateFile.resolveSibling("kmsg"), ""),
                null,
                new Config.Kube(server.inCluster(), "worker-1", PodWatcher.KubeletAccess.NONE, Duration.ZERO, true),
                new Config.Web(ListenAddress.parse("127.0.0.1:0"), "/metrics", null, false),
                Duration.ofMillis(200),
                stateFile,
                false,
                MetricSettings.DEFAULT);
    }
}
