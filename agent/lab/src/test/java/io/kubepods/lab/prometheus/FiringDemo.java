package io.kubepods.lab.prometheus;

import io.kubepods.agent.support.RunningJar;
import java.nio.file.Files;
import java.nio.file.Path;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The alerts that a real Prometheus fires for the demo. */
final class FiringDemo {
    private FiringDemo() {}

    static JsonNode alerts(Path directory, String rules) throws Exception {
        try (RunningJar demo = RunningJar.start("--demo", "--metrics.profile=verdicts");
                RunningPrometheus prometheus = prometheusFor(demo, directory, rules)) {
            return awaitAlerts(prometheus);
        }
    }

    static RunningPrometheus prometheusFor(RunningJar demo, Path directory, String rules) throws Exception {
        Files.writeString(directory.resolve("rules.yaml"), rules);
        return new RunningPrometheus(directory, RunningPrometheus.EACH_SECOND + """
                - {job_name: kubepods-exporter, honor_labels: true, static_configs: [{targets: ["127.0.0.1:%d"]}]}
                rule_files: [rules.yaml]
                """.formatted(demo.port()));
    }

    static JsonNode awaitAlerts(RunningPrometheus prometheus) throws Exception {
        // The rules are evaluated one after the other, so wait for all twelve alerts of the demo.
        prometheus.await("1", "count(ALERTS{alertstate='firing'}) >= bool 12");
        // On a busy machine, one late scrape makes KubepodsAgentDown pending.
        return JsonMapper.shared()
                .readTree(prometheus.get("/api/v1/alerts"))
                .withArray("/data/alerts")
                .removeIf(alert -> !alert.path("state").asString().equals("firing"));
    }
}
