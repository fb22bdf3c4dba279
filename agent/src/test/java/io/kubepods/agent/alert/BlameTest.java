package io.kubepods.agent.alert;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kubepods.Diagnosed;
import io.kubepods.PlainNode;
import io.kubepods.agent.support.TestPod;
import io.kubepods.diagnosis.problems.Problem;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Alerts and checks name the same culprit, and never tell a server to set a limit. */
@Tag("long")
class BlameTest extends CrowdedScenario {
    private static final String CULPRIT = "node_cpu_contention workload media/encoder limits.cpu";

    private List<String> problems(String pod) {
        return node.report(pod).problems().stream().map(Problem::id).toList();
    }

    private void passCrowded(int minutes, Runnable second) throws IOException {
        pass(minutes, () -> 950, second);
    }

    private List<TestPod> servers(int count, int requestMillis) {
        return IntStream.range(0, count)
                .mapToObj(i -> server("web" + i + "-0", requestMillis))
                .toList();
    }

    private static String[] ownAlerts(int count) {
        return IntStream.range(0, count)
                .mapToObj("cpu_contention web%d-0 requests.cpu"::formatted)
                .toArray(String[]::new);
    }

    @ParameterizedTest
    @ValueSource(strings = {"port", "daemon", "threshold", "accepted"})
    void aServerGetsNoLimitAndTheWaitingPodsGetRequests(String sign) throws IOException {
        List<TestPod> small = servers(3, 100);
        TestPod checkout =
                node.runUnlimited(sign.equals("daemon") ? "DaemonSet" : "Deployment", "pay", "checkout-0", 1_000);
        switch (sign) {
            case "port" -> checkout.withPort();
            case "threshold" -> checkout.annotate("kubepods-exporter/delay-threshold", "1s");
            case "accepted" -> checkout.accept("cpu_hog");
            default -> {}
        }
        pass(15, () -> {
            small.forEach(each -> each.main.run(300, inBurst(600)));
            checkout.main.run(inBurst(14_000), 0);
        });

        assertAlerts(ownAlerts(3));
        assertEquals(List.of(), problems("checkout-0"));
        assertExplains("web0-0", "pay/checkout used 1");
        assertExplains("web0-0", "Raise requests.cpu from 100m to");
    }

    @Test
    void aWorkerHasOneFixWhichIsThatOfItsAlert() throws IOException {
        List<TestPod> waiting = servers(5, 100);
        TestPod encoder = noisy("encoder-0");
        passCrowded(18, () -> {
            waiting.forEach(each -> each.main.run(200, 400));
            encoder.main.run(15_000, 300);
        });

        assertAlerts(CULPRIT);
        assertEquals(List.of("cpu_hog"), problems("encoder-0"));
        assertEquals(
                List.of("limits.cpu 7500m", "metadata.annotations.kubepods-exporter/accept throttled"),
                node.report("encoder-0").problems().getFirst().edits().stream()
                        .map(each -> each.field() + " " + each.to())
                        .toList());
        assertEquals("7500m", node.spans().getFirst().firstToSet());
        assertExplains("encoder-0", "# as now; if its work can wait, this leaves CPUs to other pods");
        assertExplains("encoder-0", "# cpu: 7500m # only if its work can wait, and with the annotation");
        assertExplains("encoder-0", "Waiting for CPUs: shop/web0, shop/web1, shop/web2, shop/web3 and shop/web4.");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void theWaitingPodsHearOfWaitsThatOutlastTheCulpritsFix(boolean goOn) throws IOException {
        TestPod web = server("web-0", 100);
        TestPod encoder = noisy("encoder-0");
        passCrowded(18, () -> {
            web.main.run(300, 400);
            encoder.main.run(15_000, 0);
        });
        encoder.accept("throttled");
        TestPod limited = encoder.replace(7_500, 0);
        pass(30, () -> goOn ? 950 : 0, () -> {
            web.main.run(300, goOn ? 400 : 0);
            limited.main.run(7_500, 0);
        });

        assertAlerts(
                goOn ? new String[] {CULPRIT, CULPRIT, "cpu_contention web-0 requests.cpu"} : new String[] {CULPRIT});
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "docker/4f1c9e07b2d3",
                "system.slice/docker-4f1c9e07b2d3.scope",
                "system.slice/k3s-backup.service"
            })
    void otherWorkWithTheRuntimesNameMayBeLimited(String cgroup) throws IOException {
        passBesideBusyService(cgroup);

        assertAlerts("node_cpu_contention system_service /" + cgroup);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"containerd", "kubelet", "crio", "docker", "k3s", "rke2-agent", "snap.microk8s.daemon-kubelite"})
    void theRuntimeIsNeverLimited(String name) throws IOException {
        String service = "system.slice/" + name + ".service";
        passBesideBusyService(service);

        assertAlerts("node_cpu_contention container_runtime /" + service);
        String sentence = Diagnosed.reports(node.agent.sampler())
                .node()
                .alerts()
                .getFirst()
                .sentence();
        assertTrue(sentence.contains("the system service /" + service + " used 1"), sentence);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void sevenEqualWorkloadsHaveNoCulprit(boolean havePorts) throws IOException {
        node.setSize("8", "32Gi");
        List<TestPod> all = IntStream.range(0, 7)
                .mapToObj(i -> node.runUnlimited("StatefulSet", "shop", "web" + i + "-0", 100))
                .map(each -> havePorts ? each.withPort() : each)
                .toList();
        passCrowded(15, () -> all.forEach(each -> each.main.run(1_000, 300)));

        assertAlerts(ownAlerts(7));
    }

    @Test
    void servicesThatRequestWhatTheyUseFillTheNode() throws IOException {
        node.setSize("8", "32Gi");
        List<TestPod> all = servers(10, 790);
        passCrowded(20, () -> all.forEach(each -> each.main.run(795, 300)));

        assertAlerts("node_cpu_contention node_full");
    }

    @Test
    void buildsWithoutAnOwnerCountTogether() throws IOException {
        TestPod web = server("web-0", 500);
        pass(1, () -> web.main.run(300, 0));
        for (int minutes : List.of(1, 5, 3, 6, 2)) {
            TestPod build = node.runUnlimited("", "ci", "build" + minutes + "-0", 1_000);
            pass(minutes, () -> {
                web.main.run(300, inBurst(600));
                build.main.run(14_000, 0);
            });
            build.delete();
        }

        assertAlerts("node_cpu_contention workload ci/* limits.cpu");
    }

    @Test
    void theKillsOfPodsWithoutAnOwnerHaveOneWorkload() throws IOException {
        for (int run = 0; run < 3; run++) {
            TestPod task = node.run("", "airflow", "load-" + run);
            node.pass(60);
            task.killProcess().fail(137, "OOMKilled");
            node.pass(60);
        }

        assertEquals(
                List.of("Pod *", "Pod *", "Pod *"),
                node.spans().stream()
                        .map(span -> span.labels().get("workload_kind") + " "
                                + span.labels().get("workload"))
                        .toList());
    }

    @Test
    void theAlertAndTheChecksBlameTheSameWorkload() throws IOException {
        TestPod web = server("web-0", 500);
        List<TestPod> encoders = List.of(noisy("encoder-0"), noisy("encoder-1"), noisy("encoder-2"));
        TestPod indexer = noisy("indexer-0");
        passCrowded(12, () -> {
            web.main.run(300, 400);
            encoders.forEach(each -> each.main.run(3_300, 0));
            indexer.main.run(5_600, 0);
        });

        assertAlerts(CULPRIT);
        assertEquals(List.of("cpu_hog"), problems("encoder-1"));
        assertEquals(List.of(), problems("indexer-0"));
    }

    @Test
    void theyDoSoForMemoryToo() throws IOException {
        Files.writeString(node.node.procfs.resolve("meminfo"), "MemTotal: 4194304 kB\nMemAvailable: 50000 kB\n");
        TestPod web = server("web-0", 500);
        Stream.of("encoder-0", "encoder-1", "encoder-2")
                .forEach(name -> noisy(name).use(800));
        noisy("indexer-0").use(1_400);
        node.repeat(7 * 60, 1, () -> web.main.waitForMemory(400));

        assertAlerts("node_memory_stall workload media/encoder requests.memory");
        assertEquals(List.of("memory_hog"), problems("encoder-1"));
        assertExplains("web-0", "media/encoder used 2.34Gi, with requests of 192Mi; media/indexer used 1.37Gi");
        assertEquals(List.of(), problems("indexer-0"));
    }

    @Test
    void aContainerIsNoCpuHogInItsFirstMinute() throws IOException {
        TestPod web = server("web-0", 500);
        passCrowded(2, () -> web.main.run(300, 400));
        TestPod encoder =
                node.create("Deployment", "media", "encoder-0").withLimits(0, 0).startNow();
        Runnable second = () -> {
            node.addPressure("", "cpu.pressure", 950);
            web.main.run(300, 400);
            encoder.main.run(15_000, 0);
        };
        node.repeat(50, 1, second);
        assertEquals(List.of(), problems("encoder-0"));
        node.repeat(20, 1, second);
        assertEquals(List.of("cpu_hog"), problems("encoder-0"));
    }

    @Test
    void aLongRolloutOfAWorkerOpensNoAlert() throws IOException {
        TestPod web = server("web-0", 500);
        pass(1, () -> web.main.run(300, 0));
        for (int replica = 0; replica < 7; replica++) {
            TestPod starting = noisy("encoder-" + replica);
            pass(2, () -> {
                web.main.run(300, inBurst(600));
                starting.main.run(12_000, 0);
            });
        }

        assertAlerts();
    }

    @Test
    void aCronJobAndADeploymentOfOneNameAreTwoOwners() throws IOException {
        TestPod web = node.runUnlimited("Deployment", "shop", "web-0", 500).withPort();
        TestPod job = node.runUnlimited("CronJob", "shop", "web-1", 1_000);
        pass(15, () -> {
            web.main.run(300, inBurst(600));
            job.main.run(inBurst(15_000), 0);
        });

        assertAlerts("node_cpu_contention workload shop/web limits.cpu");
    }

    @Test
    void theCulpritStaysIfASimilarSuspectPassesItAndTheAgentRestarts() throws IOException {
        TestPod web = server("web-0", 500);
        TestPod encoder = noisy("encoder-0");
        TestPod indexer = noisy("indexer-0");
        for (int lead : List.of(500, -500)) {
            passCrowded(14, () -> {
                web.main.run(300, 400);
                encoder.main.run(7_500 + lead, 0);
                indexer.main.run(7_500 - lead, 0);
            });
            node.agent.stop();
            node.startAgent();
        }

        assertAlerts(CULPRIT);
    }

    @ParameterizedTest
    @CsvSource({"1, media/db-0", "2, media/db"})
    void anEvictionNamesWhoHasTakenTheMemory(int replicas, String culprit) throws IOException {
        Files.writeString(node.node.procfs.resolve("meminfo"), "MemTotal: 4194304 kB\nMemAvailable: 50000 kB\n");
        TestPod web = server("web-0", 500);
        List<TestPod> databases =
                IntStream.range(0, replicas).mapToObj(i -> noisy("db-" + i)).toList();
        node.pass(120);
        databases.forEach(each -> each.use(3_840 / replicas));
        node.pass(60);
        web.evict();
        node.pass(60);

        assertAlerts("evicted web-0 " + culprit);
    }

    @Test
    void explainSaysThatTheVictimOfANodesOomHasNoAlertOfItsOwn() throws IOException {
        TestPod web = node.run("shop", "web-0");
        node.pass(60);
        node.repeat(1, 60, web.main::killForNode);

        assertExplains("web-0", "The alerts by workload leave it out, because the node has an alert.");
    }

    @Test
    void aJobThatWaitsAllTheTimeMakesNoCulprit() throws IOException {
        TestPod job = node.runUnlimited("Job", "ci", "build-0", 500);
        TestPod encoder = noisy("encoder-0");
        passCrowded(12, () -> {
            job.main.run(300, 400);
            encoder.main.run(15_000, 0);
        });

        assertAlerts();
    }

    @ParameterizedTest
    @CsvSource({"1500, 0, node_cpu_contention node_full", "4000, 0, " + CULPRIT, "4000, 3, " + CULPRIT})
    void aCulpritNeedsALargeShareButNeedNotOutweighSmallServices(int used, int services, String alert)
            throws IOException {
        TestPod web = server("web-0", 500);
        TestPod database = server("db-0", 14_000);
        TestPod encoder = noisy("encoder-0");
        List<String> paths = IntStream.range(0, services)
                .mapToObj("system.slice/small%d.service"::formatted)
                .toList();
        paths.forEach(node.node::cgroup);
        passCrowded(13, () -> {
            web.main.run(300, 400);
            database.main.run(15_500 - used - 1_200 * services, 0);
            encoder.main.run(
                    node.second() < 60 ? 0 : used, 0); // the services are read later, and a first culprit would stay
            paths.forEach(
                    path -> node.node.write(path, "cpu.stat", PlainNode.cpuStat(1_200_000L * node.second(), 0, 0, 0)));
        });

        assertAlerts(alert);
    }
}
