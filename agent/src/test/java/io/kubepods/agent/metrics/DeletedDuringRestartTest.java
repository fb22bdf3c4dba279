package io.kubepods.agent.metrics;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.kubepods.agent.support.AlertNode;
import io.kubepods.agent.support.Exposition;
import io.kubepods.agent.support.TestPod;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A running Job is killed and deleted while the agent restarts. Only the state file still knows its pod. */
class DeletedDuringRestartTest {
    private final AlertNode node;

    DeletedDuringRestartTest(@TempDir Path directory) throws IOException {
        node = new AlertNode(directory, "verdicts", 30);
    }

    @AfterEach
    void close() {
        node.close();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void itHasOneAlertWithItsWorkloadAndLabels(boolean isApiUp) throws IOException {
        Files.writeString(node.node.kmsg, "6,1,1000,-;booted\n");
        node.agent.stop();
        node.startAgent();
        TestPod job =
                node.create("Job", "ci", "build-1").withTeam("tools").start().withEventFiles();
        node.pass(20);

        node.agent.stop();
        node.pass(5);
        job.main.killProcessAtPodsLimit();
        job.delete();
        node.pass(15);
        node.setApiUp(isApiUp);
        node.startAgent();
        node.pass(40);
        node.setApiUp(true);
        node.pass(400);

        List<String> labels = List.of("alert", "workload", "label_team", "container", "cause", "limit");
        assertEquals(
                List.of(List.of("oom", "build", "tools", "main", "container_limit", "256Mi")),
                node.spans().stream()
                        .map(span -> labels.stream().map(span.labels()::get).toList())
                        .toList());
        assertEquals("512Mi", node.spans().getFirst().firstToSet());
        assertEquals(
                List.of("build container_limit 1.0"),
                Exposition.of(node.scrapeNow(), "kubepods_ooms_total").stream()
                        .map(each -> each.label("workload") + " " + each.label("cause") + " " + each.value())
                        .toList());
    }
}
