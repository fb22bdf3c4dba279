package io.kubepods.agent.metrics;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.kubepods.PlainNode;
import io.kubepods.agent.support.AlertNode;
import io.kubepods.agent.support.Exposition;
import io.kubepods.agent.support.Exposition.Sample;
import io.kubepods.agent.support.TestPod;
import io.kubepods.model.kubelet.Pod;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The delay of a container that does not catch up. Its limit of 200m stops it for 0.8 s in each second. */
class DelayInOverloadTest {
    private static final double OVERLOADED = Double.POSITIVE_INFINITY;

    private final AlertNode node;

    DelayInOverloadTest(@TempDir Path directory) throws IOException {
        node = new AlertNode(directory, "essential", 30);
    }

    @AfterEach
    void close() {
        node.close();
    }

    private List<Double> delays() throws IOException {
        return Exposition.of(node.scrapeNow(), "kubepods_container_cpu_throttle_delay_seconds").stream()
                .map(Sample::value)
                .toList();
    }

    private void expectAfter(int seconds, double delay) throws IOException {
        node.pass(seconds);
        List<Double> delays = delays();
        assertEquals(1, delays.size());
        assertEquals(delay, delays.getFirst(), 0.01);
    }

    private TestPod afterItsStart(TestPod pod) throws IOException {
        node.pass(310);
        return pod;
    }

    @Test
    void itIsInfiniteAndClaimsNoNumber() throws IOException {
        afterItsStart(node.run("shop", "api-0").withPort()).throttle(10_000);
        expectAfter(12, OVERLOADED);
        expectAfter(28, OVERLOADED);
        expectAfter(200, OVERLOADED);
    }

    @Test
    void itNeverVanishesUntilAMinuteAfterTheOverload() throws IOException {
        afterItsStart(node.run("shop", "api-0").withPort()).throttle(900);
        node.pass(10);
        for (int second = 10; second < 148; second++) {
            node.pass(1);
            assertEquals(List.of(OVERLOADED), delays(), "second " + second);
        }
        node.pass(10);
        assertEquals(List.of(), delays());
    }

    /** A busy node interrupts a streak, because the container then gets less than its quota. */
    @Test
    void aPeriodWithoutThrottlingIsNoCatchUp() throws IOException {
        TestPod pod = afterItsStart(node.run("shop", "api-0").withPort());
        pod.throttle(1_200);
        node.pass(120);
        node.repeat(60, 3, () -> pod.throttle(28));
        assertEquals(List.of(OVERLOADED), delays());
    }

    @ParameterizedTest
    @ValueSource(strings = {"Job", "ReplicaSet"})
    void aWorkerHasItOnlyWithASignOfAClient(String kind) throws IOException {
        TestPod worker = afterItsStart(node.run(kind, "shop", "worker-1"));
        worker.throttle(10_000);
        node.pass(100);
        assertEquals(List.of(), delays());

        worker.annotate(Pod.DELAY_THRESHOLD, "1s");
        expectAfter(1, OVERLOADED);
    }

    @Test
    void aWorkerWithAMetricsPortHasNoneIfItAcceptsThrottling() throws IOException {
        TestPod worker = afterItsStart(node.run("shop", "worker-0").withPort());
        worker.throttle(10_000);
        expectAfter(100, OVERLOADED);

        worker.accept("throttled");
        node.pass(1);
        assertEquals(List.of(), delays());
    }

    @Test
    void aSlowStartHasNone() throws IOException {
        node.pass(2);
        node.run("shop", "api-0").withPort().throttle(2_900);
        for (int seconds = 0; seconds < 400; seconds += 10) {
            node.pass(10);
            assertEquals(List.of(), delays());
        }
    }

    /** A slow start of 290 s. The API server may answer only later. */
    @ParameterizedTest
    @ValueSource(ints = {0, 20})
    void aSlowStartFromBeforeTheAgentHasNone(int secondsWithoutApi) throws IOException {
        node.agent.stop();
        TestPod pod = node.create("StatefulSet", "shop", "api-0").startNow().withPort();
        pod.throttle(2_900);
        node.pass(10);
        node.setApiUp(secondsWithoutApi == 0);
        node.startAgent();
        node.pass(secondsWithoutApi);
        node.setApiUp(true);
        for (int seconds = 0; seconds < 400; seconds += 10) {
            node.pass(10);
            assertEquals(List.of(), delays());
        }

        pod.throttle(10_000);
        expectAfter(100, OVERLOADED);
    }

    @Test
    void anOldContainerHasItSoonAfterTheAgentsStart() throws IOException {
        node.agent.stop();
        node.run("shop", "api-0").withPort().throttle(10_000);
        node.startAgent();
        expectAfter(21, OVERLOADED);
    }

    /** The pod's limit of 200m stops both containers, and neither reaches its own. */
    @Test
    void underALimitOfThePodEachContainerThatWaitsHasIt() throws IOException {
        TestPod pod = node.runWithSidecar("shop", "api-0").withPort();
        String podPath = PlainNode.upwards(pod.main.path()).get(1);
        node.node.write(podPath, "cpu.max", "20000 100000\n");
        afterItsStart(pod);
        for (long second = 0; second <= 100; second++) {
            node.node.write(
                    podPath,
                    "cpu.stat",
                    PlainNode.cpuStat(200_000 * second, 10 * second, 10 * second, 800_000 * second));
            node.node.write(pod.main.path(), "cpu.stat.local", "throttled_usec " + 800_000 * second + "\n");
            node.node.write(pod.sidecar().path(), "cpu.stat.local", "throttled_usec " + 50_000 * second + "\n");
            node.pass(1);
        }
        assertEquals(List.of(OVERLOADED, OVERLOADED), delays());
    }
}
