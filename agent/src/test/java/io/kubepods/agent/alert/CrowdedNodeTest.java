package io.kubepods.agent.alert;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kubepods.PlainNode;
import io.kubepods.agent.support.AlertNode;
import io.kubepods.agent.support.TestPod;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The alerts of a node whose pods wait for each other. */
@Tag("long")
class CrowdedNodeTest extends CrowdedScenario {
    private static final String SERVICE = "system.slice/backup.service";

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void twoPodsOfAWorkloadCountTogetherUntilTheirFix(boolean isRollout) throws IOException {
        List<TestPod> servers = List.of(server("web-0", 500), server("api-0", 500));
        List<TestPod> encoders = List.of(noisy("encoder-0"), noisy("encoder-1"));
        TestPod larger = noisy("indexer-0");
        pass(15, () -> {
            servers.forEach(each -> each.main.run(300, inBurst(600)));
            encoders.forEach(each -> each.main.run(inBurst(4_400), inBurst(300)));
            larger.main.run(inBurst(6_000), 0);
        });
        assertAlerts("node_cpu_contention workload media/encoder limits.cpu");
        assertExplains("web-0", "with 2 waiting pods. The cause is media/encoder.");
        assertExplains("encoder-0", "KubepodsNodeCpuContention is open");
        // The first burst is only seen in an average of five seconds.
        assertTrue(List.of("2100m", "2200m").contains(node.spans().getFirst().firstToSet()));
        assertEquals("media", node.spans().getFirst().labels().get("namespace"));
        assertEquals("encoder", node.spans().getFirst().labels().get("workload"));

        encoders.forEach(isRollout ? each -> each.replace(2_200, 0) : each -> each.resize(2_200, 0));
        pass(20, () -> servers.forEach(each -> each.main.run(300, 5)));
        assertEquals(1, node.spans().size());
        assertTrue(node.spans().getFirst().to() < 19 * 60);
    }

    @ParameterizedTest
    @CsvSource({
        "2500, 13000, 12000, cpu_contention web-0 requests.cpu",
        "5500, 10000, 1000, node_cpu_contention workload media/encoder limits.cpu"
    })
    void aWaitingServerAboveItsRequestIsNoCulprit(int used, int burst, int requestOfBurst, String alert)
            throws IOException {
        TestPod web = server("web-0", 500);
        TestPod api = server("api-0", 500);
        node.setSize("32", "64Gi");
        TestPod encoder = node.runUnlimited("StatefulSet", "media", "encoder-0", requestOfBurst);
        pass(15, () -> {
            web.main.run(used, inBurst(600));
            api.main.run(100, inBurst(600));
            encoder.main.run(inBurst(burst), 0);
        });

        assertAlerts(alert);
        assertEquals(2, node.spans().getFirst().lastValue());
    }

    @Test
    void aSteadyCulpritIsNoVictim() throws IOException {
        TestPod web = server("web-0", 500);
        TestPod encoder = noisy("encoder-0");
        pass(18, () -> 950, () -> {
            web.main.run(400, 500);
            encoder.main.run(15_000, 300);
        });

        assertEquals(
                List.of("cpu_contention web", "node_cpu_contention encoder"),
                node.spans().stream()
                        .map(span -> span.alert() + " " + span.labels().get("workload"))
                        .sorted()
                        .toList());
    }

    @ParameterizedTest
    @CsvSource({"thumbnails-%d, thumbnails", "build%d-0, *"})
    void jobsThatComeAndGoAreTheCulprit(String name, String culprit) throws IOException {
        TestPod web = server("web-0", 500);
        pass(1, () -> web.main.run(300, 0));
        for (int run = 0; run < 6; run++) {
            TestPod job = node.runUnlimited("Job", "media", name.formatted(run), 1_000);
            pass(1, () -> {
                web.main.run(300, inBurst(600));
                job.main.run(14_000, 0);
            });
            job.delete();
            pass(2, () -> web.main.run(300, 0));
        }

        assertAlerts("node_cpu_contention workload media/" + culprit + " limits.cpu");
    }

    @Test
    void aSystemServiceCanBeTheCulprit() throws IOException {
        passBesideBusyService(SERVICE);

        assertAlerts("node_cpu_contention system_service /" + SERVICE);
    }

    @ParameterizedTest
    @CsvSource({
        "0, cpu_contention web-0 requests.cpu, requests.cpu from 0 to",
        "100, cpu_contention web-0 requests.cpu, requests.cpu from 100m to",
        "500, node_cpu_contention node_full, The agent has no higher request to recommend."
    })
    void withoutACulpritTheRequestsDecide(int request, String alert, String words) throws IOException {
        TestPod web = server("web-0", request);
        TestPod database = server("db-0", 15_000);
        pass(15, () -> {
            web.main.run(300, inBurst(600));
            database.main.run(inBurst(15_000), 0);
        });

        assertAlerts(alert);
        assertExplains("web-0", words);
    }

    @ParameterizedTest
    @CsvSource({"Job, 300, '', 0", "DaemonSet, 5, '', 0", "StatefulSet, 300, cpu_contention, 0", "DaemonSet, 300, '', 1"
    })
    void someVictimsOpenNoAlert(String kind, int used, String accepted, int alerts) throws IOException {
        TestPod victim = node.runUnlimited(kind, "shop", "victim-0", 500);
        victim.accept(accepted);
        TestPod encoder = noisy("encoder-0");
        pass(15, () -> {
            victim.main.run(used, inBurst(600));
            encoder.main.run(inBurst(15_000), 0);
        });

        assertEquals(alerts, node.spans().size());
    }

    @Test
    void aNodeFullOfBuildsIsHealthy() throws IOException {
        List<TestPod> builds = IntStream.range(0, 6)
                .mapToObj(i -> node.runUnlimited("Job", "ci", "build" + i + "-0", 1_000))
                .toList();
        TestPod logs = node.runUnlimited("DaemonSet", "system", "logs-0", 10);
        pass(20, () -> 950, () -> {
            builds.forEach(each -> each.main.run(2_600, 400));
            logs.main.run(5, inBurst(400));
        });

        assertTrue(node.spans().stream().noneMatch(span -> span.alert().startsWith("node")));
    }

    @Test
    void aNodeAtSeventyPercentIsHealthy() throws IOException {
        List<TestPod> servers = IntStream.range(0, 8)
                .mapToObj(i -> server("web" + i + "-0", 500))
                .toList();
        Random random = new Random(1);
        pass(20, () -> 200, () -> servers.forEach(each -> each.main.run(1_400, 20 + random.nextInt(100))));

        assertAlerts();
    }

    @Test
    void aLongRolloutIsHealthy() throws IOException {
        TestPod web = server("web-0", 500);
        pass(1, () -> web.main.run(300, 0));
        for (int replica = 0; replica < 10; replica++) {
            TestPod starting = server("api-" + replica, 500);
            pass(2, () -> {
                web.main.run(300, inBurst(600));
                starting.main.run(12_000, 0);
            });
        }
        pass(12, () -> web.main.run(300, 0));

        assertAlerts();
    }

    @ParameterizedTest
    @CsvSource({"1, false", "10, true"})
    void throttlingAlertsOnlyIfItDoesNotFollowTheWait(int secondsAfterBurst, boolean isLimitTooLow) throws IOException {
        TestPod web = node.run("shop", "web-0");
        TestPod encoder = noisy("encoder-0");
        pass(15, () -> {
            boolean isThrottled = node.second() % 20 == secondsAfterBurst;
            web.throttle(isThrottled ? 8 : 0);
            web.main.addCpuPressure(isThrottled ? 640 : inBurst(900));
            encoder.main.run(inBurst(14_000), 0);
        });

        assertEquals(
                isLimitTooLow ? List.of("node_cpu_contention", "throttled") : List.of("node_cpu_contention"),
                node.spans().stream().map(AlertNode.Span::alert).sorted().toList());
        assertEquals(isLimitTooLow, node.explain("web-0").contains("Raise limits.cpu"), node.explain("web-0"));
    }

    /** The page cache that the pods fight over counts as available, so much can be available on a node that is short of memory. */
    @ParameterizedTest
    @CsvSource({
        "800, 0, system_service /" + SERVICE,
        "50, 0, system_service /" + SERVICE,
        "50, 100, system_service /" + SERVICE,
        "800, 100, workload media/cache requests.memory"
    })
    void aServiceIsBlamedForMemoryUnlessOnlyThePodsAreAtTheirLimit(int availableMebibytes, int hits, String alert)
            throws IOException {
        Files.writeString(
                node.node.procfs.resolve("meminfo"),
                "MemTotal: 4194304 kB\nMemAvailable: " + (availableMebibytes << 10) + " kB\n");
        TestPod web = server("web-0", 500);
        noisy("cache-0").use(600);
        node.node.cgroup(SERVICE);
        for (String cgroup : List.of("system.slice", SERVICE)) {
            node.node.write(cgroup, "memory.current", (2_500L << 20) + "\n");
            node.node.write(cgroup, "memory.stat", "inactive_file 0\n");
        }
        node.repeat(7 * 60, 1, () -> {
            web.main.losePages(400);
            String events = "max " + hits * node.second() + "\noom 0\noom_kill 0\n";
            node.node.write(PlainNode.KUBEPODS, "memory.events.local", events);
        });

        assertAlerts("node_memory_stall " + alert);
    }

    @Test
    void aPodThatFillsTheMemoryIsNamedForTheStallAndForTheKill() throws IOException {
        Files.writeString(node.node.procfs.resolve("meminfo"), "MemTotal: 4194304 kB\nMemAvailable: 50000 kB\n");
        TestPod web = server("web-0", 500);
        TestPod cache = noisy("cache-0");
        cache.use(3_840);
        node.repeat(7 * 60, 1, () -> List.of(web, cache).forEach(each -> each.main.waitForMemory(400)));
        assertExplains("web-0", "because the node is short of memory");
        assertAlerts("node_memory_stall workload media/cache requests.memory");
        assertEquals("3840Mi", node.spans().getFirst().firstToSet());
        assertEquals(1, node.spans().getFirst().lastValue());

        node.node.count(PlainNode.containerPath(1, 2), PlainNode.Event.OOM_KILL, 1);
        node.pass(60);
        assertEquals(
                List.of("media/cache-0"),
                node.spans().stream()
                        .filter(span -> span.alert().equals("node_oom"))
                        .map(span -> span.labels().get("culprit"))
                        .toList());
    }
}
