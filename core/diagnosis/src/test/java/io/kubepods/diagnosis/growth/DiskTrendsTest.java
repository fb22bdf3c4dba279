package io.kubepods.diagnosis.growth;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.kubepods.measure.storage.Use;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DiskTrendsTest {
    private static final long MEBI = 1 << 20;
    private final DiskTrends trends = new DiskTrends();

    private Use add(long second, long mebibytes) {
        Use use = trends.add("volume", Instant.ofEpochSecond(second), mebibytes * MEBI, DiskTrends.FEW_BYTES);
        trends.endReading();
        return use;
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
        a straight line         | 10 20 30 40                                        | 10
        too short               | 10 20 30                                           | 0
        steady                  | 50 50 50 50 50 50 50 50                            | 0
        one step                | 10 10 10 10 10 90 90 90                            | 0
        a step in a slow rise   | 10 11 90 91                                        | 0
        levels off              | 1 80 120 140                                       | 0
        has stopped             | 10 20 30 40 50 60 70 70                            | 0
        starts late             | 10 10 10 10 10 20 30 40                            | 10
        a file every 3 minutes  | 1 1 1 31 31 31 61 61 61 91 91 91 121 121 121 151   | 10
        the second tooth        | 10 20 30 40 50 60 1 10 20 30 40 50 60 70           | 0
        teeth on a rising floor | 1 30 20 50 40 70 60 90                             | 10
        """)
    void growthPerMinute(String name, String amounts, double expected) {
        Use last = Use.NONE;
        long second = 0;
        for (String amount : amounts.split(" ", -1)) {
            second += 60;
            last = add(second, Long.parseLong(amount));
        }
        assertEquals(expected, last.perSecond() * 60 / MEBI, expected / 4);
    }

    @Test
    void aRepeatedMeasurementIsNoPause() {
        Use last = Use.NONE;
        for (int minute = 0; minute < 100; minute++) {
            last = add(minute / 2 * 120L, 1 + minute / 2 * 120L);
        }
        assertEquals(1, last.perSecond() / MEBI, 0.05);
    }

    @Test
    void startsAgainIfTheClockIsSetBack() {
        for (long second : new long[] {600, 660, 720, 780}) {
            add(second, second);
        }
        assertEquals(new Use(60 * MEBI, 0, 0), add(60, 60));
    }

    @Test
    void aCycleOfTwoHoursGrowsOnlyInItsFirstRound() {
        for (int minute = 0; minute < 24 * 60; minute++) {
            Use use = add(60L * minute, 600 + 20 * (minute % 120));
            assertEquals(minute >= 3 && minute < 120, use.perSecond() > 0, "minute " + minute);
        }
    }
}
