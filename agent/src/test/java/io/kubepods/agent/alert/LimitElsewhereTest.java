package io.kubepods.agent.alert;

import static io.kubepods.PlainNode.BURSTABLE;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kubepods.Diagnosed;
import io.kubepods.PlainNode;
import io.kubepods.agent.support.AlertNode;
import io.kubepods.agent.support.Exposition;
import io.kubepods.agent.support.Exposition.Sample;
import io.kubepods.agent.support.TestPod;
import io.kubepods.diagnosis.report.NodeReport;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The limit that counts is not the container's: it is on a sandbox, above the pod, or on the node's own container. */
class LimitElsewhereTest extends CrowdedScenario {
    private static final String ROOT = "";
    private static final long MEBI = 1 << 20;

    private long seconds;

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aServerInGvisor(boolean isThrottled) throws IOException {
        TestPod web = node.run("shop", "web-0").withPort();
        String sandbox = moveIntoSandbox(web, "exe");
        node.repeat(25 * 60, 1, () -> {
            long used = (isThrottled ? 200_000 : 20_000) * ++seconds;
            long stopped = isThrottled ? 800_000 * seconds : 0;
            node.node.write(
                    parentOf(sandbox),
                    "cpu.stat",
                    PlainNode.cpuStat(used, 10 * seconds, isThrottled ? 10 * seconds : 0, stopped));
            node.node.write(sandbox, "cpu.stat", PlainNode.cpuStat(used, 0, 0, 0));
        });

        if (isThrottled) {
            assertAlerts("throttled web-0 overloaded");
            assertExplains("shop/web-0", "the sum of the containers' limits.cpu, so raise those");
        } else {
            assertAlerts();
        }
    }

    @Test
    void explainSaysThatItCannotSeeInsideKata() throws IOException {
        moveIntoSandbox(node.run("shop", "web-0"), "containerd-shim");
        node.run("shop", "plain-0");
        node.pass(120);

        assertExplains("shop/web-0", "running The agent cannot see inside this pod's sandbox.");
        assertExplains("shop/plain-0", "running No problem found.");
        assertEquals(
                List.of("plain-0/main"),
                node.scrapeAll().stream()
                        .filter(each -> !each.label("container").isEmpty()
                                && each.name().matches(".*(usage|ooms|kills).*"))
                        .map(each -> each.label("pod") + "/" + each.label("container"))
                        .distinct()
                        .toList());
    }

    @Test
    void containersInGvisorNeverHaveOomCountersAtZero() throws IOException {
        moveIntoSandbox(node.run("shop", "web-0").withEventFiles(), "exe");
        node.run("shop", "plain-0").withEventFiles();
        node.pass(5);

        assertEquals(
                List.of("plain-0"),
                Exposition.of(node.scrapeAll(), "kubepods_ooms_total").stream()
                        .map(each -> each.label("pod"))
                        .toList());
    }

    /** Replaces the container's cgroup by a sandbox with this first process. Returns the sandbox's cgroup. */
    private String moveIntoSandbox(TestPod pod, String command) {
        String sandbox = parentOf(pod.main.path()) + "/cri-containerd-" + PlainNode.id(900) + ".scope";
        node.node.cgroup(sandbox);
        node.node.init(sandbox, 7, command);
        node.node.write(sandbox, "cpu.max", "max 100000\n");
        node.node.remove(pod.main.path());
        return sandbox;
    }

    private static String parentOf(String cgroup) {
        return cgroup.substring(0, cgroup.lastIndexOf('/'));
    }

    /** The host has 128Gi, and the node uses 7,950Mi. */
    @ParameterizedTest
    @CsvSource({
        // The Node's capacity, the root's memory.max, and the expected capacity and available memory in Mi
        "8Gi, max, 8192, 242",
        "8Gi, 8589934592, 8192, 242",
        "128Gi, 8589934592, 8192, 242",
        "128Gi, max, 131072, 123122"
    })
    void aNodeThatIsAContainerHasItsOwnSize(String capacity, String max, long total, long available)
            throws IOException {
        node.setSize("16", capacity);
        makeNodeAContainer(max);
        useOnNode(7_950);
        node.run("shop", "web-0");
        node.pass(40);

        assertEquals(total * MEBI, value("kubepods_node_memory_capacity_bytes"));
        assertEquals(available * MEBI, value("kubepods_node_memory_available_bytes"));
        assertEquals(Math.min(available, 100 << 10) * MEBI, value("kubepods_node_memory_available_kernel_bytes"));
        NodeReport.Memory onPage =
                Diagnosed.reports(node.agent.sampler()).node().memory();
        assertEquals(total * MEBI, onPage.totalBytes());
        assertEquals(available * MEBI, onPage.availableBytes());
    }

    @Test
    void aPodFillsTheLimitOfItsNodesContainer() throws IOException {
        node.setSize("16", "128Gi");
        makeNodeAContainer(Long.toString(350 * MEBI));
        TestPod grower =
                node.runUnlimited("StatefulSet", "shop", "grower-0", 100).withEventFiles();
        for (int used = 10; used <= 310; used += 10) {
            grower.use(used);
            useOnNode(40 + used);
            node.pass(5);
        }
        grower.main.killForNode();
        node.pass(40);

        String text = node.explain("shop/grower-0");
        assertTrue(text.contains("the node ran out of memory") && text.contains("This pod caused the shortage."), text);
        assertFalse(text.contains("not used by any pod"), text);
    }

    @ParameterizedTest
    @CsvSource({"true, 2", "false, 9"})
    void killsOfOtherNodesOnTheHostAreNotThisNodes(boolean isContainer, int kills) throws IOException {
        makeNodeAContainer("max");
        Files.writeString(node.node.procfs.resolve("vmstat"), "oom_kill 9\n");
        node.node.write(ROOT, "memory.events", "low 0\nhigh 0\nmax 0\noom 0\noom_kill 2\n");
        if (!isContainer) {
            node.node.delete(ROOT, "memory.current");
        }
        node.run("shop", "web-0");
        node.pass(40);
        assertEquals(kills, value("kubepods_node_oom_kills_total"));
    }

    /** A server waits for half of the time. The busy neighbour is either a pod, or a program that the node cannot see. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aProgramOnTheHostTakesTheCpus(boolean isOnHost) throws IOException {
        makeNodeAContainer("max");
        TestPod web = server("web-0", 100);
        TestPod other = node.runUnlimited("StatefulSet", "media", "other-0", 10);
        pass(25, () -> 500, () -> {
            web.main.run(450, 500);
            other.main.run(isOnHost ? 70 : 15_000, 0);
        });

        String text = node.explain("shop/web-0");
        assertEquals(!isOnHost, text.contains("media/other"), text);
        assertEquals(isOnHost, text.contains("Look for busy programs on the node's host."), text);
        assertAlerts(isOnHost ? "node_cpu_contention host" : "node_cpu_contention workload media/other limits.cpu");
    }

    @Test
    void aBusySandboxIsNotBlamedOnTheHost() throws IOException {
        makeNodeAContainer("max");
        TestPod web = server("web-0", 100);
        String sandbox = moveIntoSandbox(node.runUnlimited("StatefulSet", "media", "other-0", 10), "exe");
        pass(25, () -> 500, () -> {
            web.main.run(450, 500);
            node.node.write(sandbox, "cpu.stat", PlainNode.cpuStat(15_000_000 * ++seconds, 0, 0, 0));
        });

        String text = node.explain("shop/web-0");
        assertTrue(text.contains("waits") && !text.contains("host"), text);
    }

    private void makeNodeAContainer(String memoryMax) throws IOException {
        Files.writeString(
                node.node.procfs.resolve("meminfo"),
                "MemTotal: %d kB\nMemAvailable: %d kB\n".formatted(128L << 20, 100L << 20));
        node.node.write(ROOT, "memory.max", memoryMax + "\n");
        useOnNode(100);
    }

    private void useOnNode(long mebibytes) {
        node.node.write(ROOT, "memory.current", mebibytes * MEBI + "\n");
        node.node.write(ROOT, "memory.stat", "anon " + mebibytes * MEBI + "\nactive_file 0\ninactive_file 0\n");
    }

    /** As in cri-o#9251. The twin has 10m in its spec. */
    @Test
    void aQuotaBelowTheSpecAlertsAsEarlyAsThrottling() throws IOException {
        TestPod faulty = node.create("StatefulSet", "shop", "faulty-0")
                .withLimits(2_000, 256)
                .start()
                .withPort();
        TestPod twin = node.create("StatefulSet", "shop", "twin-0")
                .withLimits(10, 256)
                .start()
                .withPort();
        node.node.write(faulty.main.path(), "cpu.max", "1000 100000\n");
        node.repeat(20 * 60, 1, () -> {
            seconds++;
            String stat = PlainNode.cpuStat(10_000 * seconds, 10 * seconds, 10 * seconds, 990_000 * seconds);
            Stream.of(faulty, twin).forEach(pod -> node.node.write(pod.main.path(), "cpu.stat", stat));
        });

        assertAlerts("problem faulty-0", "throttled twin-0 overloaded limits.cpu");
        Map<String, AlertNode.Span> byAlert =
                node.spans().stream().collect(Collectors.toMap(AlertNode.Span::alert, span -> span));
        AlertNode.Span drift = Objects.requireNonNull(byAlert.get("problem"));
        assertEquals(
                "drift 2", drift.labels().get("problem") + " " + drift.labels().get("limit"));
        assertTrue(
                drift.from() <= Objects.requireNonNull(byAlert.get("throttled")).from(), byAlert::toString);
        assertExplains("shop/faulty-0", "That quota of 10m throttles it in 100 % of periods.");
        assertFalse(node.explain("shop/faulty-0").contains("4000m"), () -> node.explain("shop/faulty-0"));
    }

    /** The server has a limit of its own, which it never reaches. Its idle twin is below the same quota. */
    @ParameterizedTest
    @ValueSource(strings = {ROOT, BURSTABLE})
    void aQuotaAboveThePod(String cgroup) throws IOException {
        makeNodeAContainer("max");
        node.node.write(cgroup, "cpu.max", "20000 100000\n");
        TestPod web = node.create("StatefulSet", "shop", "web-0")
                .withLimits(2_000, 256)
                .start()
                .withPort();
        TestPod idle = node.run("shop", "idle-0").withPort();
        node.node.write(idle.main.path(), "cpu.stat.local", "throttled_usec 0\n");
        node.pass(30);
        assertExplains("shop/web-0", "running"); // reads cpu.pressure, which must not stay the last read
        node.repeat(20 * 60, 1, () -> {
            web.main.run(200, 800);
            node.node.write(web.main.path(), "cpu.stat.local", "throttled_usec " + 800_000 * ++seconds + "\n");
        });

        String owner = cgroup.equals(ROOT) ? "the node's container" : "the cgroup /" + BURSTABLE;
        assertExplains("shop/web-0", "stopped for 80 % of the time by a CPU quota of 200m on " + owner);
        assertExplains("shop/idle-0", "No problem found.");
        assertAlerts();
        assertEquals(
                List.of("idle-0"),
                Exposition.of(node.scrapeAll(), "kubepods_container_cpu_delayed_seconds_total").stream()
                        .map(each -> each.label("pod"))
                        .toList());
    }

    private long value(String metric) throws IOException {
        List<Sample> samples = Exposition.of(node.scrapeAll(), metric);
        assertEquals(1, samples.size(), metric);
        return (long) samples.getFirst().value();
    }
}
