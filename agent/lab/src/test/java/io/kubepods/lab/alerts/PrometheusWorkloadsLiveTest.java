package io.kubepods.lab.alerts;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kubepods.agent.support.AlertNode;
import io.kubepods.agent.support.Rules;
import io.kubepods.agent.support.TestPod;
import io.kubepods.lab.alerts.FiringAlerts.Firing;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The alerts by workload, from the real agents of three nodes. They are scraped by annotation, and their pods are replaced every ten minutes. */
class PrometheusWorkloadsLiveTest {
    @TempDir
    private Path directory;

    private AlertCluster cluster;

    @BeforeEach
    void start() throws IOException {
        cluster = new AlertCluster(directory);
    }

    @AfterEach
    void stop() {
        cluster.close();
    }

    /** The labels of the job kubernetes-pods in the chart prometheus. */
    private static Map<String, String> target(int node, int scrape) {
        String upgrade = Integer.toString(scrape / 20);
        return Map.of(
                "namespace",
                "agents",
                "node",
                "node-" + node,
                "instance",
                "10.0." + node + "." + upgrade,
                "pod",
                "agent-" + node + upgrade,
                "controller_revision_hash",
                upgrade,
                "pod_template_generation",
                upgrade,
                "app_kubernetes_io_version",
                upgrade);
    }

    private List<Firing> assertFired(String... expected) throws IOException, InterruptedException {
        try (FiringAlerts alerts = new FiringAlerts(directory, cluster.nodes, PrometheusWorkloadsLiveTest::target)) {
            List<Firing> all = alerts.of(Rules.WORKLOADS);
            assertEquals(
                    List.of(expected),
                    all.stream().map(PrometheusWorkloadsLiveTest::describe).toList());
            return all;
        }
    }

    private static String describe(Firing alert) {
        return Stream.of("severity", "alert", "workload", "limit")
                .flatMap(name -> Stream.ofNullable(alert.labels().get(name)))
                .collect(Collectors.joining(" "));
    }

    private static void assertResolves(Firing alert, int byMinute) {
        assertTrue(alert.to() * AlertCluster.SCRAPE_SECONDS <= 60 * byMinute, alert::toString);
    }

    private void eachMinute(int minutes, List<TestPod> pods, Consumer<TestPod> event) throws IOException {
        cluster.pass(minutes, second -> {
            if (second % 60 == 59) {
                pods.forEach(event);
            }
        });
    }

    @Test
    void aSecondWorkloadAndANewLimitAreNewAlerts() throws Exception {
        List<TestPod> pods = cluster.deploy("web", 4);
        eachMinute(20, pods, pod -> pod.throttle(10));
        pods.addAll(cluster.deploy("cart", 2));
        eachMinute(20, pods, pod -> pod.throttle(10));
        pods.subList(0, 4).replaceAll(pod -> pod.replace(300, 256));
        eachMinute(20, pods, pod -> pod.throttle(10));
        pods.forEach(pod -> pod.resize(2_000, 256));
        cluster.pass(40);

        assertFired("warning throttled web 200m", "warning throttled cart 200m", "warning throttled web 300m")
                .forEach(each -> assertResolves(each, 60 + 35));
    }

    @Test
    void aLoopOfAServicePagesUntilItsRollout() throws Exception {
        List<TestPod> pods = cluster.deploy("web", 4);
        eachMinute(20, pods, TestPod::oomKill);
        pods.forEach(TestPod::delete);
        cluster.deploy("web", 4);
        cluster.pass(40);

        List<Firing> alerts = assertFired("warning oom web 256Mi", "critical oom_loop web 256Mi");
        assertResolves(alerts.get(0), 20 + 35);
        assertResolves(alerts.get(1), 20 + 15);
    }

    @Test
    void loopsOfBatchWorkOnlyWarnAndPodsWithoutAnOwnerCountTogether() throws Exception {
        eachMinute(5, List.of(cluster.run("", "ci", "build"), cluster.run("", "ci", "build")), TestPod::killProcess);

        assertFired("warning oom * 256Mi");
    }

    @Test
    void aPodThatIsDownOnlyWarns() throws Exception {
        eachMinute(15, cluster.deploy("web", 3), pod -> pod.restart(1, "Error"));

        assertFired("warning pod_down web");
    }

    @Test
    void theRunsOfACronJobAreOneAlert() throws Exception {
        cluster.pass(100, Story.cronJob(cluster, 30 * 60));

        assertFired("warning oom report 256Mi");
    }

    @Test
    void rareKillsAreOneAlertFromTheSecondOn() throws Exception {
        cluster.pass(180, Story.kills(cluster, 1, 45 * 60));

        assertFired("warning oom web 256Mi", "warning oom web 256Mi");
    }

    @Test
    void throttledBatchWorkAlertsOnlyWithAThreshold() throws Exception {
        TestPod urgent = cluster.run("Job", "shop", "export");
        urgent.annotate("kubepods-exporter/delay-threshold", "5s");
        cluster.pass(45, Story.batch(cluster).andThen(_ -> urgent.throttle(10)));

        assertFired("warning throttled export 200m");
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void aWorkloadThatCrowdsTwoNodesGetsTheOnlyAlert(int minutesBefore) throws Exception {
        cluster.pass(minutesBefore);
        cluster.pass(25, Story.noisyPod(cluster.nodes.get(0), 3).andThen(Story.noisyPod(cluster.nodes.get(1), 2)));

        assertFired("warning node_cpu_contention encoder");
    }

    @Test
    void aVictimAlertsIfItsNodeNeverDoes() throws Exception {
        AlertNode node = cluster.nodes.getFirst();
        TestPod web = node.runUnlimited("Deployment", "shop", "web-0", 500);
        for (int run = 0; run < 10; run++) {
            TestPod build = node.runUnlimited("Job", "ci" + run, "build-0", 1_000);
            cluster.pass(3, _ -> {
                node.addPressure("", "cpu.pressure", 950);
                web.main.run(100, 400);
                build.main.run(14_000, 0);
            });
            build.delete();
        }

        assertFired("warning cpu_contention web");
    }

    @Test
    void theVictimsOfANodesOomGetNoAlert() throws Exception {
        cluster.pass(8, Story.nodeOom(cluster));

        assertFired("critical node_oom");
    }
}
