package io.kubepods.lab.prometheus;

import static io.kubepods.lab.prometheus.RecordedWeek.BEGIN;
import static io.kubepods.lab.prometheus.RecordedWeek.WEEK;
import static io.kubepods.lab.prometheus.RecordedWeek.sample;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.kubepods.plugin.SimulatedCluster;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The plugin with real servers that have parts of a week. The pod on node a needs 100Mi. An earlier pod on node b needed 124Mi, on the second
 * day. The template has 200Mi.
 */
class PrometheusShardsLiveTest {
    private static final String SERVICE = "monitoring/prometheus-operated:9090";
    private static final String UNCHANGED = "";
    private static final int HOUR = 3_600;
    private static final double MIB = 1 << 20;

    private static RunningPrometheus shardOfA;
    private static RunningPrometheus shardOfB;
    private static RunningPrometheus whole;
    /** It has both nodes, but only for the last three days. */
    private static RunningPrometheus young;

    private SimulatedCluster cluster;

    @BeforeAll
    static void startServers(@TempDir Path directory) throws Exception {
        RecordedWeek week = new RecordedWeek(directory);
        // The label cluster keeps the servers' series apart, so that the rules are evaluated only once.
        String recorded = week.allRecorded(node("a", "a", 0)
                + node("b", "b", 0)
                + node("whole", "a", 0)
                + node("whole", "b", 0)
                + node("young", "a", 96)
                + node("young", "b", 96));
        shardOfA = start(week, recorded, "a");
        shardOfB = start(week, recorded, "b");
        whole = start(week, recorded, "whole");
        young = start(week, recorded, "young");
    }

    private static RunningPrometheus start(RecordedWeek week, String recorded, String server)
            throws IOException, InterruptedException {
        String label = "cluster=\"" + server + "\"";
        StringBuilder own = new StringBuilder();
        recorded.lines()
                .filter(line -> line.contains(label))
                .forEach(line ->
                        own.append(line.replace(label, "cluster=\"lab\"")).append('\n'));
        RunningPrometheus prometheus = week.load(own.toString());
        prometheus.await("1", "vector(1)");
        return prometheus;
    }

    private static String node(String server, String node, int firstHour) {
        StringBuilder out = new StringBuilder();
        String start = "{cluster=\"" + server + "\",instance=\"" + node + "\",";
        String agent = start + "namespace=\"observing\",pod=\"agent-" + node
                + "\",workload_kind=\"DaemonSet\",workload=\"agent\"";
        String pod = start + "namespace=\"shop\",pod=\"web-" + node + "\"";
        String workload = pod + ",workload_kind=\"Deployment\",workload=\"web\"";
        String container = workload + ",container=\"c\"";
        double need = (node.equals("a") ? 100 : 124) * MIB;
        for (int hour = firstHour; hour < WEEK / HOUR; hour++) {
            long time = BEGIN + (long) hour * HOUR;
            sample(out, "pod_info" + agent, 1, time);
            if (node.equals("a") || hour / 24 == 1) {
                sample(out, "pod_info" + workload, 1, time);
                sample(out, "pod_recommendation_observed_seconds" + workload, 600, time);
                sample(out, "container_memory_limit_bytes" + container, 200 * MIB, time);
                sample(out, "container_memory_recommended_request_bytes" + container, need, time);
                sample(out, "container_memory_recommended_limit_bytes" + container, need, time);
            }
        }
        return out.toString();
    }

    @AfterAll
    static void stopServers() {
        Stream.of(shardOfA, shardOfB, whole, young).forEach(RunningPrometheus::close);
    }

    @BeforeEach
    void startCluster(@TempDir Path directory) throws Exception {
        cluster = new SimulatedCluster(directory);
        String spec = "containers: [{name: c, resources: {requests: {memory: 200Mi}, limits: {memory: 200Mi}}}]";
        cluster.addDeployment("web", spec);
        cluster.addPod("web", "web-a", "a", spec);
        cluster.addAgent("a", Map.of("/api/v1/advice", "containers: []"));
        cluster.addAgent("b", Map.of("/api/v1/advice", "containers: []"));
    }

    @AfterEach
    void stopCluster() {
        cluster.close();
    }

    @Test
    void aServiceOfShardsLowersNothing() {
        addService("monitoring", List.of("prometheus-k8s", "prometheus-k8s-shard-1"), shardOfA, shardOfB);

        assertLimit(UNCHANGED, " --prometheus " + SERVICE, "selects 2 shards");
    }

    @Test
    void oneShardLowersNothing() {
        assertLimit(UNCHANGED, " --prometheus " + url(shardOfA), "knows only 1 of 2 agents");
    }

    @Test
    void oneAnswerOfAShardIsEnoughToLowerNothing() {
        addService("monitoring", List.of(), whole, whole, whole, shardOfA);

        assertLimit(UNCHANGED, " --prometheus " + SERVICE, "knows only 1 of 2 agents");
    }

    @Test
    void replicasWithDifferentHistoriesLowerNothing() {
        addService("monitoring", List.of("prometheus-k8s", "prometheus-k8s"), whole, young);

        assertLimit(UNCHANGED, " --prometheus " + SERVICE, "histories of different lengths");
    }

    @Test
    void replicasWithTheWholeHistoryLowerTheLimit() {
        addService("monitoring", List.of("prometheus-k8s", "prometheus-k8s"), whole, whole);

        assertLimit("124Mi", " --prometheus " + SERVICE, "");
    }

    @Test
    void withoutThePermissionToSeeTheShardsNothingIsLowered() {
        addService("monitoring", List.of("prometheus-k8s"), whole);
        cluster.forbidden = ".*/monitoring/pods";

        assertLimit(UNCHANGED, " --prometheus " + SERVICE, "list pods in the namespace monitoring");
    }

    @Test
    void aReplicaThatTheStoreDoesNotKnowLowersNothing() {
        cluster.addPod(
                "web",
                "web-b",
                "b",
                "containers: [{name: c, resources: {requests: {memory: 200Mi}, limits: {memory: 200Mi}}}]");

        assertLimit(UNCHANGED, " --prometheus " + url(whole), "");
    }

    @Test
    void theServiceOfATenantIsNotUsed() {
        addService("tenant", List.of("forged"), young);

        assertLimit(UNCHANGED, "", "Not used.*tenant/prometheus-operated:9090");
    }

    @Test
    void theServiceThatTheChartNamesIsUsed() {
        addService("tenant", List.of("forged"), young);
        addService("monitoring", List.of("prometheus-k8s"), whole);
        cluster.add(
                "{kind: DaemonSet, metadata: {namespace: observing, name: agent, annotations: {kubepods-exporter/prometheus: '%s'}}}"
                        .formatted(SERVICE));

        assertLimit("124Mi", "", "history is from the Service " + SERVICE);
    }

    @Test
    void aServiceNextToTheAgentsIsUsed() {
        addService("tenant", List.of("forged"), young);
        addService("observing", List.of("prometheus-k8s"), whole);

        assertLimit("124Mi", "", "history is from the Service observing/");
    }

    /** @param statefulSets of its pods. Without any, the Service has no selector. */
    private void addService(String namespace, List<String> statefulSets, RunningPrometheus... servers) {
        cluster.add("""
                {kind: Service, metadata: {namespace: %s, name: prometheus-operated, labels: {operated-prometheus: 'true'}},
                  spec: {ports: [{port: 9090}], selector: {%s}}}""".formatted(namespace, statefulSets.isEmpty() ? "" : "app: prometheus"));
        for (int i = 0; i < statefulSets.size(); i++) {
            cluster.add("""
                    {kind: Pod, metadata: {namespace: %1$s, name: %2$s-%3$d, uid: p%3$d, labels: {app: prometheus},
                      ownerReferences: [{kind: StatefulSet, name: %2$s, controller: true}]}}""".formatted(namespace, statefulSets.get(i), i));
        }
        cluster.services.put(
                namespace + "/prometheus-operated:9090",
                Stream.of(servers).map(server -> url(server) + "&").toList());
    }

    private static String url(RunningPrometheus server) {
        return server.url() + "/api/v1/query?time=" + (BEGIN + WEEK - 1);
    }

    private void assertLimit(String expected, String flags, String remark) {
        SimulatedCluster.Result patch = cluster.run("advise deploy/web -o patch --prometheus-cluster=lab" + flags)
                .exits(0);
        assertEquals(expected, patch.json().findPath("limits").path("memory").asString(""), patch::toString);
        patch.has(remark);
    }
}
