package io.kubepods.diagnosis.needs;

import static java.util.concurrent.TimeUnit.MINUTES;
import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HighestOfHourTest {
    @ParameterizedTest
    @CsvSource({"0, 71", "11, 71", "12, 83"})
    void aPeakStaysFor60To72Minutes(int peakMinute, int lastMinute) {
        HighestOfHour highest = new HighestOfHour(MINUTES.toNanos(60));
        for (int minute = 0; minute <= lastMinute; minute++) {
            highest.add(MINUTES.toNanos(minute), minute == peakMinute ? 8_192 : 1_024);
        }
        assertEquals(8_192, highest.get());
        highest.add(MINUTES.toNanos(lastMinute + 1), 1_024);
        assertEquals(1_024, highest.get());
    }
}
