package io.kubepods.diagnosis.growth;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kubepods.measure.growth.Forecast;
import io.kubepods.measure.growth.Trend;
import io.kubepods.measure.growth.Urgency;
import java.util.Random;
import java.util.function.DoubleUnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Courses of memory as formulas: seconds in, MiB out. The limit is 1000Mi. */
@Tag("stress")
class ShapesTest {
    private static final int DAY = 86_400;
    private static final long MEBI = 1 << 20;

    /** @param seconds until the kill, or until the end of a healthy history */
    record Shape(String name, int seconds, DoubleUnaryOperator mebibytes) {
        Shape stretched(int factor) {
            return new Shape(name + " x" + factor, seconds * factor, t -> mebibytes.applyAsDouble(t / factor));
        }

        /** Returns the last warning from this time on, or only the one at the end. */
        @Nullable
        Forecast warning(int from, int until) {
            return forecast(Urgency.WARNING, from, until);
        }

        @Nullable
        Forecast forecast(Urgency least, int from, int until) {
            FloorHistory history = new FloorHistory(new TrendFinder(), 0);
            Forecast last = null;
            for (int second = 0; second <= until; second += 10) {
                history.add(second * 1_000_000_000L, (long) (MEBI * mebibytes.applyAsDouble(second)));
                Trend trend = second < from ? null : history.trend();
                Forecast current =
                        trend == null ? null : Forecast.of(trend, Forecast.Room.ofContainer(trend, 1_000 * MEBI), null);
                last = current != null && current.urgency().compareTo(least) >= 0 ? current : last;
            }
            return last;
        }

        @Override
        public String toString() {
            return name;
        }
    }

    private static Stream<Shape> alsoForADay(Shape... shapes) {
        return Stream.of(shapes).flatMap(shape -> Stream.of(shape, shape.stretched(48)));
    }

    private static double wave(double seconds) {
        return Math.sin(2 * Math.PI * seconds / DAY);
    }

    static Stream<Shape> leaks() {
        Random noise = new Random(1);
        return Stream.concat(
                alsoForADay(
                        new Shape("a straight line", 1_500, t -> 100 + 0.6 * t),
                        new Shape("close to the limit", 1_500, t -> 850 + 0.1 * t),
                        new Shape("below a sawtooth", 1_500, t -> 100 + 0.5 * t + 2.5 * (t % 60)),
                        new Shape("in steps", 1_440, t -> 100 + 75 * Math.floor(t / 120)),
                        new Shape("after a high start", 1_500, t -> t < 30 ? 900 : 100 + 0.6 * t)),
                Stream.of(
                        new Shape("for a week", 7 * DAY, t -> 200 + 800 * t / (7 * DAY) + 5 * noise.nextGaussian()),
                        new Shape("below a daily cycle", 10 * DAY, t -> 200 + 70 * t / DAY + 100 * wave(t))));
    }

    @ParameterizedTest
    @MethodSource
    void leaks(Shape leak) {
        boolean isShort = leak.seconds < DAY / 24;
        int left = isShort ? leak.seconds * 2 / 5 : Math.min(leak.seconds / 5, DAY / 2);
        int now = (leak.seconds - left) / 10 * 10;
        Forecast warning = leak.forecast(isShort ? Urgency.UNCLEAR : Urgency.WARNING, now, now);
        assertNotNull(warning);
        assertTrue(warning.secondsLeft() > left / 2 && warning.secondsLeft() < 2L * left, warning::toString);
    }

    static Stream<Shape> healthy() {
        Random noise = new Random(1);
        return alsoForADay(
                new Shape("noise near the limit", 1_800, _ -> 900 + 15 * noise.nextGaussian()),
                new Shape("a warm-up", 1_800, t -> 850 - 750 * Math.exp(-t / 300)),
                new Shape("a cache that fills a third", 1_800, t -> 50 + Math.min(300, t / 2)),
                new Shape("a sawtooth", 1_800, t -> 200 + 2.5 * (t % 180)),
                new Shape("one step", 1_800, t -> t < 900 ? 200 : 900));
    }

    @ParameterizedTest
    @MethodSource
    void healthy(Shape shape) {
        assertNull(shape.warning(0, shape.seconds));
    }

    @Test
    void aCycleIsKnownAfterItsFirstRound() {
        assertNull(new Shape("daily", 0, t -> 550 + 300 * wave(t)).warning(DAY / 2, 7 * DAY));
        assertNull(new Shape("slow sawtooth", 0, t -> 200 + t % 600).warning(610, 7_200));
    }

    @Test
    void aWarningEndsSoonAfterTheGrowth() {
        Shape cache = new Shape("cache", 0, t -> 50 + Math.min(750, t / 3));
        assertNotNull(cache.warning(2_250, 2_250));
        assertNull(cache.warning(2_700, 7_200));
    }

    @Test
    void aFastLeakOnTopOfASlowOneDecides() {
        Shape both = new Shape("both", 0, t -> 200 + 100 * t / DAY + Math.max(0, t - DAY) / 2);
        Forecast warning = both.forecast(Urgency.UNCLEAR, DAY + 800, DAY + 800);
        assertNotNull(warning);
        assertEquals(600, (double) warning.secondsLeft(), 100);
    }
}
