package io.kubepods.agent.metrics;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.kubepods.agent.cli.Config;
import io.kubepods.agent.support.Exposition;
import io.kubepods.agent.support.Fixtures;
import io.kubepods.linux.kernel.PosixFiles;
import io.kubepods.sampler.NodeSampler;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Runs the exporter without its diagnosis. */
class KernelMetricsTest {
    @Test
    void theSamplerAloneHasTheThreeNumbers() throws IOException {
        Path node = Fixtures.node("kubeadm");
        Config config = Fixtures.config(node);
        PosixFiles files = new PosixFiles();
        Predicate<String> isWanted = Pattern.compile(
                        "kubepods_container_(cpu_(throttled_)?periods_total|memory_working_set_bytes|oom_kills_total)\\{.*")
                .asMatchPredicate();

        try (NodeSampler sampler =
                new NodeSampler(files, files, config.cgroupfs(), config.procfs(), Fixtures.pods(node), () -> 0)) {
            List<String> served = Exposition.text(new KernelMetrics(sampler, MetricSettings.DEFAULT, true))
                    .lines()
                    .filter(isWanted)
                    .toList();

            assertEquals(
                    Files.readAllLines(Fixtures.golden(node, "metrics.prom")).stream()
                            .filter(isWanted)
                            .toList(),
                    served);
            assertEquals(
                    4,
                    served.stream()
                            .map(line -> line.substring(0, line.indexOf('{')))
                            .distinct()
                            .count());
        }
    }
}
