package io.kubepods.lab.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** The agent on a node like kind's: a container whose kubelet has the cgroup root /kubelet. {@code agent/lab/scenarios/kind} has the steps. */
class NodeLabKindLiveTest {
    private static final String POD = "lab/shop-node-lab/";
    private static final String SERVER = "lab/server-node-lab/main";
    private static final String GROWER = "lab/grower-node-lab/main";

    private static NodeLab lab;

    @BeforeAll
    static void run() throws IOException, InterruptedException {
        lab = new NodeLab("kind");
        Files.copy(Path.of(System.getProperty("kubepods.jar")), lab.share.resolve("kubepods-exporter.jar"));
        lab.run("node", Map.of("PODS", "", "MEM", "1500"));
    }

    @Test
    void findsContainersAndTheirProcesses() throws IOException {
        assertEquals(
                Map.of(POD + "hungry", 32.0 * (1 << 20), POD + "calm", 48.0 * (1 << 20)),
                highest("kubepods_container_memory_limit_bytes"));
        assertEquals(Map.of(POD + "calm", 0.5), highest("kubepods_container_cpu_limit_cores"));
        assertEquals(
                Set.of(POD + "hungry", POD + "calm", SERVER, GROWER),
                highest("kubepods_container_oom_score_adj").keySet());
    }

    @Test
    void findsNoDrift() throws IOException {
        assertEquals(
                Map.of(POD + "hungry", 0.0, POD + "calm", 0.0, SERVER, 0.0, GROWER, 0.0),
                highest("kubepods_container_drift"));
    }

    @Test
    void namesTheVictimAlthoughTheKernelLogsThePathsOfTheHost() throws IOException {
        String log = lab.text("kernel");
        assertTrue(
                log.matches(
                        "(?s).*task_memcg=/system.slice/docker-\\w{64}.scope/kubelet.slice/kubelet-kubepods.slice/.*"),
                log);
        JsonNode incidents = new ObjectMapper().readTree(lab.text("oom")).path("incidents");
        assertEquals(1, incidents.size(), incidents.toString());
        JsonNode incident = incidents.path(0);
        assertEquals("hungry", incident.path("container").asString());
        assertEquals("container_limit", incident.path("cause").asString());
        assertEquals(32 << 20, incident.path("limitBytes").asInt());
        assertEquals("dd", incident.at("/victim/command").asString());
    }

    @Test
    void namesTheQuotaOfTheNodesContainer() throws IOException {
        JsonNode problem = new ObjectMapper().readTree(lab.text("quota")).at("/problems/0");
        assertEquals("throttled", problem.path("id").asString());
        assertTrue(
                problem.path("title")
                        .asString()
                        .matches("stopped for \\d+.% of the time by a CPU quota of 400m on the node's container"),
                problem::toString);
        assertEquals(
                List.of(),
                lab.text("quota-metrics")
                        .lines()
                        .filter(line -> line.matches("kubepods_container_cpu_delayed_seconds_total.*pod=\"server.*"))
                        .toList());
    }

    @Test
    void blamesThePodThatHasFilledTheLimitOfTheNodesContainer() throws IOException {
        JsonNode problem = new ObjectMapper().readTree(lab.text("limit")).at("/problems/0");
        assertEquals("node_oom_killed", problem.path("id").asString());
        assertTrue(problem.toString().contains("This pod caused"), problem::toString);
        assertFalse(problem.toString().contains("not used by any pod"), problem::toString);
    }

    /** Returns the highest value of each container. */
    private static Map<String, Double> highest(String metric) throws IOException {
        Map<String, Double> values = new TreeMap<>();
        NodeLabSeries.parse(lab.text("metrics")).forEach((series, value) -> {
            if (series.name().equals(metric)) {
                values.merge(
                        series.label("namespace") + "/" + series.label("pod") + "/" + series.label("container"),
                        value,
                        Math::max);
            }
        });
        return values;
    }
}
