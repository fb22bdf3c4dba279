package io.kubepods.agent.view;

import static io.kubepods.PlainNode.containerPath;
import static io.kubepods.PlainNode.id;
import static io.kubepods.PlainNode.uid;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kubepods.PlainNode;
import io.kubepods.agent.pods.PodsFile;
import io.kubepods.audit.EnforcedFile;
import io.kubepods.kernel.PosixFiles;
import io.kubepods.report.PodReport;
import io.kubepods.sampler.NodeSampler;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A pod with too many containers keeps its names and numbers, but gets no verdict that needs its spec. */
class OversizedPodTest {
    private final AtomicLong now = new AtomicLong();
    private final Path directory;
    private final PlainNode node;

    OversizedPodTest(@TempDir Path directory) {
        this.directory = directory;
        node = PlainNode.withKubepods(directory);
    }

    private static String pod(int number, int containers) {
        String spec = IntStream.range(0, containers).mapToObj("""
                    {"name": "c%d", "resources": {"requests": {"cpu": "1"}, "limits": {"memory": "64Mi"}}}"""::formatted).collect(Collectors.joining(","));
        return """
            {"metadata": {"namespace": "ci", "name": "pod-%d", "uid": "%s"}, "spec": {"containers": [%s]},
             "status": {"qosClass": "Burstable", "containerStatuses": [{"name": "c0", "containerID": "containerd://%s"}]}}
            """.formatted(number, uid(number), spec, id(number));
    }

    private NodeSampler sampler(String... pods) throws IOException {
        node.writePods(Stream.of(pods), Instant.EPOCH);
        PosixFiles posix = new PosixFiles();
        PodsFile file = new PodsFile(directory.resolve("pods.json"), "", Set.of());
        return new NodeSampler(posix, posix, node.cgroupfs, node.procfs, file, now::get);
    }

    private void run(NodeSampler sampler) {
        for (int second = 0; second < 10; second++) {
            sampler.tick();
            sampler.sample(model -> 0);
            now.addAndGet(1_000_000_000L);
        }
    }

    @Test
    void hasNoVerdicts() throws IOException {
        for (int number : List.of(1, 2)) {
            node.add(uid(number), id(number));
            node.write(containerPath(uid(number), id(number)), "memory.max", (64 << 20) + "\n");
            node.oomKills(uid(number), id(number), 0);
        }
        try (NodeSampler sampler = sampler(pod(1, 65), pod(2, 64))) {
            run(sampler);
            node.oomKills(uid(1), id(1), 1);
            node.oomKills(uid(2), id(2), 1);
            run(sampler);

            PodReport usual = PodSearch.explain(sampler, "ci/pod-2");
            assertEquals("Burstable", usual.qos().computed());
            assertEquals(1, usual.evictionRank());
            assertFalse(usual.recommended().isEmpty());

            PodReport large = PodSearch.explain(sampler, "ci/pod-1");
            assertEquals("c0", large.containers().get(0).container());
            assertEquals(1, large.ooms().size());
            assertNull(large.qos().computed());
            assertNull(large.evictionRank());
            assertEquals(List.of(), large.recommended());
            assertTrue(Stream.concat(large.files().stream(), large.containers().get(0).files().stream())
                    .allMatch(file -> file.expected() == null));
            assertTrue(ExplainText.of(large, ProblemText.MAX_COLUMNS).contains("The pod has more than 64 containers"));
        }
    }

    /** The kubelet adds the requests of a pod to the weight of its QoS class before the pod has a cgroup. */
    @Test
    void leavesTheWeightOfItsQosClassUnknown() throws IOException {
        node.add(uid(2), id(2));
        for (int containers : List.of(64, 65)) {
            try (NodeSampler sampler = sampler(pod(1, containers), pod(2, 1))) {
                run(sampler);
                boolean isExpected = sampler.sample(model -> model.shownSlices().stream()
                        .anyMatch(slice -> slice.audit().expectation(EnforcedFile.CPU_WEIGHT) != null));
                assertEquals(containers == 64, isExpected);
            }
        }
    }
}
