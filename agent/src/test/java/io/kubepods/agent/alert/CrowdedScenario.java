package io.kubepods.agent.alert;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.kubepods.PlainNode;
import io.kubepods.agent.support.TestPod;
import java.io.IOException;
import java.util.function.IntSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;

/** A node with 16 CPUs whose pods wait for each other. A burst fills the node for one second in every twenty. */
abstract class CrowdedScenario extends AlertScenario {
    private long serviceMicros;

    @BeforeEach
    void setSize() {
        node.setSize("16", "64Gi");
    }

    TestPod server(String name, int requestMillis) {
        return node.runUnlimited("StatefulSet", "shop", name, requestMillis).withPort();
    }

    /** A worker, which has no port. */
    TestPod noisy(String name) {
        return node.runUnlimited("StatefulSet", "media", name, 1_000);
    }

    /** Returns the value in a burst, and otherwise 0. */
    int inBurst(int value) {
        return node.second() % 20 == 0 ? value : 0;
    }

    void pass(int minutes, Runnable second) throws IOException {
        pass(minutes, () -> 60 + inBurst(900), second);
    }

    void pass(int minutes, IntSupplier nodeWaits, Runnable second) throws IOException {
        node.repeat(60 * minutes, 1, () -> {
            node.addPressure("", "cpu.pressure", nodeWaits.getAsInt());
            second.run();
        });
    }

    /** A server waits for the bursts of this system service. */
    void passBesideBusyService(String service) throws IOException {
        TestPod web = server("web-0", 500);
        node.node.cgroup(service);
        pass(15, () -> {
            web.main.run(300, inBurst(600));
            serviceMicros += inBurst(15_000_000);
            node.node.write(service, "cpu.stat", PlainNode.cpuStat(serviceMicros, 0, 0, 0));
        });
    }

    /** Leaves out the series that the rules by workload leave out. */
    void assertAlerts(String... expected) {
        assertEquals(
                Stream.of(expected).sorted().toList(),
                node.spans().stream()
                        .filter(span -> !span.labels().containsKey("muted_by"))
                        .map(span -> Stream.of("alert", "pod", "cause", "culprit", "setting")
                                .flatMap(name -> Stream.ofNullable(span.labels().get(name)))
                                .collect(Collectors.joining(" ")))
                        .sorted()
                        .toList());
    }
}
