package io.kubepods.linux.procfs;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.kubepods.linux.cgroup.Value;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The badness, by which the OOM killer selects its victim. */
class OomBadnessTest {
    @ParameterizedTest
    @CsvSource({
        // bytes, oom_score_adj, pages of the node, points
        "0, 0, 2097152, 0",
        "4096000, 0, 2097152, 1000",
        "4096000, 1000, 2097152, 2098000",
        "4096000, 985, 2097152, 2066545",
        "4096000, -997, 2097152, -2089709",
        "4099, 0, 2097152, 1",
        "0, 999, 1999, 999",
    })
    void points(long bytes, long adjustment, long pages, long points) {
        assertEquals(points, ProcessMemory.badness(bytes, adjustment, pages, 4_096));
    }

    @Test
    void neverKilledOrUnknown() {
        assertEquals(Value.ABSENT, ProcessMemory.badness(4_096, -1_000, 1_000, 4_096));
        assertEquals(Value.ABSENT, ProcessMemory.badness(Value.ABSENT, 0, 1_000, 4_096));
        assertEquals(Value.ABSENT, ProcessMemory.badness(4_096, Value.ABSENT, 1_000, 4_096));
        assertEquals(Value.ABSENT, ProcessMemory.badness(4_096, 0, 0, 4_096), "the memory of the node is unknown");
    }

    /** Converts points to /proc/PID/oom_score (proc_oom_score of fs/proc/base.c): 666 for an idle process. */
    @Test
    void matchesTheOomScoreOfTheKernel() {
        long pages = 2_097_152;
        assertEquals(666, (1_000 + ProcessMemory.badness(4_096, 0, pages, 4_096) * 1_000 / pages) * 2 / 3);
        assertEquals(1_332, (1_000 + ProcessMemory.badness(4_096, 999, pages, 4_096) * 1_000 / pages) * 2 / 3);
    }
}
