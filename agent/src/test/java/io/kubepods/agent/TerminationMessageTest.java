package io.kubepods.agent;

import static io.kubepods.PlainNode.id;
import static io.kubepods.PlainNode.uid;
import static io.kubepods.agent.support.LocalHttp.body;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import io.kubepods.PlainNode;
import io.kubepods.agent.cli.Config;
import io.kubepods.agent.kubernetes.kube.TestApiServer;
import io.kubepods.agent.kubernetes.kube.Wait;
import io.kubepods.agent.support.CapturedLog;
import io.kubepods.agent.support.ConfigBuilder;
import java.io.IOException;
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
            spec: {restartPolicy: Always, containers: [{name: api}, {name: log}, {name: cache}]}
            status:
              conditions: [{type: Ready, status: 'False', lastTransitionTime: '%4$s'}]
              containerStatuses:
              - name: api
                containerID: c://%2$s
                state: {terminated: {exitCode: 3, reason: Error, finishedAt: '%4$s', message: %5$s}}
              - {name: cache, containerID: 'c://%6$s', state: {running: {startedAt: '%4$s'}}}
              - name: log
                state: {waiting: {reason: RunContainerError, message: %5$s}}
                lastState: {terminated: {containerID: 'c://%3$s', exitCode: 128, reason: StartError, finishedAt: '%4$s', message: %5$s}}
            """.formatted(uid(1), id(2), id(3), Instant.now().minusSeconds(300), SECRET, id(1));

    @Test
    void isInNoAnswerLogEventOrStateFile(@TempDir Path directory) throws Exception {
        PlainNode node = PlainNode.withKubepods(directory.resolve("node"));
        node.add(uid(1), id(1));
        node.oomKills(uid(1), id(1), 0);
        node.bootId("boot");
        Path stateFile = directory.resolve("state.json");
        Map<String, String> written = new HashMap<>();
        try (CapturedLog log = new CapturedLog(SamplerLifecycle.class);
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
                    written.put(path + query, body(agent, path + query));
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
        Files.writeString(node.kmsg, "");
        return new ConfigBuilder(node.root)
                .kube(server, Duration.ZERO)
                .stateFile(stateFile)
                .build();
    }
}
