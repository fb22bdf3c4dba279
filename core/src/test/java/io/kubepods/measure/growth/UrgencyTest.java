package io.kubepods.measure.growth;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class UrgencyTest {
    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
        a start                       | 2    | 9   | 0.3  |
        a fast start                  | 2    | 5   | 0.85 | UNCLEAR
        a cache that fills            | 29   | 3   | 0.89 | UNCLEAR
        longer than a warm-up         | 30   | 30  | 0.5  | WARNING
        a morning's traffic           | 240  | 90  | 0.8  | DISTANT
        a leak of a day               | 1080 | 360 | 0.8  | WARNING
        much room for a short history | 10   | 201 | 0.1  |
        """)
    void inMinutes(String name, int grown, int left, double used, @Nullable Urgency expected) {
        assertEquals(expected, Urgency.of(60L * grown, 60.0 * left, used));
    }
}
