package io.kubepods.agent.alert;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kubepods.agent.kubernetes.pods.PodEvents.PodEvent;
import io.kubepods.agent.support.PlacesOfValue;
import io.kubepods.agent.support.TestPod;
import io.kubepods.diagnosis.problems.Edit;
import io.kubepods.model.kubelet.QuantityText;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A fix has one value in all places, and that value should cure. */
@Tag("long")
class ValueToSetTest extends AlertScenario {
    private static final int MINUTE = 60;

    /** Returns each open alert with its gauge. */
    private List<String> gauges() {
        return node.scrapes.getLast().stream()
                .filter(each -> each.name().startsWith("kubepods_alert_recommended"))
                .map(each -> each.label("alert") + " " + each.label("setting") + " " + PlacesOfValue.text(each))
                .toList();
    }

    private void assertAllShow(String pod, String setting, String value) {
        assertEquals(Set.of(value), PlacesOfValue.onPage(node.report(pod), "main", setting));
        List<String> events = node.agent.events.stream().map(PodEvent::message).toList();
        assertTrue(
                events.stream().allMatch(each -> each.matches(".*" + setting + " from \\w+ to " + value + "\\b.*")),
                events::toString);
    }

    private TestPod failProbes(TestPod pod, int times) throws IOException {
        pod.addLivenessProbe();
        for (int i = 0; i < times; i++) {
            node.repeat(70, 1, () -> pod.main.addWork(1_000, 1));
            pod.restart(137, "Error");
        }
        node.repeat(40, 1, () -> pod.main.addWork(1_000, 1));
        return pod;
    }

    @Test
    void aProbeThatFailsOnASmallNodeHasOneValue() throws IOException {
        node.setSize("800m", "4Gi");
        failProbes(
                node.create("Deployment", "shop", "api-0").withLimits(20, 256).startNow(), 4);

        assertEquals(4, node.agent.events.size());
        assertAllShow("api-0", "limits.cpu", "800m");
        assertEquals(List.of("restarts_while_throttled limits.cpu 800m"), gauges());
    }

    @Test
    void aHigherCpuLimitEndsTheFailedProbes() throws IOException {
        TestPod api = failProbes(node.run("shop", "api-0"), 4);
        api.resize(1_000, 256);
        node.repeat(2 * MINUTE, 1, () -> api.main.addWork(300, 1));

        assertEquals(List.of(), node.report("api-0").problems());
        assertEquals(List.of(), gauges());
    }

    @Test
    void theBlockBelowALeakHasTheValueOfItsFix() throws IOException {
        TestPod api =
                node.create("Deployment", "shop", "api-0").withLimits(200, 128).start();
        node.repeat(100, 30, () -> api.use(10 + node.second() / 30));

        assertExplains("api-0", "To gain time, raise limits.memory from 128Mi to 256Mi.");
        assertEquals(1, node.report("api-0").recommended().size());
        assertEquals(Set.of("256Mi"), PlacesOfValue.onPage(node.report("api-0"), "main", "limits.memory"));
        assertEquals(List.of("memory_grows limits.memory 256Mi"), gauges());
    }

    @ParameterizedTest
    @CsvSource({"80, 184Mi", "256, 512Mi", "512, 1Gi", "8192, 16Gi", "32768, 48Gi"})
    void aKillDoublesTheLimitOnANodeThatHasSeenNoOther(int mebibytes, String value) throws IOException {
        TestPod api = node.create("Deployment", "shop", "api-0")
                .withLimits(200, mebibytes)
                .start();
        node.pass(MINUTE);
        node.repeat(1, MINUTE, api::oomKill);

        assertAllShow("api-0", "limits.memory", value);
        assertAllShow("api-0", "requests.memory", QuantityText.bytes((long) mebibytes << 20));
        assertEquals(List.of("oom limits.memory " + value), gauges());
    }

    @Test
    void theGaugeFollowsTheNeedWithoutANewAlert() throws IOException {
        TestPod api = node.run("shop", "api-0");
        node.repeat(60, 20, () -> api.main.addWork(60, 1));
        String first = node.spans().getFirst().firstToSet();
        node.repeat(15, 20, () -> api.main.addWork(300, 1));
        assertEquals(List.of("throttled limits.cpu 800m"), gauges());

        node.agent.stop();
        node.startAgent();
        node.pass(MINUTE);
        assertEquals(List.of("throttled limits.cpu 800m"), gauges());
        assertEquals(1, node.spans().size());
        assertNotEquals("800m", first);
    }

    @ParameterizedTest
    @CsvSource({"1, 2000, 4", "1, 4000, 5", "1, 5000, +Inf", "2, 2000, +Inf"})
    void anEndlessWorkerGetsWhatTheNodeCanSpare(int replicas, int limit, String value) throws IOException {
        node.setSize("8", "32Gi");
        TestPod web = node.runUnlimited("Deployment", "shop", "web-0", 100);
        List<TestPod> workers = IntStream.range(0, replicas)
                .mapToObj(i -> node.create("Deployment", "shop", "worker-" + i)
                        .withLimits(limit, 256)
                        .start())
                .toList();
        node.repeat(16 * MINUTE, 1, () -> {
            web.main.run(700, 0);
            workers.forEach(each -> each.main.addWork(16_000, 16));
        });

        assertEquals(Set.of("throttled limits.cpu " + value), Set.copyOf(gauges()));
        boolean isCapped = value.equals("+Inf");
        assertEquals(
                isCapped ? Set.of(QuantityText.milliCpu(limit)) : Set.of(value),
                PlacesOfValue.onPage(node.report("worker-0"), "main", "limits.cpu"));
        assertEquals(isCapped, node.explain("worker-0").contains("add replicas"));
    }

    @Test
    void twoContainersDoNotBothGetTheRestOfTheNode() throws IOException {
        node.setSize("8", "8Gi");
        TestPod api = node.runWithSidecar("shop", "api-0");
        api.containers.forEach(each -> each.reserve(3_072));
        node.pass(MINUTE);
        api.main.oomKill();
        node.repeat(100, 30, () -> api.sidecar().use(100 + 25 * (node.second() / 30)));

        List<String> raised = node.report("api-0").problems().stream()
                .flatMap(problem -> problem.edits().stream())
                .filter(edit -> edit.field().equals("requests.memory"))
                .map(Edit::to)
                .toList();
        assertEquals(List.of("5Gi"), raised, node.explain("api-0"));
    }

    @Test
    void aHigherCpuLimitLeavesTheRequest() throws IOException {
        TestPod api = node.runWithSidecar("shop", "api-0");
        api.sidecar().request(11);
        node.repeat(45, 20, () -> api.sidecar().addWork(900, 1));

        assertEquals(
                List.of(Edit.of("limits.cpu", "100m", "400m")),
                node.report("api-0").problems().getFirst().edits());
    }

    @ParameterizedTest
    @CsvSource({"360Mi, true", "500Mi, false"})
    void aFixSaysIfItsRequestDoesNotFit(String allocatable, boolean isSaid) throws IOException {
        node.setSize("8", allocatable);
        IntStream.range(0, 3).forEach(i -> node.run("shop", "other-" + i));
        TestPod api =
                node.create("Deployment", "shop", "api-0").withLimits(200, 128).start();
        node.pass(MINUTE);
        node.repeat(1, MINUTE, api::oomKill);

        assertEquals(isSaid, node.explain("api-0").contains("does not fit this node, which has 104Mi of memory left"));
    }

    @Test
    void aLowerThresholdGetsALimitThatEndsItsAlert() throws IOException {
        TestPod api = node.run("shop", "api-0");
        api.annotate("kubepods-exporter/memory-threshold", "70%");
        api.use(192);
        node.pass(17 * MINUTE);

        assertAllShow("api-0", "limits.memory", "320Mi");
        assertEquals(List.of("memory_near_limit limits.memory 320Mi"), gauges());
    }
}
