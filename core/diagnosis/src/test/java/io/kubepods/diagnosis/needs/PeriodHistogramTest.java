package io.kubepods.diagnosis.needs;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class PeriodHistogramTest {
    private static final double SHARE = 0.01;
    private static final long HOUR = TimeUnit.HOURS.toNanos(1);

    private final PeriodHistogram periods = new PeriodHistogram(HOUR / 2);

    /** At most one step of the scale above. */
    private static void assertJustAbove(double expected, double actual) {
        assertTrue(actual >= expected && actual <= 1.031 * expected, expected + " but got " + actual);
    }

    @Test
    void aContainerThatNeverRanHasNoLimit() {
        periods.add(0, 600);
        assertEquals(Double.NaN, periods.limit(SHARE));
        assertEquals(0, periods.highest());
    }

    @Test
    void steadyUsageNeedsItself() {
        periods.add(0.25, 36_000);
        assertJustAbove(0.25, periods.limit(SHARE));
    }

    /** Averages of minutes would recommend 0.02 cores. */
    @Test
    void aRareBurstNeedsItsSize() {
        periods.add(0, 9_800);
        periods.add(1, 200);
        assertJustAbove(1, periods.limit(SHARE));
    }

    /** 0.1 % of the periods, but with a limit of 0.2 each burst would be throttled for 39 periods. */
    @Test
    void aBurstThatWouldTakeLongToCatchUpCountsMore() {
        periods.add(0.1, 9_990);
        periods.add(4, 10);
        double limit = periods.limit(SHARE);
        double throttled = 10 * (1 + (4 - limit) / (limit - 0.1));
        assertTrue(limit < 1 && throttled < 110, limit + " cores throttle " + throttled + " periods");
    }

    @Test
    void oldPeriodsCountLess() {
        periods.moveTo(0);
        periods.add(2, 100);
        assertFalse(periods.moveTo(HOUR / 2 - 1));
        assertTrue(periods.moveTo(HOUR));
        periods.add(0.1, 1_000);
        assertJustAbove(2, periods.limit(SHARE));
        periods.moveTo(6 * HOUR);
        periods.add(0.1, 1_000);
        assertJustAbove(0.1, periods.limit(SHARE));
        periods.moveTo(20 * HOUR);
        assertEquals(Double.NaN, periods.limit(SHARE));
        assertEquals(0, periods.highest());
    }
}
