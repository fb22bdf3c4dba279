package io.kubepods.plugin;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.dataformat.yaml.YAMLMapper;

/** Logs, --wait and --since, through the command line. */
class ExplainFlagsTest {
    private final Instant endedAt = Instant.now().minusSeconds(30);
    private final String log = endedAt + " \033[2JFATAL bad password hunter2\007\n";

    private SimulatedCluster cluster;

    @BeforeEach
    void start(@TempDir Path directory) throws Exception {
        cluster = new SimulatedCluster(directory);
        cluster.logs = query -> log;
        cluster.add("{kind: Deployment, metadata: {namespace: shop, name: web}}");
        for (int revision : List.of(1, 2)) {
            cluster.add("""
                    kind: ReplicaSet
                    metadata: {namespace: shop, name: web-%s, creationTimestamp: '%s', annotations: {deployment.kubernetes.io/revision: '%3$d'},
                      ownerReferences: [{kind: Deployment, name: web, controller: true}]}
                    spec: {template: {spec: {containers: [{name: app, args: [hunter%3$d], env: [{name: KEY, value: hunter%3$d}]}]}}}
                    """.formatted(revision == 1 ? "g" : "h", Instant.now(), revision));
        }
    }

    @AfterEach
    void stop() {
        cluster.close();
    }

    private void addCrashLoop(String name) {
        ObjectNode pod = cluster.addPod(
                "web", name, "oak", "containers: [{name: app, terminationMessagePolicy: FallbackToLogsOnError}]");
        pod.withObject("/metadata").put("creationTimestamp", endedAt.toString());
        pod.set("status", YAMLMapper.shared().readTree("""
                        phase: Running
                        containerStatuses:
                        - {name: app, restartCount: 3, containerID: 'c://a', state: {terminated: {containerID: 'c://a', exitCode: 1, message: hunter2,
                            startedAt: '%s', finishedAt: '%<s'}}}
                        """.formatted(endedAt)));
    }

    @Test
    void onlyTextHasTheLogByDefault() {
        addCrashLoop("web-0");
        cluster.run("explain web-0 --context shop")
                .has("Changed +args; KEY\n +Log +FATAL bad password hunter2\\?\n")
                .has("--to-revision=1 --context=shop\n");
        cluster.run("explain web -o json --logs").has("password hunter2");
        for (String command : List.of("explain web -o json", "explain web -o yaml", "explain web --no-logs")) {
            assertFalse(cluster.run(command).has("exit code 1").out().contains("hunter"), command);
        }
        cluster.forbidden = ".*/log";
        cluster.run("explain web").has("Not checked: the log of app \\(you may not get pods/log");
    }

    @Test
    void manyReplicasWithHugeLogsAreOneEntryAndFewRequests() {
        IntStream.range(0, 40).forEach(each -> addCrashLoop("web-" + each));
        AtomicInteger requests = new AtomicInteger();
        cluster.logs = query -> {
            requests.incrementAndGet();
            return (endedAt + " " + "x".repeat(1_000) + "\n").repeat(Integer.parseInt(query.apply("tailLines"))) + log;
        };
        cluster.run("explain web").has("40 of 40 pods").has("bad password");
        assertEquals(12, requests.get());
    }

    @Test
    void theLogIsThatOfTheInstanceThatEnded() {
        addCrashLoop("web-0");
        cluster.logs = query -> query.apply("previous").equals("true") ? log : endedAt.plusSeconds(20) + " starting\n";
        cluster.run("explain web").has("bad password");
        cluster.logs = query -> "unable to retrieve container logs for containerd://a";
        cluster.run("explain web").has("the kubelet has removed it");
    }

    @Test
    void theGateHasItsOwnExitCodesAndNeedsNoAgent() {
        cluster.run("explain job/web --wait").exits(1).has("--wait needs a Deployment");
        cluster.run("explain deploy/web --wait --timeout 1s")
                .exits(4)
                .has("Timed out: revision 2 has 0 of 1 pod ready");
        addCrashLoop("web-0");
        assertEquals(
                "FAILED",
                cluster.run("explain deploy/web --wait -o json")
                        .exits(3)
                        .json()
                        .at("/gate/state")
                        .asString());
    }

    @Test
    void sinceFindsPodsOfWhichKubernetesKnowsNothing() throws IOException {
        String end =
                "{time: '%s', namespace: shop, pod: web-7c9d8b6f5d-4xk2p, cause: evicted, sentence: It was evicted.}"
                        .formatted(endedAt.minus(Duration.ofHours(9)));
        cluster.addAgent(
                "oak",
                Map.of(
                        "/api/v1/terminations",
                        "terminations: [" + end + "]",
                        "/api/v1/explain",
                        "{namespace: shop, pod: web-7c9d8b6f5d-4xk2p, uid: u, resize: none, qos: {}, terminations: ["
                                + end + "]}"));
        cluster.run("explain deploy/web --since 12h").exits(0).has("It was evicted");
        cluster.run("explain deploy/web --since 2h").exits(0).has("No problem found");
    }

    @Test
    void topNamesANodeThatIsNotReady() throws IOException {
        addCrashLoop("web-0");
        cluster.addAgent("elm", Map.of());
        cluster.add("{kind: Node, metadata: {name: oak}, status: {conditions: [{type: Ready, status: Unknown}]}}");
        cluster.run("top").exits(2).has("its node has not been ready").has("oak: the node is not ready");
    }
}
