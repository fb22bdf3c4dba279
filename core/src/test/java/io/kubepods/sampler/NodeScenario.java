package io.kubepods.sampler;

import io.kubepods.oom.OomNode;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** Gives each test an empty node with a sampler that has not ticked yet. */
public abstract class NodeScenario {
    protected SampledNode node;
    /** Causes OOMs on the same node. */
    protected OomNode oom;

    @BeforeEach
    final void startSampler(@TempDir Path directory) {
        node = new SampledNode(directory, this::setUp);
        oom = new OomNode(node);
    }

    /** Gets each new sampler of the node. */
    protected void setUp(NodeSampler sampler) {}

    @AfterEach
    final void closeSampler() {
        node.sampler.close();
    }
}
