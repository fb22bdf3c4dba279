package io.kubepods.agent.metrics;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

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

/** The pods have a CPU limit of 200m, so each throttled period is a pause of 80 ms. */
class DelayedSecondsTest {
    private final AlertNode node;

    DelayedSecondsTest(@TempDir Path directory) throws IOException {
        node = new AlertNode(directory, "essential", 30);
        node.pass(2);
    }

    @AfterEach
    void close() {
        node.close();
    }

    private List<Double> values() throws IOException {
        return Exposition.of(node.scrapeNow(), "kubepods_container_cpu_delayed_seconds_total").stream()
                .map(Sample::value)
                .toList();
    }

    private double value() throws IOException {
        return values().getFirst();
    }

    private TestPod server() throws IOException {
        TestPod pod = node.run("shop", "api-0").withPort();
        node.pass(30);
        assertEquals(List.of(0.0), values());
        return pod;
    }

    @Test
    void anOverloadAddsEverySecondButNeverMoreThanTheClock() throws IOException {
        server().throttle(3_600);
        double before = 0;
        for (int second = 0; second < 400; second++) {
            node.pass(1);
            double current = value();
            assertTrue(current >= before && current <= before + 1.001, before + " to " + current);
            before = current;
        }
        assertEquals(360, before, 0.5);
        node.pass(120);
        assertEquals(before, value());
    }

    @Test
    void aBurstAddsTheTimeThatItLasted() throws IOException {
        TestPod pod = server();
        node.repeat(10, 20, () -> pod.throttle(6));
        assertEquals(6, value(), 0.01);
    }

    @Test
    void acceptedThrottlingAddsNothingFromThenOn() throws IOException {
        TestPod pod = server();
        node.repeat(5, 20, () -> pod.throttle(6));
        pod.accept("throttled");
        node.pass(2);
        pod.throttle(3_000);
        node.pass(300);
        assertEquals(3, value(), 0.01);
    }

    @Test
    void singlePausesAddNothing() throws IOException {
        TestPod pod = server();
        node.repeat(100, 2, () -> pod.throttle(1));
        assertEquals(0, value());
    }

    @Test
    void aThresholdOfThePodAppliesFromThenOn() throws IOException {
        TestPod pod = server();
        node.repeat(5, 20, () -> pod.throttle(6));
        pod.annotate(Pod.DELAY_THRESHOLD, "2s");
        node.pass(2);
        node.repeat(5, 20, () -> pod.throttle(6));
        assertEquals(3, value(), 0.01);
    }

    @Test
    void batchWorkHasNoSeriesUntilItHasAThresholdAndThenBeginsAtZero() throws IOException {
        TestPod job = node.runJob("ci", "build-1");
        node.pass(5);
        job.throttle(600);
        node.pass(120);
        assertEquals(List.of(), values());

        job.annotate(Pod.DELAY_THRESHOLD, "1s");
        node.pass(3);
        assertEquals(List.of(0.0), values());
    }

    @Test
    void aStartCountsAfterFiveMinutesIfTheContainerIsNotKnownToBeReady() throws IOException {
        node.setApiUp(false);
        node.run("shop", "api-0").withPort().throttle(10_000);
        node.pass(295);
        assertEquals(0, value());
        node.pass(65);
        assertEquals(60, value(), 2);
    }
}
