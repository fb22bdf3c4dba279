package io.kubepods.agent.view;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kubepods.Diagnosed;
import io.kubepods.PlainNode;
import io.kubepods.SimulatedNode;
import io.kubepods.agent.support.Fixtures;
import io.kubepods.sampler.NodeSampler;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A sidecar with a limit of 10m uses 50 ms every ten seconds. */
class ExecProbeTest {
    private static final String SIDECAR = PlainNode.containerPath(1, 1);

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            "exec": {"command": ["true"]} | true
            "tcpSocket": {"port": 80}     | false
            """)
    void theLimitComesFirstAndThenAnExecProbe(String probe, boolean isNamed, @TempDir Path root) throws IOException {
        SimulatedNode node = Diagnosed.nodeWithKubepods(root);
        node.add(PlainNode.uid(1), PlainNode.id(1));
        node.init(SIDECAR, 100, "sleep");
        node.write(SIDECAR, "cpu.max", "1000 100000\n");

        node.writePods(Stream.of("""
                {"metadata": {"namespace": "shop", "name": "web", "uid": "%s"},
                 "spec": {"containers": [{"name": "sidecar", "readinessProbe": {%s}, "resources": {"limits": {"cpu": "10m"}}}]},
                 "status": {"phase": "Running", "containerStatuses": [
                   {"name": "sidecar", "containerID": "containerd://%s", "ready": true, "state": {"running": {"startedAt": "2026-01-01T00:00:00Z"}}}]}}
                """.formatted(PlainNode.uid(1), probe, PlainNode.id(1))), Instant.EPOCH);
        try (NodeSampler sampler = node.sampler(Fixtures.pods(node.root))) {
            long busySeconds = 0;
            for (int second = 0; second < 70; second++) {
                busySeconds += second % 10 < 5 ? 1 : 0;
                node.write(
                        SIDECAR,
                        "cpu.stat",
                        PlainNode.cpuStat(
                                10_000 * busySeconds, 10 * busySeconds, 10 * busySeconds, 990_000 * busySeconds));
                node.ticks(sampler, 1);
            }
            List<String> fixes = Diagnosed.reports(sampler).node().containers().getFirst().problems().stream()
                    .filter(each -> each.id().equals("throttled"))
                    .map(each -> each.fix())
                    .toList();
            assertTrue(fixes.getFirst().startsWith("Raise limits.cpu"), fixes::toString);
            assertEquals(isNamed, fixes.getFirst().contains("make the probe cheaper or rarer."), fixes::toString);
        }
    }
}
