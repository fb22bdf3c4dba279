package io.kubepods.measure.needs;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

class PeriodSamplesTest {
    private static final long PERIOD = 100_000_000L;
    private static final double STEP = 0.031;

    private final PeriodSamples samples = new PeriodSamples();
    private final UsageObserver observer = new UsageObserver();
    private long now;
    private long used;
    private long throttled;
    private long missed;

    PeriodSamplesTest() {
        samples.begin();
        samples.add(now, used, throttled, missed);
    }

    private void period(long usedMicros, long stops, long missedMicros) {
        now += PERIOD;
        used += usedMicros;
        throttled += stops;
        missed += missedMicros;
        samples.add(now, used, throttled, missed);
    }

    private double highest() {
        samples.end(observer);
        return observer.cpu().periods.highest();
    }

    @Test
    void steadyUsageIsItself() {
        for (int i = 0; i < 10; i++) {
            period(20_000, 0, 0);
        }
        assertEquals(0.2, highest(), 0.2 * STEP);
    }

    /** One thread needs 50 ms and gets 20 ms in each period. */
    @Test
    void aThrottledBurstIsOneBurst() {
        period(20_000, 1, 0);
        period(20_000, 1, 80_000);
        period(10_000, 0, 80_000);
        assertEquals(0.5, highest(), 0.5 * STEP);
    }

    /** One thread needs 250 ms, so it would have needed three periods without a limit too. */
    @Test
    void aThreadNeedsAtMostOneCore() {
        period(50_000, 1, 0);
        for (int i = 0; i < 4; i++) {
            period(50_000, 1, 50_000);
        }
        period(0, 0, 50_000);
        double highest = highest();
        assertTrue(highest > 0.8 && highest <= 1, highest + " cores");
    }

    @Test
    void aContainerThatIsAlwaysThrottledWouldRunAllTheTime() {
        for (int i = 0; i < 10; i++) {
            period(5_000, 1, 95_000);
        }
        assertEquals(1, highest(), STEP);
    }

    @Test
    void aShortBurstThatAReadingHasSplitIsOneBurst() {
        period(0, 0, 0);
        period(30_000, 0, 0);
        period(40_000, 0, 0);
        period(0, 0, 0);
        assertEquals(0.7, highest(), 0.7 * STEP);
    }

    /** Four threads of 50 ms each, on a busy node. */
    @Test
    void aBurstOfSeveralThreadsMayFallIntoOnePeriod() {
        period(0, 0, 0);
        period(60_000, 0, 0);
        period(80_000, 0, 0);
        period(60_000, 0, 0);
        period(0, 0, 0);
        assertEquals(1.5, highest(), 1.5 * STEP);
    }

    @Test
    void aLongBurstOfOneThreadNeedsOneCore() {
        period(0, 0, 0);
        period(60_000, 0, 0);
        period(100_000, 0, 0);
        period(60_000, 0, 0);
        period(0, 0, 0);
        assertEquals(1, highest(), STEP);
    }

    /** Nothing is known about the periods before and after them. */
    @Test
    void twoPeriodsBetweenLateReadingsAreNotJoined() {
        now += PERIOD;
        period(20_000, 0, 0);
        period(20_000, 0, 0);
        period(20_000, 0, 0);
        now += PERIOD;
        period(20_000, 0, 0);
        assertEquals(0.2, highest(), 0.2 * STEP);
    }

    @Test
    void steadyUsageIsNotJoined() {
        for (int i = 0; i < 10; i++) {
            period(i % 2 == 0 ? 30_000 : 33_000, 0, 0);
        }
        assertEquals(0.32, highest(), 0.32 * STEP);
    }

    /** A scrape holds the lock for longer than a period. */
    @Test
    void lateReadingsAreLeftOut() {
        period(10_000, 0, 0);
        now += PERIOD;
        period(90_000, 0, 0);
        period(10_000, 0, 0);
        period(10_000, 0, 0);
        assertEquals(0.1, highest(), 0.1 * STEP);
    }
}
