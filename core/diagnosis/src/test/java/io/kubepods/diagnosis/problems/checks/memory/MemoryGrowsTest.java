package io.kubepods.diagnosis.problems.checks.memory;

import static io.kubepods.diagnosis.problems.FactsText.assertVerdict;
import static io.kubepods.diagnosis.problems.FactsText.verdict;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MemoryGrowsTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            192000 | 540    | urgency=WARNING                      | 65 its memory grows by 11Mi a minute, and at this rate reaches its limit of 256Mi in about 9 min. Its memory grew steadily from 86Mi to 157Mi in 110 min…delays the kill: by about 23 min if you double it. To gain time, raise its limits.memory.
            192000 | 20     | urgency=WARNING, isAgain=true        | 65 its memory is growing again, by 11Mi a minute…in less than a minute…
            1600   | 64800  | urgency=WARNING, room.limit=POD      | 40 …by 5.5Mi an hour, and at this rate reaches the pod's limit of 256Mi in about 18 h…The pod has 99Mi left.…
            1600   | 6000   | urgency=WARNING, room.limit=NODE, room.othersBytesPerSecond=192000 | 40 …uses up the node's memory in about 100 min…other containers grow by 11Mi a minute…protects the other pods.
            100    | 900000 | urgency=DISTANT                     | 0 its memory grows by 8.2Mi a day, and at this rate reaches its limit of 256Mi in about 10 days…may be a warm-up…
            192000 | 540    | urgency=UNCLEAR                      | 0 …reaches its limit of 256Mi in about 9 min…too early to tell, so nobody is alerted…
            192000 | 540    | urgency=DISTANT, bound=GOMEMLIMIT    | 0 its memory grows by 11Mi a minute, and should stop near its GOMEMLIMIT of 256Mi…
            """)
    void verdicts(int rate, int secondsLeft, String more, String expected) {
        String forecast = ", trend.fromBytes=86Mi, trend.toBytes=157Mi, trend.seconds=6600, trend.bytesPerSecond="
                + rate + ", room.limitBytes=256Mi, room.freeBytes=99Mi, secondsLeft=" + secondsLeft + ", " + more;
        assertVerdict(expected, verdict(new MemoryGrows(), forecast.replace(", ", ", memory.forecast.")));
    }

    @Test
    void fineWithoutAForecast() {
        assertVerdict("fine", verdict(new MemoryGrows(), "memory.historySeconds=300"));
        assertVerdict("not checked: growth…", verdict(new MemoryGrows(), "memory.historySeconds=299"));
    }
}
