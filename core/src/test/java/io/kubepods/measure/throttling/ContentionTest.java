package io.kubepods.measure.throttling;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.kubepods.linux.cgroup.Value;
import java.util.Arrays;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ContentionTest {
    /** Each interval has ten seconds, with the seconds of full pressure, throttling and usage. */
    @ParameterizedTest
    @CsvSource({
        "one thread with a quota,                    8.21 8.17 1.79,      0.004",
        "one thread with neighbours,                 7.85 0 2.15,         0.785",
        "one thread with both,                       8 5 2,               0.3",
        "four CPUs with a quota,                     7.5 30 10,           0",
        "four CPUs with both,                        7.5 10 10,           0.5",
        "four CPUs that are often idle,              2 8 2,               NaN",
        "the same and an interval without throttling, 2 8 2;3 0 1,        0.3",
        "throttled time that the kernel adds late,   9.9 8.9 0.1;9.9 10.9 0.1, 0",
        "nothing to run,                             0 0 0,               NaN",
        "a counter that falls,                       -1 0 1,              NaN",
        "only the last minute,                       9 0 1;0 0 1;0 0 1;0 0 1;0 0 1;0 0 1;0 0 1, 0",
    })
    void separatesNeighboursFromThrottling(String name, String intervals, double expected) {
        Contention contention = new Contention();
        long[] micros = {5_000_000, 5_000_000, 5_000_000};
        long now = 0;
        contention.add(now, micros[0], micros[1], micros[2]);
        for (String interval : intervals.split(";", -1)) {
            String[] seconds = interval.split(" ", -1);
            Arrays.setAll(micros, i -> micros[i] + Math.round(1e6 * Double.parseDouble(seconds[i])));
            now += 10_000_000_000L;
            contention.add(now, micros[0], micros[1], micros[2]);
        }
        assertEquals(expected, contention.ratio(), 1e-4, name);
    }

    @Test
    void isUnknownWithoutPressure() {
        Contention contention = new Contention();
        contention.add(0, Value.ABSENT, 0, 0);
        contention.add(10_000_000_000L, Value.ABSENT, 0, 100);
        assertEquals(Double.NaN, contention.ratio());
    }
}
