package io.kubepods.agent.metrics;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kubepods.agent.support.AlertNode;
import io.kubepods.agent.support.Exposition;
import io.kubepods.agent.support.Exposition.Sample;
import io.kubepods.agent.support.TestPod;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Every series of a container or pod has its workload, and only one. */
class WorkloadLabelsTest {
    private final AlertNode node;
    private final TestPod pod;

    WorkloadLabelsTest(@TempDir Path directory) throws IOException {
        node = new AlertNode(directory, "full", 30);
        pod = node.run("shop", "api-0");
        node.pass(5);
        pod.oomKill();
        node.pass(120);
    }

    @AfterEach
    void close() {
        node.close();
    }

    /** Returns the names of the pod's metrics, by workload. An alert keeps the labels with which it has opened. */
    private Map<String, Set<String>> scrape() throws IOException {
        return node.scrapeNow().stream()
                .filter(each ->
                        each.label("pod").equals("api-0") && !each.name().startsWith("kubepods_alert"))
                .collect(Collectors.groupingBy(
                        each -> each.label("workload_kind") + "/" + each.label("workload"),
                        Collectors.mapping(Sample::name, Collectors.toSet())));
    }

    private void assertAllHave(String workload, String... someMetrics) throws IOException {
        Map<String, Set<String>> found = scrape();
        assertEquals(Set.of(workload), found.keySet(), found::toString);
        assertTrue(found.getOrDefault(workload, Set.of()).containsAll(List.of(someMetrics)), found::toString);
    }

    @Test
    void aRunningPod() throws IOException {
        assertAllHave(
                "StatefulSet/api",
                "kubepods_container_memory_working_set_bytes",
                "kubepods_container_memory_working_set_max_bytes",
                "kubepods_container_memory_request_bytes",
                "kubepods_container_memory_recommended_limit_bytes",
                "kubepods_container_oom_kills_total",
                "kubepods_container_terminations_total",
                "kubepods_container_problem",
                "kubepods_pod_memory_usage_bytes",
                "kubepods_ooms_total");
    }

    @Test
    void aPeakThatOutlivesItsPod() throws IOException {
        pod.delete();
        node.pass(30);

        assertAllHave("StatefulSet/api", "kubepods_container_memory_working_set_max_bytes");
    }

    /** After six minutes, only the terminations know the pod. */
    @ParameterizedTest
    @ValueSource(ints = {10, 360})
    void aDeletedPodAfterARestartOfTheAgent(int seconds) throws IOException {
        pod.evict();
        node.pass(5);
        pod.delete();
        node.pass(seconds);
        node.agent.stop();
        node.startAgent();
        node.pass(5);

        assertAllHave(
                "StatefulSet/api", "kubepods_container_problem", "kubepods_pod_evictions_total", "kubepods_ooms_total");
    }

    @Test
    void anOrphanedPodNeverHasTwoWorkloads() throws IOException {
        node.pass(90); // both scrapers of a pair have the kill
        Set<String> before = scrape().getOrDefault("StatefulSet/api", Set.of());
        pod.orphan();

        for (int second = 0; second < 80; second += 10) {
            node.pass(second == 0 ? 1 : 10);
            assertAllHave("Pod/api-0", "kubepods_container_terminations_total", "kubepods_ooms_total");
        }
        assertEquals(before, scrape().get("Pod/api-0"));
    }

    @Test
    void anOrphanedPodKeepsANewKillUntilEachScraperHasIt() throws IOException {
        pod.oomKill();
        node.pass(3);
        assertEquals(Map.of("api", 2.0), ooms());
        pod.orphan();

        node.pass(60);
        assertEquals(Map.of("api", 2.0, "api-0", 0.0), ooms());
        node.pass(45);
        assertEquals(Map.of("api-0", 0.0), ooms());
    }

    private Map<String, Double> ooms() throws IOException {
        return Exposition.of(node.scrapeNow(), "kubepods_ooms_total").stream()
                .collect(Collectors.toMap(each -> each.label("workload"), Sample::value));
    }

    @Test
    void aKillHasItsWorkloadIfANewAgentHasNoApiServer() throws IOException {
        node.agent.stop();
        node.setApiUp(false);
        node.startAgent();
        node.pass(5);
        pod.killProcess();
        node.pass(180);

        assertEquals(Map.of("api", 2.0), ooms());
    }
}
