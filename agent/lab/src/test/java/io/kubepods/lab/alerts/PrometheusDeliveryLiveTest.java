package io.kubepods.lab.alerts;

import static io.kubepods.PlainNode.containerPath;
import static io.kubepods.PlainNode.id;
import static io.kubepods.PlainNode.podPath;
import static io.kubepods.PlainNode.uid;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.kubepods.PlainNode;
import io.kubepods.agent.support.Rules;
import io.kubepods.agent.support.RunningJar;
import io.kubepods.lab.prometheus.RunningPrometheus;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/**
 * An OOM kill goes through the jar, a real ruler with the alerts by workload, and Alertmanager. The test prints how long that took.
 *
 * <p>An OOM kill reached Alertmanager's receiver after 46 s with Prometheus, and after 63 s with vmalert. These are single runs, with scrapes and rules
 * every 15 s, and a {@code group_wait} of 30 s. {@code -Ddelivery.seconds=15} sets that interval.
 */
class PrometheusDeliveryLiveTest {
    /** -Ddelivery.seconds=15 gives the usual intervals, with Alertmanager's group_wait of 30 s. */
    private static final int SECONDS = Integer.getInteger("delivery.seconds", 2);

    @TempDir
    private Path directory;

    @ParameterizedTest
    @ValueSource(strings = {"prometheus", "vmalert"})
    void theReceiverGetsTheContainerItsLimitAndTheRecommendedOne(String ruler) throws Exception {
        Path file = Rules.WORKLOADS.toAbsolutePath();
        PlainNode node = nodeWithOnePod();
        String[] flags = Stream.concat(Stream.of(node.flags()), Stream.of("--metrics.profile=verdicts"))
                .toArray(String[]::new);
        List<Process> processes = new ArrayList<>();
        try (RunningJar agent = RunningJar.start(flags);
                RunningAlertmanager alertmanager =
                        new RunningAlertmanager(directory, RunningAlertmanager.STACK, 2 * SECONDS + "s", "5m", "12h");
                RunningPrometheus prometheus = new RunningPrometheus(
                        directory, config(agent) + (ruler.equals("prometheus") ? rules(file, alertmanager) : ""))) {
            if (ruler.equals("vmalert")) {
                processes.add(alertmanager.startVmalert(directory, file, prometheus.url(), SECONDS));
            }
            prometheus.await("1", "kubepods_agent_build_info");
            prometheus.await("1", "count({job='kubepods-exporter'}) <= bool 20");
            long killedAt = System.nanoTime();
            node.count(containerPath(1, 1), PlainNode.Event.OOM, 1);
            node.count(containerPath(1, 1), PlainNode.Event.OOM_KILL, 1);

            JsonNode alert = alertmanager.messages.take().at("/alerts/0");
            System.out.printf("With %s, the message came after %.0f s.%n", ruler, (System.nanoTime() - killedAt) / 1e9);
            assertEquals("KubepodsOom", alert.at("/labels/alertname").asString());
            assertEquals(
                    "Container api of Pod shop/api-0 ran out of memory.",
                    alert.at("/annotations/summary").asString());
            assertEquals(
                    "The kernel killed a process at a memory limit of 256Mi (container_limit). One of the pods is api-0. Raise limits.memory to 512Mi,"
                            + " and requests.memory to 256Mi if the nodes have room."
                            + " Run: kubectl kubepods explain Pod/api-0 -n shop --since 1d",
                    alert.at("/annotations/description").asString());
        } finally {
            processes.forEach(each -> each.destroyForcibly().onExit().join());
        }
    }

    private PlainNode nodeWithOnePod() throws IOException {
        PlainNode node = PlainNode.withKubepods(directory.resolve("node"));
        Files.writeString(node.procfs.resolve("meminfo"), "MemTotal: 8388608 kB\n");
        node.add(uid(1), id(1));
        node.writeEvents(podPath(1));
        node.writeEvents(containerPath(1, 1));
        node.write(containerPath(1, 1), "memory.max", (256 << 20) + "\n");
        node.writePods(Stream.of("""
                {"metadata": {"namespace": "shop", "name": "api-0", "uid": "%s"},
                 "spec": {"containers": [{"name": "api", "resources": {"limits": {"memory": "256Mi"}}}]},
                 "status": {"containerStatuses": [{"name": "api", "containerID": "containerd://%s", "state": {"running": {}}}]}}
                """.formatted(uid(1), id(1))), Instant.now());
        return node;
    }

    private static String config(RunningJar agent) {
        return """
                global: {scrape_interval: %1$ds, evaluation_interval: %1$ds}
                scrape_configs: [{job_name: kubepods-exporter, honor_labels: true, static_configs: [{targets: ["127.0.0.1:%2$d"]}]}]
                """.formatted(SECONDS, agent.port());
    }

    private static String rules(Path file, RunningAlertmanager alertmanager) {
        return "rule_files: ['" + file + "']\n" + alertmanager.alerting();
    }
}
