package io.kubepods.agent.alert;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kubepods.InMemory;
import io.kubepods.agent.support.AlertNode;
import io.kubepods.agent.support.Exposition;
import io.kubepods.agent.support.Exposition.Sample;
import io.kubepods.agent.support.TestPod;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Programs that use all of their CPU limit, although the kernel does not throttle them. */
class SaturatedServerTest {
    private static final int MINUTE = 60;

    private final AlertNode node;

    SaturatedServerTest(@TempDir(factory = InMemory.class) Path directory) throws IOException {
        node = new AlertNode(directory, "essential", 30);
    }

    @AfterEach
    void close() {
        node.close();
    }

    private TestPod start(String kind, int limitMillis) {
        return node.create(kind, "shop", "api-0").withLimits(limitMillis, 256).start();
    }

    private void load(TestPod pod, int minutes, int millisPerSecond, int threads) throws IOException {
        node.repeat(minutes * MINUTE, 1, () -> pod.main.addSteadyWork(millisPerSecond, threads));
    }

    private List<Double> values(String metric) throws IOException {
        return Exposition.of(node.scrapeNow(), metric).stream()
                .map(Sample::value)
                .toList();
    }

    private double delayedSeconds() throws IOException {
        return values("kubepods_container_cpu_delayed_seconds_total").stream()
                .mapToDouble(Double::doubleValue)
                .sum();
    }

    private List<String> alerts() {
        return node.spans().stream()
                .map(each -> String.join(
                        " ",
                        each.alert(),
                        each.labels().get("setting"),
                        each.labels().get("limit")))
                .toList();
    }

    private String explanation() {
        return node.explain("api-0").replaceAll("\\s+", " ");
    }

    private void assertQuiet() throws IOException {
        assertEquals(List.of(), alerts());
        assertEquals(List.of(), values("kubepods_container_cpu_throttle_delay_seconds"));
        assertEquals(0, delayedSeconds());
    }

    @ParameterizedTest
    @CsvSource({"1, 2", "2, 4"})
    void aServerWithAThreadForEachCoreIsOverloaded(int cores, int nextLimit) throws IOException {
        load(start("Deployment", 1_000 * cores).withPort(), 20, 1_300 * cores, cores);

        assertEquals(List.of(0.0), values("kubepods_container_cpu_throttle_ratio"));
        assertEquals(List.of(Double.POSITIVE_INFINITY), values("kubepods_container_cpu_throttle_delay_seconds"));
        assertEquals(20 * MINUTE, delayedSeconds(), 30);
        assertEquals(List.of("throttled replicas " + cores), alerts());
        assertEquals(List.of(), values("kubepods_alert_recommended_cores"));
        String text = explanation();
        assertTrue(text.contains("uses all of its CPU limit of " + cores), text);
        assertTrue(
                text.contains(
                        "Add replicas, or give it less work. If the program can run more threads or workers, you can instead raise limits.cpu from %d to %d."
                                .formatted(cores, nextLimit)),
                text);
        assertTrue(text.contains("more helps only if the program can run more threads or workers"), text);
        assertFalse(text.contains("throttling hides") || text.contains("Raise limits.cpu"), text);
    }

    @Test
    void theWordsStayTrueBetweenOverloads() throws IOException {
        TestPod pod = start("Deployment", 1_000).withPort();
        for (int overloads = 0; overloads < 5; overloads++) {
            load(pod, 1, 1_300, 1);
            load(pod, 3, 500, 1);
        }

        assertEquals(List.of(), values("kubepods_container_cpu_throttle_delay_seconds"));
        assertTrue(explanation().contains("uses all of its CPU limit of 1 for long stretches"), explanation());
        assertFalse(explanation().contains("bursts"), explanation());
        assertEquals(List.of("throttled replicas 1"), alerts());
    }

    @Test
    void aServerWithMoreThreadsIsThrottledAndNeedsAHigherLimit() throws IOException {
        TestPod pod = start("Deployment", 1_000).withPort();
        load(pod, 20, 1_300, 4);

        assertEquals(List.of("throttled limits.cpu 1"), alerts());
        assertFalse(explanation().contains("uses all of"), explanation());
    }

    @ParameterizedTest
    @CsvSource({
        "Deployment, true, 1000, 600",
        "Deployment, true, 1000, 900",
        "Deployment, true, 2000, 1300",
        "Deployment, false, 1000, 1300",
        "Job, false, 1000, 1300",
        "VirtualMachineInstance, true, 1000, 1300"
    })
    void otherProgramsWithOneThreadStayQuiet(String kind, boolean hasPort, int limit, int millisPerSecond)
            throws IOException {
        TestPod pod = start(kind, limit);
        load(hasPort ? pod.withPort() : pod, 20, millisPerSecond, 1);

        assertQuiet();
    }

    @Test
    void aPodThatTheApiDoesNotHaveShowsNoSignOfAClient() throws IOException {
        node.setApiUp(false);
        load(start("Job", 1_000), 10, 1_300, 1);

        assertQuiet();
    }

    @Test
    void aProgramThatPollsCanAcceptIt() throws IOException {
        TestPod pod = start("Deployment", 1_000).withPort();
        pod.accept("KubepodsThrottledTooLong");
        load(pod, 20, 1_300, 1);

        assertQuiet();
    }

    /** Each request waits for seven or eight pauses of 90 ms. */
    @ParameterizedTest
    @CsvSource({"85", "90"})
    void regularBurstsThatNearlyFillASmallLimitAreDelayed(int millis) throws IOException {
        TestPod pod = start("Deployment", 100).withPort();
        node.repeat(20 * MINUTE, 1, () -> pod.main.addWork(millis, 1));

        assertEquals(0.8, delayedSeconds() / (20 * MINUTE), 0.05);
        assertEquals(List.of("throttled limits.cpu 100m"), alerts());
    }
}
