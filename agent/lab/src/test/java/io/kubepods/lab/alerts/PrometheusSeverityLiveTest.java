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
    void eachAlertHasItsWorkloadAndTheSeverityOfItsPod(@TempDir Path directory) throws Exception {
        SimulatedRuler ruler = new SimulatedRuler(Rules.FILE);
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

        String problems = "kubepods_container_problem{severity='critical'}";
        String alerts = "ALERTS{severity='critical', alertstate='firing'}";
        ruler.expect("group(count(" + alerts + ") > 3)", "{}");
        ruler.expect("count by (pod) (" + alerts + ") > 1");
        ruler.expect(problems + " unless on (pod) " + alerts);
        ruler.expect(alerts + " unless on (pod) " + problems);
        ruler.expect("last_over_time(ALERTS{pod!='', workload=''}[1h])");
        ruler.check(directory);
    }
}
