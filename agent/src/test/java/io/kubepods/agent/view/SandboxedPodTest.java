package io.kubepods.agent.view;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kubepods.Diagnosed;
import io.kubepods.agent.Sources;
import io.kubepods.agent.metrics.NodeMetrics;
import io.kubepods.agent.metrics.exposition.Format;
import io.kubepods.agent.support.Fixtures;
import io.kubepods.agent.support.ServedCounters;
import io.kubepods.diagnosis.report.ContainerReport;
import io.kubepods.sampler.NodeSampler;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Kata gives a container no cgroup on the node, and gVisor gives it an empty one. */
class SandboxedPodTest {
    @ParameterizedTest
    @CsvSource({"odd, west/shell-0, shell", "gvisor, tenant-a/eval-0, runner"})
    void itRunsAndItsUsageIsAbsent(String fixture, String pod, String container) throws Exception {
        try (Sources node = new Sources(Fixtures.config(Fixtures.node(fixture)), () -> 0);
                NodeSampler sampler = node.sampler()) {
            node.tick();

            String page = Rendered.html(Rendered.get(sampler, "/pod", Map.of("name", List.of(pod))));
            assertFalse(page.matches("(?si).*(not running|None yet).*"), page);
            assertTrue(page.contains("<p>Running.") && page.contains("as in a sandbox"), page);
            assertTrue(ExplainText.of(PodSearch.explain(Diagnosed.of(sampler), pod + "/" + container), 120)
                    .startsWith("Pod " + pod + ": running\n"));

            assertEquals(
                    List.of(List.of(true, ContainerReport.Cpu.UNKNOWN, ContainerReport.Memory.UNKNOWN)),
                    Diagnosed.reports(sampler).node().containers().stream()
                            .filter(row -> row.path().equals(pod + "/" + container))
                            .map(row -> List.of(row.running(), row.cpu(), row.memory()))
                            .toList());
            assertEquals(
                    List.of(),
                    ServedCounters.read(new NodeMetrics(Diagnosed.of(sampler)), Format.TEXT).stream()
                            .filter(each -> container.equals(each.labels().get("container"))
                                    && each.name().matches(".*(usage|working_set).*"))
                            .toList());
        }
    }
}
