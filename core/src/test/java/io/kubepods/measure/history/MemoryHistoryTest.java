package io.kubepods.measure.history;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MemoryHistoryTest {
    private static final long SECOND = 1_000_000_000L;
    private final long start = Math.subtractExact(Long.MAX_VALUE, 100 * SECOND); // nanoTime may overflow

    private final MemoryHistory history = new MemoryHistory(start);

    @Test
    void keepsTheLastMinuteAndThePeaksOfTenMinutes() {
        for (int second = 0; second < 2_000; second++) {
            history.add(start + second * SECOND, second == 1_703 ? 9_999 : second);
        }
        Series series = history.before(start + 1_999 * SECOND);
        assertEquals(54 + 60, series.size());
        assertEquals(1_409, series.values()[0]);
        assertEquals(9_999, series.values()[series.indexBefore(290)]);
        assertEquals(1_996, series.values()[series.indexBefore(3)]);
        assertEquals(0, history.before(start + 2_700 * SECOND).size());
    }

    @Test
    void aPauseLeavesNoOldValues() {
        history.add(start, 5);
        history.add(start + 6_001 * SECOND, 7);
        assertArrayEquals(new long[] {7}, history.before(start + 6_001 * SECOND).values());
    }

    @Test
    void aReadAfterTheEndIsNotTheLastUse() {
        history.add(start, 300);
        history.add(start + 10 * SECOND, 4);
        assertEquals(0, history.before(start + 10 * SECOND).indexOfLastPeak());
    }

    /** Each pair is a second and a value, with straight lines between them. */
    @ParameterizedTest
    @CsvSource({
        "0:100 500:600,                  gradual 109 600 491",
        "0:0 3:600 303:900,              gradual 606 900 294",
        "0:0 3:700 300:700 302:1000,     jump 700 1000 2",
        "0:500 300:500 302:900 304:10,   jump 500 900 2",
        "0:0 2:1000,                     jump 0 1000 2",
        "0:0 3:990 300:1000,             steady 990 1000 291",
    })
    void tellsGrowthFromAJump(String corners, String expected) {
        int[] numbers =
                Stream.of(corners.split("[: ]")).mapToInt(Integer::parseInt).toArray();
        history.add(start - (numbers[1] == 0 ? SECOND : 0), numbers[1]);
        for (int i = 2; i < numbers.length; i += 2) {
            for (int second = numbers[i - 2]; second <= numbers[i]; second++) {
                long rise = (long) (numbers[i + 1] - numbers[i - 1])
                        * (second - numbers[i - 2])
                        / (numbers[i] - numbers[i - 2]);
                history.add(start + second * SECOND, numbers[i - 1] + rise);
            }
        }
        Growth growth = Objects.requireNonNull(Growth.of(history.before(start + numbers[numbers.length - 2] * SECOND)));
        assertEquals(
                expected, growth.shape() + " " + growth.fromBytes() + " " + growth.toBytes() + " " + growth.seconds());
    }
}
