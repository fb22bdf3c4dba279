package io.kubepods.agent.alert;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kubepods.agent.support.AlertNode;
import io.kubepods.agent.support.CapturedLog;
import io.kubepods.agent.support.Exposition;
import io.kubepods.agent.support.Exposition.Sample;
import io.kubepods.agent.support.ServedCounters;
import io.kubepods.agent.support.TestPod;
import java.io.IOException;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A pod's annotations decide when it alerts. Its limits are 200m and 256Mi. */
@Tag("long")
class ThresholdsTest extends AlertScenario {
    private static final String DELAY = "kubepods-exporter/delay-threshold";
    private static final String MEMORY = "kubepods-exporter/memory-threshold";

    private List<String> labels(String name) {
        return node.spans().stream()
                .map(span -> span.labels().getOrDefault(name, ""))
                .toList();
    }

    private void assertAnswer(int alerts, boolean isValid) {
        String answer = node.explain("web-0");
        assertEquals(alerts, node.spans().size(), answer);
        assertEquals(
                !isValid, answer.contains("so the default applies") && answer.contains("-threshold must be a"), answer);
    }

    @ParameterizedTest
    @CsvSource({
        "5s, 0, true",
        "500ms, 1, true",
        "5 s, 0, true",
        "500 ms, 1, true",
        "5, 1, false",
        "1m, 1, false",
        "'', 1, false"
    })
    void aDelayOfASecond(String threshold, int alerts, boolean isValid) throws IOException {
        TestPod pod = node.run("shop", "web-0");
        pod.annotate(DELAY, threshold);
        node.repeat(18, 60, () -> pod.throttle(12));

        assertAnswer(alerts, isValid);
    }

    @ParameterizedTest
    @CsvSource({
        "85%, 220, 1, true",
        "85%, 215, 0, true",
        "99%, 250, 0, true",
        "100%, 256, 0, true",
        "0.85, 220, 1, true",
        "85, 220, 1, true",
        "1, 256, 0, true",
        "8.5, 250, 1, false",
        "0.4, 220, 0, false"
    })
    void aWorkingSet(String threshold, int mebibytes, int alerts, boolean isValid) throws IOException {
        TestPod pod = node.run("shop", "web-0");
        pod.annotate(MEMORY, threshold);
        pod.use(mebibytes);
        node.pass(16 * 60);

        assertAnswer(alerts, isValid);
    }

    @ParameterizedTest
    @ValueSource(strings = {"60%", "85%", "95%"})
    void theRecommendedLimitEndsTheAlert(String threshold) throws IOException {
        TestPod pod = node.run("shop", "web-0");
        pod.annotate(MEMORY, threshold);
        pod.use(248);
        node.pass(16 * 60);
        List<Sample> last = node.scrapes.getLast();
        int mebibytes = (int) Exposition.of(last, "kubepods_alert_recommended_bytes")
                        .getFirst()
                        .value()
                >> 20;
        pod.resize(200, mebibytes);
        node.pass(20 * 60);

        assertEquals(
                List.of(mebibytes + "Mi"),
                node.spans().stream().map(AlertNode.Span::firstToSet).toList());
    }

    @Test
    void aJobIsMutedUntilItSetsAThreshold() throws IOException {
        TestPod pod = node.runJob("ci", "build-0");
        node.repeat(18 * 60, 1, () -> pod.throttle(10));
        assertTrue(node.explain("build-0").contains("leave it out, because the pod runs to completion"));
        node.agent.stop();
        node.startAgent();
        node.repeat(5 * 60, 1, () -> pod.throttle(10));
        assertEquals(List.of("batch"), labels("muted_by"));

        pod.annotate(DELAY, "5s");
        node.repeat(2 * 60, 1, () -> pod.throttle(10));
        assertEquals(List.of("batch", ""), labels("muted_by"));
    }

    @Test
    void anInvalidThresholdIsLoggedOnceAndHasASeries() throws IOException {
        try (CapturedLog log = new CapturedLog("io.kubepods.diagnosis.wiring")) {
            node.run("shop", "web-0").annotate(MEMORY, "high");
            node.run("shop", "web-1").annotate(MEMORY, "high");
            node.pass(3 * 60);

            assertEquals(1, log.lines().size());
            assertTrue(log.lines()
                    .getFirst()
                    .matches("Pod shop/web-.: " + MEMORY + " must be .* but is high. The default applies."));
        }
        assertEquals(
                List.of("invalid_threshold info", "invalid_threshold info"),
                ServedCounters.problems(node.agent.sampler()).stream()
                        .map(each -> each.label("problem") + " " + each.label("severity"))
                        .toList());
        assertEquals(List.of(), node.spans());
    }

    /** KubepodsNodeOom is an alert, but no pod's problem opens it. */
    @ParameterizedTest
    @CsvSource({"throtled, 1", "KubepodsNodeOom, 1", "oom, 0", "unschedulable, 0", "not_started, 0"})
    void aNameThatAcceptsNothingIsLoggedOnceAndHasASeries(String name, int count) throws IOException {
        try (CapturedLog log = new CapturedLog("io.kubepods.diagnosis.wiring")) {
            node.run("shop", "web-0").accept("throttled, " + name);
            node.pass(2 * 60);

            assertEquals(count, log.lines().size());
            log.lines().forEach(line -> assertTrue(line.contains("kubepods-exporter/accept has " + name), line));
        }
        assertEquals(
                Collections.nCopies(count, "invalid_accept info"),
                ServedCounters.problems(node.agent.sampler()).stream()
                        .map(each -> each.label("problem") + " " + each.label("severity"))
                        .toList());
    }

    @ParameterizedTest
    @CsvSource({
        "KubepodsThrottledTooLong, oom",
        "KubepodsOOM, throttled",
        "'ThrottledTooLong,oom', ''",
        "'KubepodsOomLoop,throttled', ''"
    })
    void theNameOfAnAlertAcceptsItsProblems(String accepted, String left) throws IOException {
        TestPod pod = node.run("shop", "web-0");
        pod.accept(accepted);
        node.repeat(18, 60, () -> pod.throttle(12));
        node.repeat(1, 60, pod::oomKill);

        assertEquals(left, String.join(",", labels("alert")));
    }
}
