package io.kubepods.agent.view;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kubepods.agent.http.Request;
import io.kubepods.agent.pods.PodsFile;
import io.kubepods.agent.support.Fixtures;
import io.kubepods.kernel.PosixFiles;
import io.kubepods.sampler.NodeSampler;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.StreamSupport;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** A pod whose container was resized, while the limit of the pod's own cgroup stayed as it was. */
@Tag("any-jdk")
class PodDriftTest {
    private static final Path NODE = Fixtures.node("worked-examples");

    private static JsonNode node() throws IOException {
        PosixFiles posix = new PosixFiles();
        AtomicLong now = new AtomicLong();
        try (NodeSampler sampler = new NodeSampler(
                posix,
                posix,
                NODE.resolve("sys/fs/cgroup"),
                NODE.resolve("proc"),
                new PodsFile(NODE.resolve("pods.json"), "", Set.of()),
                () -> now.addAndGet(100_000_000_000L))) {
            NodeJson.json(sampler); // a second read confirms the difference
            return NodeJson.json(sampler);
        }
    }

    @Test
    void isShownEverywhere() throws IOException {
        JsonNode node = node();
        JsonNode resized = StreamSupport.stream(node.path("containers").spliterator(), false)
                .filter(container -> container.path("pod").asString("").equals("resized"))
                .findFirst()
                .orElseThrow();
        assertEquals("[]", resized.path("drift").toString());
        assertEquals("[\"memory.max\"]", resized.path("podDrift").toString());

        String words = "drift of the pod: memory.max";
        String top = TopText.of(node, TopText.UNLIMITED, Integer.MAX_VALUE);
        assertTrue(top.lines().anyMatch(line -> line.startsWith("shop/resized/") && line.contains(words)), top);
        ByteArrayOutputStream page = new ByteArrayOutputStream();
        NodePage.of(node, List.of(), new Request("/", Map.of(), ""), "", "1.0", "/metrics")
                .body()
                .writeTo(page);
        assertTrue(page.toString(StandardCharsets.UTF_8).contains("<span>" + words + "</span>"));
    }
}
