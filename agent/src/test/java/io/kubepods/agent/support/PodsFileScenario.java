package io.kubepods.agent.support;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kubepods.Diagnosed;
import io.kubepods.SimulatedNode;
import io.kubepods.agent.kubernetes.pods.PodsFile;
import io.kubepods.sampler.NodeSampler;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** Gives each test a node without pods, and a sampler that takes them from a pods file and has not ticked yet. */
public abstract class PodsFileScenario {
    protected SimulatedNode node;
    protected NodeSampler sampler;
    private PodsFile source;
    private String listed = "";
    private int versions;

    @BeforeEach
    final void startSampler(@TempDir Path directory) throws IOException {
        node = Diagnosed.nodeWithKubepods(directory);
        node.writePods(Stream.of(), Instant.EPOCH);
        source = Fixtures.pods(directory);
        sampler = node.sampler(source);
    }

    @AfterEach
    final void closeSampler() {
        sampler.close();
    }

    /** Replaces the pods, and the node's object if there is one. Each is JSON. */
    protected void list(String... objects) throws IOException {
        listed = String.join(",", objects);
        node.writePods(Stream.of(listed), Instant.ofEpochSecond(++versions));
        source.refresh();
    }

    protected void changePods(String from, String to) throws IOException {
        assertTrue(listed.contains(from), from);
        list(listed.replace(from, to));
    }

    protected void ticks(int count) {
        node.ticks(sampler, count);
    }
}
