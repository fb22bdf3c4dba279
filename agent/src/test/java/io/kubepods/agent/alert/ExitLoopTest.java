package io.kubepods.agent.alert;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.kubepods.agent.support.TestPod;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Containers that end by themselves, although they should keep running. */
class ExitLoopTest extends AlertScenario {
    private List<String> spans() {
        return node.spans().stream()
                .map(span -> span.alert() + " " + span.labels().get("problem") + " from minute " + span.from() / 60)
                .toList();
    }

    @ParameterizedTest
    @CsvSource({"0, Completed, exited", "1, Error, error"})
    void aServerInCrashLoopBackOffIsDownWhateverItsCode(int code, String reason, String problem) throws IOException {
        TestPod api = node.create("StatefulSet", "shop", "api-0").startNow();
        for (int backOff : new int[] {10, 20, 40, 80, 160, 300, 300}) {
            node.pass(5);
            api.main.backOff(code, reason);
            node.pass(backOff);
            api.main.startAgain();
        }

        assertEquals(List.of("pod_down " + problem + " from minute 11"), spans());
    }

    @Test
    void aWorkerThatEndsItselfEveryQuarterHourStaysQuiet() throws IOException {
        TestPod worker = node.run("shop", "worker-0");
        node.repeat(4, 15 * 60, () -> worker.restart(0, "Completed"));

        assertEquals(List.of(), spans());
    }

    /** The agent keeps only five records of a container. */
    @Test
    void theProblemCountsAsFarAsItsAlert() throws IOException {
        TestPod pod = node.run("shop", "api-0");
        node.pass(30);
        node.repeat(9, 120, () -> pod.restart(1, "Error"));

        assertExplains("api-0", "It happened 9 times");
        assertExplains("api-0", "(at least 9 times, last");
    }
}
