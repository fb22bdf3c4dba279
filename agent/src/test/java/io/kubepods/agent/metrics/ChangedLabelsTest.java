package io.kubepods.agent.metrics;

import static io.kubepods.PlainNode.id;
import static io.kubepods.PlainNode.uid;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.kubepods.Diagnosed;
import io.kubepods.SimulatedNode;
import io.kubepods.agent.kubernetes.pods.PodsFile;
import io.kubepods.agent.support.Exposition;
import io.kubepods.sampler.NodeSampler;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@link KernelMetrics} caches the labels of each pod and container. They must still follow the API. */
class ChangedLabelsTest {
    private static final String POD = """
        {"metadata": {"namespace": "shop", "name": "api-0", "uid": "%s", "labels": {"team": "%s"}},
         "spec": {"containers": [{"name": "api"}]},
         "status": {"containerStatuses": [{"name": "api", "containerID": "c://%s", "state": {"running": {}}}]}}
        """;

    private SimulatedNode node;
    private PodsFile pods;
    private NodeSampler sampler;
    private KernelMetrics metrics;
    private int versions;

    @BeforeEach
    void startWithAnUnnamedPod(@TempDir Path directory) throws IOException {
        node = Diagnosed.nodeWithKubepods(directory);
        node.add(uid(1), id(1));
        node.init(SimulatedNode.containerPath(1, 1), 300, "java");
        node.writePods(Stream.of(), Instant.EPOCH);
        pods = new PodsFile(directory.resolve("pods.json"), "", Set.of("team"));
        sampler = node.sampler(pods);
        metrics = new KernelMetrics(sampler, new MetricSettings(Map.of("label_team", "team"), Set.of()), true);
        node.ticks(sampler, 1);
    }

    @AfterEach
    void closeSampler() {
        sampler.close();
    }

    @Test
    void aPodGetsItsNameAfterItsFirstScrape() throws IOException {
        assertEquals(List.of(uid(1)), scraped("kubepods_pod_cpu_usage_seconds_total", "pod"));
        assertEquals(List.of(uid(1)), scraped("kubepods_container_cpu_usage_seconds_total", "pod"));

        listWithTeam("red");

        assertEquals(List.of("api-0"), scraped("kubepods_pod_cpu_usage_seconds_total", "pod"));
        assertEquals(List.of("api-0"), scraped("kubepods_container_cpu_usage_seconds_total", "pod"));
    }

    @Test
    void aChangedPodLabelIsExported() throws IOException {
        listWithTeam("red");
        assertEquals(List.of("red"), scraped("kubepods_pod_labels", "label_team"));

        listWithTeam("blue");
        assertEquals(List.of("blue"), scraped("kubepods_pod_labels", "label_team"));
    }

    private void listWithTeam(String team) throws IOException {
        node.writePods(Stream.of(POD.formatted(uid(1), team, id(1))), Instant.ofEpochSecond(++versions));
        pods.refresh();
        node.ticks(sampler, 1);
    }

    private List<String> scraped(String metric, String label) throws IOException {
        return Exposition.of(Exposition.scrape(metrics), metric).stream()
                .map(sample -> sample.label(label))
                .toList();
    }
}
