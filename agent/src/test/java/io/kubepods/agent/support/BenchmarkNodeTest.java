package io.kubepods.agent.support;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.kubepods.agent.Sources;
import io.kubepods.agent.metrics.KernelMetrics;
import io.kubepods.agent.metrics.MetricSettings;
import io.kubepods.agent.metrics.Profile;
import io.kubepods.agent.metrics.exposition.Format;
import io.kubepods.agent.support.Exposition.Sample;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BenchmarkNodeTest {
    @Test
    void aNewJobBeginsWithItsCountersAtZero(@TempDir Path directory) throws IOException {
        try (BenchmarkNode node = BenchmarkNode.ofTwoContainers(directory.resolve("node"), 1)) {
            node.startJob(0);
            assertEquals(List.of(), risenCounters(node));

            node.pass(20);
            assertEquals(
                    List.of(2.0),
                    Exposition.of(risenCounters(node), "kubepods_container_cpu_usage_seconds_total").stream()
                            .map(Sample::value)
                            .toList());
        }
    }

    /** Leaves out the network, which is this machine's. */
    private static List<Sample> risenCounters(BenchmarkNode node) throws IOException {
        try (Sources sources = new Sources(Fixtures.config(node.directory()), System::nanoTime);
                var sampler = sources.sampler()) {
            MetricSettings full = new MetricSettings(Map.of(), Profile.FULL, Set.of());
            return ServedCounters.read(new KernelMetrics(sampler, full, false), Format.TEXT).stream()
                    .filter(each -> each.label("pod").equals(node.jobUid(0)))
                    .filter(each -> each.name().matches("(?!.*_tcp_).*_total") && each.value() > 0)
                    .toList();
        }
    }
}
