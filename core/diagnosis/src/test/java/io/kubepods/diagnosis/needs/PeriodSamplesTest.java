package io.kubepods.diagnosis.needs;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

class PeriodSamplesTest {
    private static final long PERIOD = 100_000_000L;
    private static final double STEP = 0.031;

    private final PeriodSamples samples = new PeriodSamples();
    private final UsageObserver observer = new UsageObserver();
    private long now;
    private long used;

    PeriodSamplesTest() {
        samples.begin();
        samples.add(now, used);
    }

    private void period(long usedMicros) {
        now += PERIOD;
        used += usedMicros;
        samples.add(now, used);
    }

    private double highest() {
        samples.end(observer);
        return observer.cpu().periods.highest();
    }

    @Test
    void steadyUsageIsItself() {
        for (int i = 0; i < 10; i++) {
            period(20_000);
        }
        assertEquals(0.2, highest(), 0.2 * STEP);
    }

    @Test
    void aShortBurstThatAReadingHasSplitIsOneBurst() {
        period(0);
        period(30_000);
        period(40_000);
        period(0);
        assertEquals(0.7, highest(), 0.7 * STEP);
    }

    /** Four threads of 50 ms each, on a busy node. */
    @Test
    void aBurstOfSeveralThreadsMayFallIntoOnePeriod() {
        period(0);
        period(60_000);
        period(80_000);
        period(60_000);
        period(0);
        assertEquals(1.5, highest(), 1.5 * STEP);
    }

    @Test
    void aLongBurstOfOneThreadNeedsOneCore() {
        period(0);
        period(60_000);
        period(100_000);
        period(60_000);
        period(0);
        assertEquals(1, highest(), STEP);
    }

    /** Nothing is known about the periods before and after them. */
    @Test
    void twoPeriodsBetweenLateReadingsAreNotJoined() {
        now += PERIOD;
        period(20_000);
        period(20_000);
        period(20_000);
        now += PERIOD;
        period(20_000);
        assertEquals(0.2, highest(), 0.2 * STEP);
    }

    @Test
    void steadyUsageIsNotJoined() {
        for (int i = 0; i < 10; i++) {
            period(i % 2 == 0 ? 30_000 : 33_000);
        }
        assertEquals(0.32, highest(), 0.32 * STEP);
    }

    /** A scrape holds the lock for longer than a period. */
    @Test
    void lateReadingsAreLeftOut() {
        period(10_000);
        now += PERIOD;
        period(90_000);
        period(10_000);
        period(10_000);
        assertEquals(0.1, highest(), 0.1 * STEP);
    }
}
