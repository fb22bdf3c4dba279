package io.kubepods.model;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Instant;
import org.junit.jupiter.api.Test;

class GapsTest {
    private final Gaps gaps = new Gaps();

    private boolean includes(String namespace, String pod, long second) {
        return gaps.all().stream()
                .anyMatch(gap -> gap.includes(namespace, pod) && gap.until().getEpochSecond() >= second);
    }

    @Test
    void aFloodWidensOnlyItsOwnGaps() {
        gaps.add("bank", "db", Instant.ofEpochSecond(1));
        for (int i = 0; i < 1_000; i++) {
            gaps.add("ci", "job-" + i, Instant.ofEpochSecond(i));
        }
        assertTrue(includes("bank", "db", 1));
        assertTrue(includes("ci", "job-500", 500));
        assertFalse(includes("bank", "db", 2));
        assertFalse(includes("bank", "api", 0));
        assertEquals(1_001, gaps.dropped());
    }

    @Test
    void manyNamespacesStayBoundedAndLoseNoDrop() {
        for (int i = 0; i < 1_000; i++) {
            gaps.add("team-" + i, "app", Instant.ofEpochSecond(i));
        }
        assertEquals(2 * Gaps.MAX_GAPS + 1, gaps.all().size());
        for (int i = 0; i < 1_000; i++) {
            assertTrue(includes("team-" + i, "app", i));
        }
        Gaps restored = new Gaps();
        restored.restore(gaps.all());
        assertEquals(gaps.all(), restored.all());
    }
}
