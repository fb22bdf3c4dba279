package io.kubepods.agent.alert;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kubepods.CallStack;
import io.kubepods.agent.support.CapturedLog;
import io.kubepods.agent.support.Exposition;
import io.kubepods.agent.support.Exposition.Sample;
import io.kubepods.agent.support.ServedCounters;
import io.kubepods.agent.support.TestPod;
import io.kubepods.linux.kernel.KernelFiles;
import io.kubepods.measure.Failures;
import io.kubepods.model.kubelet.PodSource;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Makes one stage after the counters throw, through the inputs that it reads. */
class FailedDiagnosisTest extends AlertScenario {
    private static final int MINUTE = 60;
    private static final Map<String, String> IMPAIRED =
            Map.of("alert", "agent_impaired", "problem", "diagnosis_failed");

    /** An input throws if this method is on the stack; "" for none. */
    private String failing = "";

    private Throwable bug = new IllegalStateException("a bug");

    private <T> T withBug(Class<T> type, T input) {
        return type.cast(
                Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, (_, method, arguments) -> {
                    if (!failing.isEmpty() && CallStack.has(failing)) {
                        throw bug;
                    }
                    return method.invoke(input, arguments);
                }));
    }

    private List<Map<String, String>> alerts() {
        return Exposition.of(node.scrapes.getLast(), "kubepods_alert").stream()
                .map(Sample::labels)
                .toList();
    }

    private double value(String name) throws IOException {
        return ServedCounters.sum(node.scrapeAll(), name, "pod", "api-0");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                // in a scrape
                "Advisor.update",
                "OwnerFamilies.collect",
                "ProblemTracker.update",
                "ProblemTracker.findHarms",
                "OpenAlerts.update",
                // in a tick
                "Advisor.tick",
                "Advisor.removed",
                "VerdictEvents.report",
                "Reports.catchUpOnAlerts"
            })
    @Tag("long")
    void theNumbersAndTheOpenAlertsSurvive(String stage) throws IOException {
        node.useSamplers(pods -> node.node
                .samplerBuilder()
                .files(files -> withBug(KernelFiles.class, files))
                .build(withBug(PodSource.class, pods)));
        TestPod api = node.run("shop", "api-0");
        node.runJob("ci", "build-0");
        node.pass(MINUTE);
        node.repeat(1, MINUTE, api::oomKill);
        Map<String, String> open = alerts().getFirst();

        try (CapturedLog log = new CapturedLog(Failures.class)) {
            failing = stage;
            node.setScraperUp(false);
            api.oomKill();
            api.use(100);
            node.repeat(70, 1, () -> api.throttle(5));
            node.setScraperUp(true);
            node.repeat(30, 1, () -> api.throttle(5));

            assertEquals(2, value("kubepods_container_oom_kills_total"));
            assertEquals(100 << 20, value("kubepods_container_memory_working_set_bytes"));
            assertTrue(value("kubepods_container_cpu_throttle_ratio") > 0);
            assertEquals(List.of(IMPAIRED, open), alerts());
            assertEquals(1, log.lines().size());
        }

        failing = "";
        node.pass(3 * MINUTE);
        assertEquals(List.of(open), alerts());
        node.repeat(1, MINUTE, api::oomKill);
        assertTrue(alerts().stream().anyMatch(each -> "oom_loop".equals(each.get("alert"))), alerts()::toString);
    }

    @ParameterizedTest
    @ValueSource(strings = {"ProblemTracker.update", "Advisor.tick"})
    void theyAlsoSurviveAClassThatFailsToInitialise(String stage) throws IOException {
        bug = new NoClassDefFoundError("a bug");
        theNumbersAndTheOpenAlertsSurvive(stage);
    }
}
