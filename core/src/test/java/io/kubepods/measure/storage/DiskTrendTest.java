package io.kubepods.measure.storage;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DiskTrendTest {
    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            a straight line         | 10 20 30 40                                        | 10
            too short               | 10 20 30                                           | 0
            steady                  | 50 50 50 50 50 50 50 50                            | 0
            one step                | 10 10 10 10 10 90 90 90                            | 0
            a step in a slow rise   | 10 11 90 91                                        | 2
            levels off              | 0 80 120 140                                       | 0
            has stopped             | 10 20 30 40 50 60 70 70                            | 0
            starts late             | 10 10 10 10 10 20 30 40                            | 10
            a file every 4 minutes  | 0 0 0 0 40 40 40 40 80 80 80 80 120 120 120 120    | 10
            the second tooth        | 10 20 30 40 50 60 0 10 20 30 40 50 60 70           | 0
            teeth on a rising floor | 0 30 20 50 40 70 60 90                             | 10
            """)
    void growthPerMinute(String name, String amounts, double expected) {
        DiskTrend trend = new DiskTrend();
        long second = 0;
        for (String amount : amounts.split(" ", -1)) {
            second += 60;
            trend.add(second, Long.parseLong(amount));
        }
        assertEquals(expected, trend.use().perSecond() * 60, 0.01);
    }

    @Test
    void aRepeatedMeasurementIsNoPause() {
        DiskTrend trend = new DiskTrend();
        for (int minute = 0; minute < 100; minute++) {
            long measuredAt = minute / 2 * 120L;
            trend.add(measuredAt, measuredAt);
        }
        assertEquals(new Use(5_880, 1, 31 * 120), trend.use());
    }

    @Test
    void startsAgainIfTheClockIsSetBack() {
        DiskTrend trend = new DiskTrend();
        for (long second : new long[] {600, 660, 720, 780, 60}) {
            trend.add(second, second);
        }
        assertEquals(new Use(60, 0, 0), trend.use());
    }

    @Test
    void aForecastReachesTenTimesAsFarAsTheGrowth() {
        Use use = new Use(5_000, 1, 180);
        assertEquals(Duration.ofMinutes(30), use.timeUntil(6_800));
        assertNull(use.timeUntil(6_801));
        assertNull(new Use(240, 1, 240).timeUntil(1_800), "a download");
        assertNull(use.withoutGrowth().timeUntil(0));
    }

    @Test
    void aCycleOfTwoHoursGrowsOnlyInItsFirstRound() {
        DiskTrend trend = new DiskTrend();
        for (int minute = 0; minute < 24 * 60; minute++) {
            trend.add(60L * minute, 6_000 + 20 * (minute % 120));
            assertEquals(minute >= 3 && minute < 120, trend.use().perSecond() > 0, "minute " + minute);
        }
    }
}
