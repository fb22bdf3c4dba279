package io.kubepods.lab.alerts;

import io.kubepods.Diagnosed;
import io.kubepods.agent.Sources;
import io.kubepods.agent.demo.DemoNode;
import io.kubepods.agent.metrics.NodeMetrics;
import io.kubepods.agent.support.Fixtures;
import io.kubepods.agent.support.Rules;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Compares the alerts for an hour of the demo with the problems that the dashboards show. */
class PrometheusSeverityLiveTest {
    private static final Instant START = Instant.parse("2026-01-01T00:00:00Z");
    private static final int STEP = 5;

    private long second;

    @Test
    void eachCriticalProblemHasAnAlertAndOnlyThoseCanPage(@TempDir Path directory) throws Exception {
        SimulatedRuler ruler = new SimulatedRuler(Rules.WORKLOADS);
        Path files = directory.resolve("demo");
        try (DemoNode demo = DemoNode.create(files, START);
                Sources node = new Sources(Fixtures.config(files), () -> second * 1_000_000_000L)) {
            node.sampler()
                    .settings()
                    .useWallClock(() -> START.plusSeconds(second).toEpochMilli());
            NodeMetrics metrics = new NodeMetrics(Diagnosed.of(node.sampler()));
            for (; second <= 55 * 60; second += STEP) {
                node.tick();
                ruler.scrapeIfDue(metrics, START.plusSeconds(second));
                demo.step(Duration.ofSeconds(STEP));
            }
            node.sampler().close();
        }

        String problems = "(kubepods_container_problem{severity='critical'} * on (namespace, pod) group_left (workload)"
                + " group by (namespace, pod, workload) (kubepods_pod_info or kubepods_pod_terminated_info))";
        String pages = "ALERTS{severity='critical', alertstate='firing'}";
        ruler.expect("group(count(" + problems + ") > 3)", "{}");
        ruler.expect("group(" + pages + ")", "{}");
        ruler.expect("count by (namespace, workload) (" + pages + ") > 1");
        ruler.expect(problems + " unless on (namespace, workload) ALERTS{alertstate='firing'}");
        ruler.expect(pages + " unless on (namespace, workload) " + problems);
        ruler.expect("last_over_time(ALERTS{namespace!='', workload=''}[1h])");
        ruler.check(directory);
    }
}
