package io.kubepods.agent.alert;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.kubepods.agent.support.TestPod;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The memory of a container grows for five minutes, until it is killed. It may be a queue that the CPU limit keeps it from working off. */
class GrowingQueueTest extends AlertScenario {
    /** A JVM with a full heap is at its CPU limit too, but only at the end. */
    @ParameterizedTest
    @CsvSource({"300, true", "150, true", "45, false", "0, false"})
    void explainNamesTheCpuLimitAfterMinutesAtIt(int seconds, boolean isNamed) throws IOException {
        TestPod shipper = node.run("logs", "shipper-0");
        for (int second = 0; second < 300; second++) {
            shipper.use(80 + 175 * second / 300);
            shipper.throttle(second < 300 - seconds ? 0 : 10);
            node.pass(1);
        }
        shipper.oomKill();
        node.pass(40);

        assertExplains("shipper-0", "Raise limits.memory from 256Mi to 512Mi");
        assertExplains("shipper-0", "look for a leak");
        String text = node.explain("shipper-0");
        assertEquals(isNamed, text.contains("needs a higher limits.cpu"), text);
        assertEquals(
                List.of("oom limits.memory"),
                node.spans().stream()
                        .map(span -> span.alert() + " " + span.labels().get("setting"))
                        .toList());
    }
}
