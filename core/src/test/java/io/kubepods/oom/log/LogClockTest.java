package io.kubepods.oom.log;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LogClockTest {
    private static final long SECOND = 1_000_000_000L;

    private long now;
    private final LogClock clock = new LogClock(() -> now * SECOND);

    private static long align(LogClock clock, long seconds) {
        return clock.align(seconds * 1_000_000) / SECOND;
    }

    @ParameterizedTest
    @CsvSource({"9020, 9020", "7000, 9000", "9900, 9060"})
    void aRecordIsFromBetweenTwoReads(long timestamp, long expected) {
        clock.readUntil(9_000 * SECOND);
        now = 9_060;
        assertEquals(expected, align(clock, timestamp));
    }

    @Test
    void theNextAgentKnowsThatTheLogIsBehind() {
        clock.readUntil(5_000 * SECOND);
        now = 5_001;
        align(clock, 5_000 - 1_200);
        clock.readUntil(9_000 * SECOND);

        LogClock next = new LogClock(() -> 9_060 * SECOND);
        next.restore(clock.save());

        assertEquals(9_020, align(next, 9_020 - 1_200));
    }
}
