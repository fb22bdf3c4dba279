package io.kubepods.lab.prometheus;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpServer;
import io.kubepods.agent.support.Rules;
import io.kubepods.agent.support.RunningJar;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The demo, a real Prometheus and Debian's {@code prometheus-alertmanager} deliver alerts to a webhook. */
class PrometheusAlertmanagerLiveTest {
    private static final String POD = "recommender-84c7b5d9f6-tq2vj";

    @TempDir
    private Path directory;

    private final BlockingQueue<JsonNode> delivered = new LinkedBlockingQueue<>();

    @Test
    void theWebhookGetsThePodTheLimitAndTheNextStep() throws Exception {
        HttpServer webhook = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        webhook.createContext("/", exchange -> {
            JsonMapper.shared()
                    .readTree(exchange.getRequestBody())
                    .path("alerts")
                    .forEach(delivered::add);
            exchange.sendResponseHeaders(200, -1);
            exchange.close();
        });
        webhook.start();
        Process alertmanager = startAlertmanager(webhook.getAddress().getPort());
        Files.writeString(directory.resolve("own.yml"), "groups: [{name: own, rules: [" + ruleOfTheManual() + "]}]");
        try (RunningJar demo = RunningJar.start("--demo", "--metrics.profile=alerts");
                RunningPrometheus prometheus = new RunningPrometheus(
                        directory,
                        RunningPrometheus.EACH_SECOND
                                + """
                - {job_name: kubepods-exporter, honor_labels: true, static_configs: [{targets: ["127.0.0.1:%d"], labels: {cluster: prod}}]}
                rule_files: ["%s", own.yml]
                alerting: {alertmanagers: [{static_configs: [{targets: ["127.0.0.1:%d"]}]}]}
                """.formatted(
                                                demo.port(),
                                                Rules.FILE.toAbsolutePath(),
                                                RunningPrometheus.awaitPort(alertmanager, log())))) {
            JsonNode oom = await(alert -> is(alert, "KubepodsOom")).path("annotations");
            System.out.println(oom.toPrettyString());
            String description = oom.path("description").asString();
            assertEquals(
                    "Pod shop/" + POD + " ran out of memory (container_limit).",
                    oom.path("summary").asString());
            assertTrue(description.contains(" Container recommender hit its memory limit of 192Mi. "), description);
            assertTrue(
                    description.matches(".*\\. (Raise limits.memory|Its memory grows steadily, so look for a leak).*"),
                    description);
            assertTrue(description.endsWith(" Run: kubectl kubepods explain " + POD + " -n shop"), description);
            assertTrue(oom.path("runbook_url").asString().endsWith("/core/PROBLEMS.md#oom_killed"));

            await(alert -> is(alert, "PodHasProblem")
                    && alert.at("/labels/problem").asString().equals("oom_killed"));
            assertFalse(prometheus.get("/api/v1/alerts").contains("error expanding template"));
        } finally {
            alertmanager.destroyForcibly().waitFor();
            webhook.stop(0);
        }
    }

    /** The line that alerts on any problem, without its waiting time. */
    private static String ruleOfTheManual() throws IOException {
        return Files.readAllLines(Rules.FILE.resolveSibling("README.md")).stream()
                .filter(line -> line.startsWith("- {alert: PodHasProblem"))
                .map(line -> line.substring(2).replaceFirst("for: \\w+", "for: 0s"))
                .findFirst()
                .orElseThrow();
    }

    private static boolean is(JsonNode alert, String name) {
        return alert.at("/labels/alertname").asString().equals(name)
                && alert.at("/labels/pod").asString("").equals(POD);
    }

    /** Alertmanager repeats each alert, so one that is skipped here comes again. */
    private JsonNode await(Predicate<JsonNode> isWanted) throws InterruptedException {
        JsonNode alert = delivered.take();
        while (!isWanted.test(alert)) {
            alert = delivered.take();
        }
        return alert;
    }

    private Path log() {
        return directory.resolve("alertmanager.log");
    }

    private Process startAlertmanager(int webhook) throws IOException {
        Path config = Files.writeString(directory.resolve("alertmanager.yml"), """
                route: {receiver: hook, group_by: [alertname], group_wait: 0s, group_interval: 1s, repeat_interval: 1s}
                receivers: [{name: hook, webhook_configs: [{url: "http://127.0.0.1:%d/"}]}]
                """.formatted(webhook));
        return new ProcessBuilder(
                        "prometheus-alertmanager",
                        "--config.file=" + config,
                        "--storage.path=" + directory.resolve("alertmanager"),
                        "--web.listen-address=127.0.0.1:0",
                        "--cluster.listen-address=")
                .redirectErrorStream(true)
                .redirectOutput(log().toFile())
                .start();
    }
}
