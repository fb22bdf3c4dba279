package io.kubepods.agent.alert;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.kubepods.Diagnosed;
import io.kubepods.agent.support.Exposition;
import io.kubepods.agent.support.TestPod;
import io.kubepods.agent.view.TopText;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A node of 64Gi runs out of memory, and kills a pod of 60Mi. details.test.yaml has the words of its message. */
class NodeOomOutsidePodsTest extends AlertScenario {
    private static final String SERVICE = "system.slice/backup.service";

    private void setMemory(long inCgroups, long available) throws IOException {
        Files.writeString(
                node.node.procfs.resolve("meminfo"),
                "MemTotal: %d kB\nMemAvailable: %d kB\n".formatted(64 << 20, available << 10));
        node.node.write("", "memory.stat", "anon " + (inCgroups << 20) + "\nfile 0\ninactive_file 0\n");
    }

    private void setService(long mebibytes) {
        node.node.write(SERVICE, "memory.current", (mebibytes << 20) + "\n");
        node.node.write(SERVICE, "memory.stat", "anon " + (mebibytes << 20) + "\nactive_file 0\ninactive_file 0\n");
    }

    @ParameterizedTest
    @CsvSource({"6000, 100, unknown", "6000, 59000, system_service", "64000, 100, ''"})
    void theAlertSaysWhereTheMemoryWas(int ofPod, int ofService, String expected) throws IOException {
        setMemory(ofPod + ofService, 100);
        node.node.cgroup(SERVICE);
        setService(100);
        TestPod small = node.run("shop", "api-0");
        small.use(60);
        node.runUnlimited("StatefulSet", "shop", "db-0", 100).use(ofPod);
        node.pass(400);
        setService(ofService);
        node.pass(30);
        small.main.killForNode();
        node.pass(60);

        assertEquals(
                List.of(expected),
                Exposition.of(node.scrapeNow(), "kubepods_alert").stream()
                        .filter(each -> each.label("alert").equals("node_oom"))
                        .map(each -> each.labels().getOrDefault("outside_pods", ""))
                        .toList());
    }

    @Test
    void theKernelsEstimateIsShownOnlyIfItIsFarLower() throws IOException {
        setMemory(6 << 10, 100);
        node.pass(20);
        assertEquals("memory available 100Mi of 64Gi (the kubelet counts 58Gi)", summary());

        setMemory(6 << 10, 55 << 10);
        node.pass(20);
        assertEquals("memory available 58Gi of 64Gi", summary());
    }

    private String summary() {
        return TopText.memory(Diagnosed.reports(node.agent.sampler()).node().memory());
    }
}
