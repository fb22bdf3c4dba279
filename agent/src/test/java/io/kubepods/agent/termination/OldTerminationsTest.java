package io.kubepods.agent.termination;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.kubepods.Diagnosed;
import io.kubepods.agent.view.PodSearch;
import io.kubepods.model.Gap;
import io.kubepods.model.kubelet.Pod;
import io.kubepods.termination.TerminationLog;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Ends from long ago: those of deleted pods, and those from before the node's boot. */
class OldTerminationsTest extends TerminationsNode {
    private void fail(int number) {
        Pod pod = pod(number, "", "restartPolicy: Never", "phase: Failed, " + exit(number, 1, "Error"));
        pods.put(pod);
    }

    @Test
    void oldRecordsGoFirstAndLeaveRecentAnswersComplete() {
        Pod evicted = pod(2, "", "", EVICTED + ", " + exit(2, 137, "Error"));
        pods.put(evicted);
        ticks(15);
        pods.remove(evicted);
        for (int hour = 0; hour < 2; hour++) {
            node.clock.advance(Duration.ofHours(1));
            ticks(1);
        }
        assertEquals("evicted", causes());

        IntStream.range(0, TerminationLog.MAX_RECORDS).forEach(each -> fail(10 + each));
        ticks(15);
        assertEquals(List.of("p2"), log().gaps().all().stream().map(Gap::pod).toList());
        run(2);
        ticks(15);
        assertNull(PodSearch.explain(Diagnosed.of(sampler), "shop/p2").droppedUntil());
    }

    /** The node has booted a minute ago. */
    @ParameterizedTest
    @CsvSource({
        "Unknown, 9000, its node restarted",
        "Error, 9000, its node restarted",
        "Error, 50, failed with exit code 255"
    })
    void code255AcrossTheBootIsARestartOfTheNode(String reason, int startAge, String verdict) {
        node.clock.advanceSeconds(40);
        pods.put(pod(
                2,
                "",
                ALWAYS,
                mains(
                        "{name: main, containerID: ID2, state: {terminated: {exitCode: 255, reason: %s, startedAt: NOW-%d, finishedAt: NOW-40}}}"
                                .formatted(reason, startAge))));
        installAgent();
        ticks(15);
        assertHas(verdict, line());
    }
}
