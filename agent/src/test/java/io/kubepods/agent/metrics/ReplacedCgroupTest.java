package io.kubepods.agent.metrics;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.kubepods.agent.support.AlertNode;
import io.kubepods.agent.support.Exposition;
import io.kubepods.agent.support.Exposition.Sample;
import io.kubepods.agent.support.TestPod;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The cgroup of an older instance can stay, if a process hangs in the kernel or its pod was deleted by force. */
class ReplacedCgroupTest {
    private final AlertNode node;
    private final TestPod old;

    ReplacedCgroupTest(@TempDir Path directory) throws IOException {
        node = new AlertNode(directory, "full", 30);
        old = node.run("shop", "db-0");
        old.main.run(900_000, 0);
        node.pass(5);
    }

    @AfterEach
    void close() {
        node.close();
    }

    private List<Double> series(String name) throws IOException {
        node.pass(2);
        return Exposition.of(node.scrapeNow(), name).stream()
                .filter(each -> each.label("pod").equals("db-0")
                        && each.label("container").matches("main|"))
                .map(Sample::value)
                .toList();
    }

    private List<Double> cpuSeconds() throws IOException {
        return series("kubepods_container_cpu_usage_seconds_total");
    }

    @Test
    void aContainerDoesNotReturnWhenItsNextInstanceCrashes() throws IOException {
        assertEquals(List.of(900.0), cpuSeconds());
        old.main.restartAndLeaveCgroup();
        assertEquals(List.of(0.0), cpuSeconds());

        old.main.backOff(1, "Error");
        assertEquals(List.of(), cpuSeconds());

        old.main.startAgain();
        assertEquals(List.of(0.0), cpuSeconds());
    }

    @Test
    void aNewAgentKnowsThatFromThePodsStatus() throws IOException {
        old.main.restartAndLeaveCgroup();
        node.pass(2);
        node.agent.stop();
        node.node.remove(old.main.path());
        node.startAgent();
        assertEquals(List.of(), cpuSeconds());
    }

    @Test
    void aPodThatWasDeletedByForceDoesNotReturn() throws IOException {
        old.deleteByForce();
        TestPod next = node.run("shop", "db-0");
        assertEquals(List.of(0.0), cpuSeconds());
        assertEquals(1, series("kubepods_pod_memory_usage_bytes").size());

        next.main.backOff(1, "Error");
        assertEquals(List.of(), cpuSeconds());

        next.delete();
        assertEquals(List.of(), series("kubepods_pod_memory_usage_bytes"));
    }
}
