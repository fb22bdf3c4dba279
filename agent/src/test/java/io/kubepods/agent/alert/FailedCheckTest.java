package io.kubepods.agent.alert;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kubepods.agent.support.Exposition;
import io.kubepods.agent.support.ServedCounters;
import io.kubepods.agent.support.TestPod;
import io.kubepods.measure.Thresholds;
import java.io.IOException;
import java.time.Duration;
import java.util.AbstractList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Makes single checks throw, through the thresholds that they read. */
class FailedCheckTest extends AlertScenario {
    private static final int MINUTE = 60;

    private void use(Thresholds thresholds) {
        node.agent.sampler().settings().useThresholds(thresholds);
    }

    /** The checks of throttling cannot convert this delay to milliseconds. */
    private void breakChecksOfThrottling() {
        use(new Thresholds(Duration.ofSeconds(Long.MAX_VALUE), Thresholds.DEFAULT.memory()));
    }

    /** Only the check of the annotations reads this list, for each pod. */
    private void breakAnotherCheck(Error bug) {
        use(new Thresholds(Thresholds.DEFAULT.delay(), Thresholds.DEFAULT.memory(), false, new AbstractList<>() {
            @Override
            public String get(int index) {
                throw bug;
            }

            @Override
            public int size() {
                throw bug;
            }
        }));
    }

    private List<String> alerts() {
        return Exposition.of(node.scrapes.getLast(), "kubepods_alert").stream()
                .map(each -> (each.label("alert") + " " + each.label("pod")).strip())
                .sorted()
                .toList();
    }

    @Test
    void theOpenAlertOfAFailedCheckStays() throws IOException {
        TestPod api = node.run("shop", "api-0");
        node.repeat(18, MINUTE, () -> api.throttle(12));
        assertEquals(List.of("throttled api-0"), alerts());

        breakChecksOfThrottling();
        node.repeat(10, MINUTE, () -> api.throttle(12));
        assertEquals(List.of("agent_impaired", "throttled api-0"), alerts());
        assertEquals(1, ServedCounters.problems(node.agent.sampler()).size());

        use(Thresholds.DEFAULT);
        node.repeat(3, MINUTE, () -> api.throttle(12));
        assertEquals(List.of("throttled api-0"), alerts());
        assertEquals(2, node.spans().size(), "each alert has opened once");
    }

    @Test
    void aFailedCheckOpensNoAlert() throws IOException {
        TestPod api = node.run("shop", "api-0");
        node.repeat(2 * MINUTE, 1, () -> api.throttle(10));

        breakChecksOfThrottling();
        node.repeat(18, MINUTE, () -> api.throttle(12));
        assertEquals(List.of("agent_impaired"), alerts());
    }

    @Test
    void theAlertsOfOtherChecksStillClose() throws IOException {
        TestPod api = node.run("shop", "api-0");
        node.repeat(18, MINUTE, () -> api.throttle(12));

        breakAnotherCheck(new StackOverflowError());
        node.pass(25 * MINUTE);
        assertEquals(List.of("agent_impaired"), alerts());
    }

    static Stream<Error> errors() {
        return Stream.of(new StackOverflowError(), new ExceptionInInitializerError(), new NoClassDefFoundError());
    }

    @ParameterizedTest
    @MethodSource("errors")
    void anErrorCostsOnlyItsCheck(Error bug) throws IOException {
        TestPod api = node.run("shop", "api-0");
        TestPod web = node.run("shop", "web-0");
        node.pass(MINUTE);
        node.repeat(1, MINUTE, api::oomKill);

        breakAnotherCheck(bug);
        node.repeat(1, MINUTE, web::oomKill);
        assertEquals(List.of("agent_impaired", "oom api-0", "oom web-0"), alerts());
        assertExplains("web-0", "please report this bug: " + bug.getClass().getSimpleName());
        assertTrue(ServedCounters.sum(node.scrapeAll(), "kubepods_container_oom_kills_total", "pod", "web-0") > 0);

        use(Thresholds.DEFAULT);
        node.pass(3 * MINUTE);
        assertEquals(List.of("oom api-0", "oom web-0"), alerts());
    }

    @Test
    void aLackOfMemoryIsNotCaught() throws IOException {
        node.run("shop", "api-0");
        node.pass(1);
        breakAnotherCheck(new OutOfMemoryError());
        assertThrows(OutOfMemoryError.class, () -> node.pass(MINUTE));
    }
}
