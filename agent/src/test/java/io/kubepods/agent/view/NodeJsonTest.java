package io.kubepods.agent.view;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.kubepods.PlainNode;
import io.kubepods.agent.pods.PodsFile;
import io.kubepods.kernel.PosixFiles;
import io.kubepods.sampler.NodeSampler;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

@Tag("any-jdk")
class NodeJsonTest {
    private static final String UID = "00000000-0000-4000-8000-000000000001";
    private static final String ID = "c".repeat(64);

    /** The node has neither /proc/meminfo nor the container's memory files, and one read gives no CPU usage. */
    @Test
    void whatIsNotKnownOfAContainerIsLeftOut(@TempDir Path directory) throws IOException {
        PlainNode node = PlainNode.withKubepods(directory.resolve("node"));
        node.add(UID, ID);
        Path pods = Files.writeString(directory.resolve("pods.json"), """
            {"apiVersion": "v1", "kind": "Pod", "metadata": {"namespace": "shop", "name": "cart-0", "uid": "%s"},
             "spec": {"containers": [{"name": "cart"}]},
             "status": {"qosClass": "Burstable", "containerStatuses": [{"name": "cart", "containerID": "containerd://%s"}]}}
            """.formatted(UID, ID));
        PosixFiles posix = new PosixFiles();
        try (NodeSampler sampler = new NodeSampler(
                posix, posix, node.cgroupfs, node.procfs, new PodsFile(pods, "", Set.of()), System::nanoTime)) {
            JsonNode json = Rendered.json(sampler.nodeReport());
            assertEquals(
                    "{\"requestedBytes\":0,\"limitsBytes\":0}",
                    json.path("memory").toString());
            assertEquals(
                    "{\"namespace\":\"shop\",\"pod\":\"cart-0\",\"container\":\"cart\",\"qosClass\":\"Burstable\",\"running\":true,"
                            + "\"trouble\":0,"
                            + "\"reasons\":[],\"problems\":[],\"cpu\":{\"throttledSpans\":[null]},\"memory\":{},\"podLimits\":{},\"drift\":[],\"podDrift\":[],\"findings\":[],\"evictionRank\":1}",
                    json.path("containers").path(0).toString().replaceAll("(null,)+", ""));
        }
    }
}
