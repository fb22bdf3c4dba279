package io.kubepods.agent.alert;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.management.ThreadMXBean;
import io.kubepods.Diagnosed;
import io.kubepods.agent.support.TestPod;
import io.kubepods.sampler.NodeSampler;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Counts the work of the diagnosis by the bytes that it allocates. */
@Tag("long")
class CrowdedNodeCostTest extends CrowdedScenario {
    private static final int FEW = 20;
    private static final int MANY = 160;

    private final ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    private final List<TestPod> servers = new ArrayList<>();

    /** @param name gets the pod's number, and that number modulo two */
    @ParameterizedTest
    @CsvSource({"web%d-0, 400", "web%2$d-%1$d, 100"})
    void theWorkForOnePodDoesNotGrowWithTheWaitingPods(String name, int request) throws IOException {
        node.setSize("128", "64Gi");
        node.setScraperUp(false);
        long few = bytesForEach(FEW, name, request);
        long many = bytesForEach(MANY, name, request);
        assertTrue(many < 1.3 * few, few + " bytes for each of few pods, " + many + " for each of many");
    }

    private long bytesForEach(int pods, String name, int request) throws IOException {
        while (servers.size() < pods) {
            servers.add(server(name.formatted(servers.size(), servers.size() % 2), request));
        }
        waitForAMinute();
        diagnose();
        waitForAMinute();
        long bytes = diagnose();
        assertEquals(pods, waiting());
        assertExplains(servers.getFirst().name, request > 300 ? "No other workload is far above" : "Furthest above");
        return bytes / pods;
    }

    private void waitForAMinute() throws IOException {
        pass(1, () -> 900, () -> servers.forEach(each -> each.main.run(300, 500)));
    }

    private long diagnose() {
        NodeSampler sampler = node.agent.sampler();
        return sampler.sample(_ -> {
            long before = threads.getCurrentThreadAllocatedBytes();
            Diagnosed.reports(sampler).problems();
            Diagnosed.reports(sampler).alerts();
            return threads.getCurrentThreadAllocatedBytes() - before;
        });
    }

    private long waiting() {
        NodeSampler sampler = node.agent.sampler();
        return sampler.sample(_ -> Diagnosed.reports(sampler).problems()).stream()
                .filter(each -> each.id().equals("cpu_contention"))
                .count();
    }
}
