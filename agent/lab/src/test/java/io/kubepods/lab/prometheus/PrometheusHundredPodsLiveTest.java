package io.kubepods.lab.prometheus;

import static io.kubepods.lab.prometheus.HundredPods.PODS;
import static io.kubepods.lab.prometheus.HundredPods.THROTTLED;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kubepods.agent.support.RunningJar;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Evaluates kubernetes-mixin's rules in a real Prometheus that scrapes /metrics/cadvisor of a node with 100 pods. Each container must
 * appear once, and the alert must fire for the one throttled container.
 */
class PrometheusHundredPodsLiveTest {
    @TempDir
    private Path directory;

    @Test
    void eachRuleHasEachContainerOnceAndTheAlertTellsTheOneThatIsThrottled() throws Exception {
        Files.writeString(directory.resolve("rules.yml"), PrometheusLiveTest.MIXIN);
        try (HundredPods node = new HundredPods(directory);
                RunningJar jar = RunningJar.start(node.flags());
                RunningPrometheus prometheus =
                        new RunningPrometheus(directory, PrometheusLiveTest.config(jar.port()))) {
            prometheus.await("" + 2 * PODS, "count(kubepods_container_info)");
            prometheus.awaitScrapes(30);
            PrometheusLiveTest.eachRuleHasEachContainerOnce(prometheus);
            String alert = "ALERTS{alertname=\"CPUThrottlingHigh\"}";
            prometheus.await("1", "count(" + alert + ")");
            String ofTheOne = alert.replace("}", ", pod=\"pod-" + THROTTLED + "\", container=\"api\"}");
            prometheus.await("1", "count(" + ofTheOne + ")");
            // All containers with a quota have periods.
            prometheus.await("" + PODS, "count(rate(container_cpu_cfs_periods_total{container!=\"\"}[30s]) > 0)");
            prometheus.assertNoScrapeFailed("");
            assertTrue(node.hasGoneOn());
            assertEquals(List.of(), prometheus.complaints());
        }
    }
}
