package io.kubepods.lab.alerts;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kubepods.agent.support.AlertNode;
import io.kubepods.agent.support.Rules;
import io.kubepods.agent.support.TestPod;
import io.kubepods.lab.Releases;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The released rules by workload with this agent. {@code agent/lab/build-releases} copies them. */
class ReleasesRulesLiveTest {
    static List<String> commits() {
        return Releases.since("4c4a60a2");
    }

    @ParameterizedTest
    @MethodSource("commits")
    void theyFireWithTheSameValuesAsToday(String commit, @TempDir Path directory) throws Exception {
        Path released = Releases.file(commit + "/workloads.rules.yaml");
        try (AlertCluster cluster = new AlertCluster(directory)) {
            AlertNode node = cluster.nodes.get(0);
            TestPod slow = node.create("Deployment", "shop", "slow-0")
                    .withLimits(100, 256)
                    .withRequests(100, 256)
                    .start();
            TestPod killed = node.run("Deployment", "shop", "killed-0");
            cluster.pass(
                    20,
                    Story.noisyPod(cluster.nodes.get(1), 3)
                            .andThen(Story.noisyServer(cluster.nodes.get(2), 1))
                            .andThen(second -> slow.main.addWork(second % 20 == 0 ? 60 : 0, 1))
                            .andThen(second -> {
                                if (second % 300 == 299) {
                                    killed.oomKill();
                                }
                            }));

            try (FiringAlerts alerts = new FiringAlerts(
                    directory, cluster.nodes, (number, scrape) -> Map.of("instance", "node-" + number))) {
                Map<String, Long> values = lastValues(alerts, released);
                assertEquals(
                        List.of("cpu_contention", "node_cpu_contention", "oom", "oom_loop", "throttled"),
                        List.copyOf(values.keySet()));
                assertTrue(Collections.min(values.values()) > 0, values::toString);
                assertEquals(values, lastValues(alerts, Rules.WORKLOADS));
            }
        }
    }

    /** Returns the whole part of each alert's value. */
    private static Map<String, Long> lastValues(FiringAlerts alerts, Path rules)
            throws IOException, InterruptedException {
        Map<String, Long> values = new TreeMap<>();
        for (FiringAlerts.Firing each : alerts.of(rules)) {
            values.put(
                    each.labels().getOrDefault("alert", ""),
                    each.values().getOrDefault(each.to() - 1, 0.0).longValue());
        }
        return values;
    }
}
