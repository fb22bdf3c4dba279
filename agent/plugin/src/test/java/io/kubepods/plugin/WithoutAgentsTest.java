package io.kubepods.plugin;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kubepods.plugin.SimulatedCluster.Result;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.dataformat.yaml.YAMLMapper;

/** The pod web-0 on the node oak was OOM-killed five minutes ago, and web-1 is healthy. */
class WithoutAgentsTest {
    private static final String SPEC =
            "containers: [{name: app, command: [java, -Xmx75m], resources: {limits: {memory: 100Mi}}}]";

    private final Instant killedAt = Instant.now().minusSeconds(300);
    private final SimulatedCluster cluster;
    private final ObjectNode killed;

    WithoutAgentsTest(@TempDir Path directory) throws Exception {
        cluster = new SimulatedCluster(directory);
        cluster.addDeployment("web", SPEC);
        cluster.addPod("web", "web-1", "oak", SPEC);
        killed = cluster.addPod("web", "web-0", "oak", SPEC);
        kill("OOMKilled", killedAt);
    }

    private void kill(String reason, Instant time) {
        killed.set("status", YAMLMapper.shared().readTree("""
                phase: Running
                containerStatuses:
                - {name: app, ready: true, restartCount: 1, containerID: 'containerd://%3$s', state: {running: {startedAt: '%2$s'}},
                   lastState: {terminated: {containerID: 'containerd://%4$s', exitCode: 137, reason: %1$s, finishedAt: '%2$s'}}}
                """.formatted(reason, time, "b".repeat(64), "a".repeat(64))));
    }

    @AfterEach
    void stop() {
        cluster.close();
    }

    private Result answer(String command) {
        Result result = cluster.run(command).has("OOM-killed");

        assertFalse((result.out() + result.errors()).matches("(?s).*(INCOMPLETE|error:).*"), result::toString);
        return result;
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "explain web-0",
                "explain deploy/web",
                "top",
                "top -A",
                "top --node oak",
                "incidents",
                "incidents -A",
                "incidents -l app=web"
            })
    void onlyTheFlagMakesMissingAgentsNoError(String command) {
        answer(command).exits(1).has("An agent would add.*\nFound no agent.*--no-agents");
        assertTrue(answer(command + " -o json")
                .exits(1)
                .json()
                .at("/coverage/noAgent/everywhere")
                .asBoolean());
        assertEquals(
                "",
                answer(command + " --no-agents")
                        .exits(0)
                        .has("An agent would add")
                        .errors());
    }

    @Test
    void theFlagNeedsOnlyTheNamespaceAndAsksNoAgent() throws IOException {
        cluster.addAgent("oak", Map.of());
        cluster.forbidden = "(?!.*/namespaces/shop/).*";
        for (String command : List.of("explain web-0", "top", "incidents")) {
            answer(command + " --no-agents").exits(0);
            assertEquals(List.of(), List.copyOf(cluster.asked));
        }
    }

    @Test
    void anOomKillGetsAHigherLimit() {
        String spec = "containers: [{name: app, resources: {limits: {memory: 100Mi}}}]";
        cluster.addDeployment("api", spec);
        cluster.addPod("api", "api-0", "oak", spec).set("status", killed.get("status"));
        answer("explain api-0 --no-agents")
                .has("Raise limits.memory from 100Mi to 2\\d\\dMi.* does not help if")
                .has("kubectl set resources deploy/api .*--limits=memory=2\\d\\dMi");
    }

    @Test
    void anOomKillGetsALimitThatHoldsTheHeap() {
        answer("explain deploy/web --no-agents")
                .has("limits.memory from 100Mi to 208Mi")
                .has("Details: .* --no-agents");
    }

    @Test
    void topShowsThatAContainerKeepsRestarting() {
        killed.withObject("/status/containerStatuses/0").put("restartCount", 5);
        answer("top -A --no-agents").has("5 restarts, OOM-killed");
    }

    @Test
    void aFixHasItsCommand() {
        kill("Error", killedAt);
        killed.withObject("/status/containerStatuses/0/lastState/terminated")
                .put("exitCode", 1)
                .put("startedAt", killedAt.minusSeconds(600).toString());
        cluster.logs = _ -> killedAt + " java.lang.OutOfMemoryError: Java heap space\n";
        cluster.run("explain web-0 --no-agents").exits(0).has("kubectl (set|patch) .*deploy/web .*memory");
    }

    @ParameterizedTest
    @ValueSource(strings = {"top", "top -A"})
    void topCountsHealthyContainersAndShowsNoNumbers(String command) {
        answer(command + " --no-agents")
                .has("^2 containers.*, 1 in trouble.*\nCONTAINER +TROUBLE\nshop/web-0/app .*\nFrom");
    }

    @Test
    void incidentsHasEvictedPodsThatAreDeleted() {
        cluster.add("""
                {kind: Event, metadata: {namespace: shop}, involvedObject: {kind: Pod, name: gone, uid: g}, lastTimestamp: '%s',
                 source: {component: kubelet, host: oak}, reason: Evicted, message: 'The node was low on resource: memory.'}""".formatted(killedAt));
        answer("incidents -A --no-agents").has("^2 incidents").has("Pod shop/gone on node oak\n.*[Ee]victed");
        answer("incidents -l app=web --no-agents").has("^1 incident ");
        cluster.run("incidents --since 1m --no-agents").exits(0).has("^0 incidents");
    }

    @Test
    void theUserIsNotToldToWaitForAnAgent() {
        kill("Error", Instant.now());
        cluster.run("explain web-0 --no-agents").has("OOM kill that the container runtime has not reported");
    }

    @ParameterizedTest
    @CsvSource({"explain web-0, 2", "top, 2", "incidents, 0"})
    void podsOnFargateAreJudgedBesideNodesWithAgents(String command, int releasedCode) throws IOException {
        cluster.add("{kind: Node, metadata: {name: oak, labels: {eks.amazonaws.com/compute-type: fargate}}}");
        cluster.addAgent("elm", Map.of("/api/v1/oom", "incidents: []"));
        answer(command).exits(releasedCode).has("No agent can run on 1 Windows or virtual node");
        cluster.run("incidents -A").exits(0).has("-A leaves out the running pods");
    }

    @ParameterizedTest
    @ValueSource(strings = {"advise", "open web-0"})
    void theOtherCommandsNeedAgents(String command) {
        cluster.run(command).exits(1).has("error: Found no agent");
        cluster.run(command + " --no-agents").exits(1).has("needs the agents");
    }

    @ParameterizedTest
    @CsvSource({"explain wbe-0, wbe-0", "top -n shpo, no namespace shpo", "incidents --node ok, no node ok"})
    void aMistypedNameIsStillAnError(String command, String message) {
        cluster.run(command + " --no-agents").exits(1).has("error: .*" + message);
    }
}
