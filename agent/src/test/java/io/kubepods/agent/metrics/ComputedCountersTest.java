package io.kubepods.agent.metrics;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.kubepods.PlainNode;
import io.kubepods.agent.support.AlertNode;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A counter that the agent computes must not fall a little, because Prometheus would add it again in full. */
class ComputedCountersTest {
    private static final String STALLED = "kubepods_container_cpu_stalled_seconds_total";

    private final AlertNode host;
    private final String container;
    private final Increases increases = new Increases();

    ComputedCountersTest(@TempDir Path directory) throws IOException {
        host = new AlertNode(directory, "full", 1_000);
        container = host.run("shop", "api-0").main.path();
    }

    @AfterEach
    void close() {
        host.close();
    }

    private void scrape() throws IOException {
        host.pass(5);
        increases.add(host.scrapeAll());
    }

    private void throttle(String cgroup, long seconds) {
        host.node.write(
                cgroup, "cpu.stat", PlainNode.cpuStat(seconds, 10 * seconds, 10 * seconds, 1_000_000 * seconds));
    }

    private void scrapeAroundRestart() throws IOException {
        scrape();
        host.agent.stop();
        host.startAgent();
        scrape();
    }

    @Test
    void theEstimateOfAnOldKernelStartsAtZero() throws IOException {
        throttle(PlainNode.podPath(1), 0);
        scrape();
        throttle(container, 2_875);
        throttle(PlainNode.podPath(1), 2_880);
        scrapeAroundRestart();
        assertEquals(2_880, increases.of(STALLED));
    }

    @Test
    void theStalledTimeOfANewKernelContinues() throws IOException {
        host.node.write(PlainNode.podPath(1), "cpu.max", "max 100000\n");
        host.node.write(container, "cpu.stat.local", "throttled_usec 0\n");
        scrape();
        throttle(container, 2_880);
        host.node.write(container, "cpu.stat.local", "throttled_usec 2875000000\n");
        scrapeAroundRestart();
        assertEquals(2_875, increases.of(STALLED));
    }

    @Test
    void minorFaultsDoNotFallInsideAMajorFault() throws IOException {
        for (String faults : new String[] {"22431\npgmajfault 10", "22431\npgmajfault 11", "22434\npgmajfault 11"}) {
            host.node.write(container, "memory.stat", "pgfault " + faults + "\n");
            scrape();
        }
        assertEquals(3, increases.of("kubepods_container_memory_page_faults_total"));
    }
}
