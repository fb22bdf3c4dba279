package io.kubepods.agent.lab.prometheus;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kubepods.agent.support.RunningJar;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** promtool checks and tests the rules, and a real Prometheus evaluates them on scraped data. */
class PrometheusRulesLiveTest {
    private static final Path RULES =
            Path.of("../deploy/rules").toAbsolutePath().normalize();

    @TempDir
    private Path directory;

    @Test
    void promtoolFindsNoFault() throws Exception {
        promtool("check", "rules", RULES.resolve("kubepods-exporter.rules.yaml").toString());
        promtool("test", "rules", RULES.resolve("kubepods-exporter.test.yaml").toString());
    }

    private static void promtool(String... arguments) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of("promtool"));
        command.addAll(List.of(arguments));
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        String said = new String(process.getInputStream().readAllBytes(), UTF_8);
        assertEquals(0, process.waitFor(), said);
    }

    private RunningPrometheus prometheus(RunningJar jar) throws IOException {
        return new RunningPrometheus(directory, RunningPrometheus.EACH_SECOND + """
                - {job_name: kubepods-exporter, static_configs: [{targets: ["127.0.0.1:%d"]}]}
                rule_files: ["%s/kubepods-exporter.rules.yaml"]
                """.formatted(jar.port(), RULES));
    }

    @Test
    void anOomOfTheDemoIsTold() throws Exception {
        try (RunningJar demo = RunningJar.start("--demo");
                RunningPrometheus prometheus = prometheus(demo)) {
            prometheus.await(
                    "1", "count(count by (alertname) (ALERTS{alertname=\"KubepodsOom\", alertstate=\"firing\"}))");
            // On a busy machine, a scrape may time out and a tick may be late.
            String aboutNode = "alertname=~\"Kubepods(Agent|Node).*\", alertname!~\"KubepodsAgent(Down|Lagging)\"";
            assertEquals("", prometheus.query("count(ALERTS{" + aboutNode + "})"));
            prometheus.assertNoScrapeFailed("");
            assertEquals(List.of(), prometheus.complaints());
        }
    }

    @Test
    void ofAHundredPodsTheOneThatIsThrottledIsTold() throws Exception {
        try (HundredPods node = new HundredPods(directory);
                RunningJar jar = RunningJar.start(node.flags());
                RunningPrometheus prometheus = prometheus(jar)) {
            prometheus.await("1", "count(ALERTS{alertname=\"KubepodsThrottled\"})");
            assertEquals(
                    "1",
                    prometheus.query("count(ALERTS{pod=\"pod-" + HundredPods.THROTTLED + "\", container=\"api\"})"));
            // On a busy machine the agent may be late, which is an alert of its own.
            assertEquals("1", prometheus.query("count(ALERTS{alertname!~\"KubepodsAgent.*\"})"), "and nothing else");
            assertTrue(node.hasGoneOn());
            assertEquals(List.of(), prometheus.complaints());
        }
    }
}
