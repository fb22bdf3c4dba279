package io.kubepods.agent.alert;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kubepods.InMemory;
import io.kubepods.agent.support.AlertNode;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** Gives each test a new node, which is scraped every 30 s. */
abstract class AlertScenario {
    AlertNode node;

    @BeforeEach
    void start(@TempDir(factory = InMemory.class) Path directory) throws IOException {
        node = new AlertNode(directory, "verdicts", 30);
    }

    @AfterEach
    void stop() {
        node.close();
    }

    void assertExplains(String pod, String part) {
        String text = node.explain(pod);
        assertTrue(text.contains(part), text);
    }
}
