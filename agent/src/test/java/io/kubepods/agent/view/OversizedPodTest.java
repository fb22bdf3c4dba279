package io.kubepods.agent.view;

import static io.kubepods.PlainNode.containerPath;
import static io.kubepods.PlainNode.id;
import static io.kubepods.PlainNode.uid;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kubepods.Diagnosed;
import io.kubepods.agent.support.PodsFileScenario;
import io.kubepods.diagnosis.report.PodReport;
import io.kubepods.measure.audit.EnforcedFile;
import java.io.IOException;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A pod with too many containers keeps its names and numbers, but gets no verdict that needs its spec. */
class OversizedPodTest extends PodsFileScenario {
    private static String pod(int number, int containers) {
        String spec = IntStream.range(0, containers).mapToObj("""
                    {"name": "c%d", "resources": {"requests": {"cpu": "1"}, "limits": {"memory": "64Mi"}}}"""::formatted).collect(Collectors.joining(","));
        return """
            {"metadata": {"namespace": "ci", "name": "pod-%d", "uid": "%s"}, "spec": {"containers": [%s]},
             "status": {"qosClass": "Burstable", "containerStatuses": [{"name": "c0", "containerID": "containerd://%s"}]}}
            """.formatted(number, uid(number), spec, id(number));
    }

    private void run() {
        for (int second = 0; second < 10; second++) {
            sampler.tick();
            sampler.sample(_ -> 0);
            node.clock.advanceSeconds(1);
        }
    }

    @Test
    void hasNoVerdicts() throws IOException {
        for (int number : List.of(1, 2)) {
            node.add(uid(number), id(number));
            node.write(containerPath(uid(number), id(number)), "memory.max", (64 << 20) + "\n");
            node.oomKills(uid(number), id(number), 0);
        }
        list(pod(1, 65), pod(2, 64));
        run();
        node.oomKills(uid(1), id(1), 1);
        node.oomKills(uid(2), id(2), 1);
        run();

        PodReport usual = PodSearch.explain(Diagnosed.of(sampler), "ci/pod-2");
        assertEquals("Burstable", usual.qos().computed());
        assertEquals(1, usual.evictionRank());
        assertFalse(usual.recommended().isEmpty());

        PodReport large = PodSearch.explain(Diagnosed.of(sampler), "ci/pod-1");
        assertEquals("c0", large.containers().getFirst().container());
        assertEquals(1, large.ooms().size());
        assertNull(large.qos().computed());
        assertNull(large.evictionRank());
        assertEquals(List.of(), large.recommended());
        assertTrue(Stream.concat(large.files().stream(), large.containers().getFirst().files().stream())
                .allMatch(file -> file.expected() == null));
        assertTrue(ExplainText.of(large, ProblemText.MAX_COLUMNS).contains("The pod has more than 64 containers"));
    }

    /** The kubelet adds the requests of a pod to the weight of its QoS class before the pod has a cgroup. */
    @ParameterizedTest
    @ValueSource(ints = {64, 65})
    void leavesTheWeightOfItsQosClassUnknown(int containers) throws IOException {
        node.add(uid(2), id(2));
        list(pod(1, containers), pod(2, 1));
        run();
        boolean isExpected = sampler.sample(model -> model.shownSlices().stream()
                .anyMatch(slice -> slice.audit().expectation(EnforcedFile.CPU_WEIGHT) != null));
        assertEquals(containers == 64, isExpected);
    }
}
