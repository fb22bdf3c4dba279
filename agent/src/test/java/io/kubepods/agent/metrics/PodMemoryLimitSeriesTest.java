package io.kubepods.agent.metrics;

import static io.kubepods.PlainNode.id;
import static io.kubepods.PlainNode.podPath;
import static io.kubepods.PlainNode.uid;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.kubepods.agent.support.Exposition;
import io.kubepods.agent.support.PodsFileScenario;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PodMemoryLimitSeriesTest extends PodsFileScenario {
    private static final String LIMIT = "kubepods_pod_memory_limit_bytes";
    private static final String RESOURCES = "{\"limits\": {\"memory\": \"512Mi\"}}";

    @ParameterizedTest
    @CsvSource({"essential, false, [own]", "essential, true, '[own, sum]'", "lean, false, '[own, sum]'"})
    void essentialLeavesOutSumsOfContainers(String profile, boolean isIncluded, String pods) throws IOException {
        list(pod(1, "own", RESOURCES, "{}"), pod(2, "sum", "{}", RESOURCES));
        ticks(1);
        Profile selected = Profile.of(profile, isIncluded ? List.of(LIMIT) : List.of());
        KernelMetrics metrics = new KernelMetrics(sampler, new MetricSettings(Map.of(), selected, Set.of()), true);

        assertEquals(
                pods,
                Exposition.of(Exposition.scrape(metrics), LIMIT).stream()
                        .map(sample -> sample.label("pod"))
                        .toList()
                        .toString());
    }

    /** Creates the pod's cgroups, and returns its JSON. */
    private String pod(int number, String name, String ofPod, String ofContainer) {
        node.add(uid(number), id(number));
        node.write(podPath(number), "memory.max", "536870912\n");
        return """
                {"metadata": {"namespace": "shop", "name": "%s", "uid": "%s"},
                 "spec": {"resources": %s, "containers": [{"name": "api", "resources": %s}]},
                 "status": {"containerStatuses": [{"name": "api", "containerID": "c://%s", "state": {"running": {}}}]}}
                """.formatted(name, uid(number), ofPod, ofContainer, id(number));
    }
}
