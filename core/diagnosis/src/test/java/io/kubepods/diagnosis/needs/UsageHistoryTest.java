package io.kubepods.diagnosis.needs;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

class UsageHistoryTest {
    private static final double STEP = 0.056;

    private final UsageHistory history = new UsageHistory();

    private void seconds(int count, double cores) {
        for (int i = 0; i < count; i++) {
            history.add(1e6, cores * 1e6);
        }
    }

    @Test
    void aShortRunHasItsAverage() {
        assertEquals(Double.NaN, history.exceeded(0.05));
        seconds(1, 1);
        assertEquals(1, history.exceeded(0.05), STEP);
    }

    @Test
    void aPeakOfOneMinuteInFifteenCounts() {
        for (int i = 0; i < 4; i++) {
            seconds(840, 0.1);
            seconds(60, 2);
        }
        assertEquals(2, history.exceeded(0.05), 2 * STEP);
        assertEquals(0.1, history.exceeded(0.07), 0.1 * STEP);
        seconds(3_600, 0.1);
        assertEquals(0.1, history.exceeded(0), 0.1 * STEP);
    }

    /** Ticks can be five seconds long. */
    @Test
    void readingsMayBeLong() {
        for (int i = 0; i < 12; i++) {
            history.add(5e6, 1e6);
        }
        assertEquals(0.2, history.exceeded(0), 0.2 * STEP);
        history.add(60e6, 30e6);
        assertEquals(0.5, history.exceeded(0), 0.5 * STEP);
    }
}
