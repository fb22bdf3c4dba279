package io.kubepods.agent.termination;

import static io.kubepods.PlainNode.podPath;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kubepods.LiveHeap;
import io.kubepods.termination.TerminationLog;
import java.io.IOException;
import java.nio.file.Files;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Thousands of pods that come and go. */
class JobChurnTest extends TerminationsNode {
    /** Every second Job fails, and all stay in the API. */
    @Test
    @Tag("stress")
    void tenThousandJobsLeaveMemoryAndStateBounded() throws IOException {
        end("", "", EVICTED);
        long heapAfterFirst = 0;
        for (int first = 100; first < 10_100; first += 50) {
            IntStream.range(first, first + 50).forEach(this::run);
            ticks(2);
            for (int job = first; job < first + 50; job++) {
                node.remove(podPath(job));
                pods.put(pod(
                        job,
                        "",
                        "",
                        "phase: " + (job % 2 == 0 ? "Succeeded, " : "Failed, ") + exit(job, job % 2, "Error")));
            }
            node.clock.advanceSeconds(10);
            ticks(1);
            heapAfterFirst = first == 5_100 ? LiveHeap.bytes() : heapAfterFirst;
        }
        long growth = LiveHeap.bytes() - heapAfterFirst;
        ticks(15);
        restartAgent();
        System.out.printf(
                "The last 5,000 Jobs added %d bytes of heap. The state file has %d.%n", growth, Files.size(stateFile));
        assertTrue(growth < 500_000, growth + " bytes");
        assertTrue(Files.size(stateFile) < 500_000, Files.size(stateFile) + " bytes");
        assertEquals(TerminationLog.MAX_RECORDS, log().all().size());
        assertEquals(TerminationLog.MAX_COUNTS - 1, counted());
        assertEquals(1, log().counts().evictions().size());
        assertHas("evicted", causes());
    }
}
