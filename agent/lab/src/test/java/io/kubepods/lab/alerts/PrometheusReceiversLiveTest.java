package io.kubepods.lab.alerts;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kubepods.agent.support.Rules;
import io.kubepods.agent.support.RunningJar;
import io.kubepods.lab.prometheus.RunningPrometheus;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.JsonNode;

/** A real Alertmanager sends to mocks of Slack and PagerDuty, with the shipped route and with the values for kube-prometheus-stack. */
class PrometheusReceiversLiveTest {
    @TempDir
    private Path directory;

    private static String manual() throws IOException {
        return Files.readString(Rules.FILE.resolveSibling("README.md"));
    }

    static Stream<String> routes() throws IOException {
        String values = Files.readString(Rules.FILE.resolveSibling("stack-values.yaml"))
                .split("alertmanager:\n  config:\n", -1)[1];
        return Stream.of(RunningAlertmanager.shippedFile(), values.indent(-4));
    }

    @ParameterizedTest(name = "route {index}")
    @MethodSource("routes")
    void eachMessageHasTheWorkloadTheCauseTheValueAndTheCommand(String route) throws Exception {
        try (RunningJar demo = RunningJar.start("--demo", "--metrics.profile=verdicts");
                RunningAlertmanager alertmanager = new RunningAlertmanager(directory, route, "0s", "1s", "4h");
                RunningPrometheus prometheus = new RunningPrometheus(
                        directory,
                        """
        global: {scrape_interval: 4s, evaluation_interval: 1s}
        scrape_configs: [{job_name: kubepods-exporter, honor_labels: true, static_configs: [{targets: ["127.0.0.1:%d"]}]}]
        rule_files: ['%s']
        """.formatted(demo.port(), Rules.WORKLOADS.toAbsolutePath()) + alertmanager.alerting())) {
            String slack = "";
            String page = "";
            while (slack.isEmpty() || page.isEmpty()) {
                JsonNode message = alertmanager.messages.take();
                JsonNode attachment = message.at("/attachments/0");
                String text = "**" + attachment.path("title").asString("") + "** "
                        + attachment.path("text").asString("").strip();
                if (text.contains("web/suggest")) {
                    slack = text;
                    assertTrue(
                            attachment
                                    .path("title_link")
                                    .asString()
                                    .endsWith("/deploy/rules/README.md#kubepodsthrottledtoolong"),
                            message::toString);
                }
                page = message.at("/payload/summary").asString(page);
            }

            assertTrue(manual().replace("\n> ", " ").contains(slack + "\n"), slack);
            assertTrue(
                    page.matches(
                            "Container \\S+ of Deployment \\S+ keeps running out of memory. .* limit of \\d+Mi .*Raise limits.memory to \\d+Mi.* Run: kubectl kubepods explain .*"),
                    page);
            assertFalse(prometheus.get("/api/v1/alerts").contains("error expanding template"));
        }
    }

    @ParameterizedTest(name = "route {index}")
    @MethodSource("routes")
    void theTitleHasTheClusterAndAWorkloadThatStillWaits(String route) throws Exception {
        try (RunningAlertmanager alertmanager = new RunningAlertmanager(directory, route, "1s", "1s", "4h")) {
            alertmanager.post(List.of(waiting("a-fixed"), waiting("b-waiting")), List.of());
            assertEquals(
                    "[prod] a-fixed",
                    alertmanager.messages.take().at("/attachments/0/title").asString());

            alertmanager.post(List.of(), List.of(waiting("a-fixed")));
            JsonNode message = alertmanager.messages.take().at("/attachments/0");
            assertEquals("[prod] b-waiting", message.path("title").asString());
            assertEquals("warning", message.path("color").asString());
        }
    }

    private static Map<String, String> waiting(String workload) {
        return Map.of(
                "alertname",
                "KubepodsCpuContention",
                "severity",
                "warning",
                "cluster",
                "prod",
                "namespace",
                "shop",
                "workload",
                workload);
    }

    @Test
    void theProxiesOfAMeshAreOneMessageToThePlatformTeam() throws Exception {
        try (RunningAlertmanager alertmanager =
                new RunningAlertmanager(directory, RunningAlertmanager.shippedRoute(), "2s", "1h", "4h")) {
            alertmanager.post(
                    IntStream.range(0, 30)
                            .mapToObj(i -> Map.of(
                                    "alertname",
                                    "KubepodsThrottledTooLong",
                                    "severity",
                                    "warning",
                                    "container",
                                    "istio-proxy",
                                    "namespace",
                                    "team" + i % 10,
                                    "workload",
                                    "web" + i,
                                    "label_team",
                                    i % 2 == 0 ? "search" : "checkout"))
                            .toList(),
                    List.of());

            JsonNode message = alertmanager.messages.take();
            assertEquals("platform", message.path("receiver").asString());
            assertEquals(30, message.path("alerts").size());
        }
    }
}
