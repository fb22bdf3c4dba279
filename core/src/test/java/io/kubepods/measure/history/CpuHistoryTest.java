package io.kubepods.measure.history;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kubepods.Seed;
import io.kubepods.linux.cgroup.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class CpuHistoryTest {
    private static final float SLACK = 1e-6f;

    private final CpuHistory history = new CpuHistory();

    /** Adds the counters at a second: used microseconds, periods and throttled periods. */
    private void tick(long second, long usage, long periods, long throttled) {
        history.tick(TimeUnit.SECONDS.toNanos(second), usage, periods, throttled, Value.ABSENT, Value.ABSENT, 0);
    }

    /** The value of this many spans ago. */
    private static float ago(float[] spans, int spansAgo) {
        return spans[spans.length - spansAgo];
    }

    @Test
    void tellsWhatEachTenSecondsWereLike() {
        List<Double> coresBefore = new ArrayList<>();
        for (long second = 100; second <= 130; second++) {
            long busy = Math.max(0, second - 110); // idle, then half a core with four of five periods throttled
            tick(second, busy * 500_000, busy * 10, busy * 8);
            if (second % 10 == 0) {
                coresBefore.add(history.coresNow());
            }
        }

        assertEquals(List.of(Double.NaN, 0.0, 0.5, 0.5), coresBefore);
        assertTrue(Float.isNaN(ago(history.throttled(), 3)), "no period ran");
        assertEquals(0.8f, ago(history.throttled(), 2), SLACK);
        assertTrue(Float.isNaN(ago(history.throttled(), 4)), "before it began");
        assertEquals(CpuHistory.SPANS - 1, history.throttled().length);
    }

    /** The container's own quota throttles it in a tenth of the periods, and its pod's quota in half of them. */
    @ParameterizedTest
    @CsvSource({"1000000, 0.5", "200000, 0.5", "10000, 0.1"})
    void includesPeriodsInWhichThePodsLimitHeldItBack(long waitMicros, float share) {
        history.tick(0, 0, 0, 0, 0, 0, 0);
        history.tick(TimeUnit.SECONDS.toNanos(10), 1_000_000, 100, 10, 100, 50, waitMicros);
        assertEquals(share, ago(history.throttled(), 1), SLACK);
    }

    @Test
    void onlyThePodHasALimit() {
        history.tick(0, 0, Value.ABSENT, Value.ABSENT, 0, 0, 0);
        history.tick(TimeUnit.SECONDS.toNanos(10), 1_000_000, Value.ABSENT, Value.ABSENT, 100, 98, 5_000_000);
        assertEquals(0.98f, ago(history.throttled(), 1), SLACK);
    }

    @Test
    void tellsWhatIsNow() {
        assertTrue(Double.isNaN(history.coresNow()));
        tick(100, 0, 0, 0);
        assertTrue(Double.isNaN(history.coresNow()));
        tick(102, 3_000_000, 0, 0);
        assertEquals(1.5, history.coresNow(), SLACK);
        tick(110, 11_000_000, 0, 0);
        assertEquals(1.1, history.coresNow(), SLACK, "of the span before, for this one has just begun");
    }

    /** A container starts at second 100, and the kernel kills one of its processes at second 103. */
    @ParameterizedTest
    @ValueSource(ints = {103, 104, 105, 109, 110, 125})
    void theSpanOfAKillStaysWhenItIsRecordedLate(int recordedAt) {
        for (long second = 100; second <= recordedAt; second++) {
            tick(second, second * 500_000, second * 10, second * 8);
        }
        long kill = TimeUnit.SECONDS.toNanos(103);

        assertEquals(new Series(new int[] {0}, new long[] {500}), history.millicoresBefore(kill));
        assertEquals(new Series(new int[] {0}, new long[] {80}), history.throttledPercentBefore(kill));
    }

    @Test
    void earlierSpansKeepTheirTimesAndLaterOnesAreLeftOut() {
        tick(100, 0, 0, 0);
        tick(110, 1_000_000, 0, 0);
        tick(120, 3_000_000, 0, 0);
        tick(130, 6_000_000, 0, 0);
        tick(135, 8_000_000, 0, 0);

        assertEquals(
                new Series(new int[] {4, 0}, new long[] {100, 200}),
                history.millicoresBefore(TimeUnit.SECONDS.toNanos(114)));
    }

    @Test
    void forgetsAfterTenMinutes() {
        for (long second = 0; second <= 2_000; second++) {
            tick(second, second * 1_000, second, 0);
        }
        assertEquals(0.001, history.coresNow(), SLACK);
        for (float each : history.throttled()) {
            assertEquals(0, each);
        }
        tick(5_000, 9_000_000, 5_000, 0);
        assertEquals(Double.NaN, history.coresNow());
        for (float each : history.throttled()) {
            assertTrue(Float.isNaN(each), "nobody looked for so long");
        }
    }

    @Test
    void aGapIsNotSpread() {
        tick(100, 0, 0, 0);
        tick(109, 900_000, 90, 9);
        tick(145, 4_500_000, 450, 45);
        assertEquals(Double.NaN, history.coresNow());
        assertTrue(Float.isNaN(ago(history.throttled(), 1)));
        assertTrue(Float.isNaN(ago(history.throttled(), 4)));
    }

    @Test
    void aCounterThatFallsIsANewBeginning() {
        tick(100, 5_000_000, 50, 5);
        tick(105, 1_000, 1, 0);
        tick(110, 501_000, 51, 25);
        assertEquals(0.1, history.coresNow(), SLACK);
        assertEquals(0.5f, ago(history.throttled(), 1), SLACK);
    }

    @Test
    void whatCouldNotBeReadIsNotKnown() {
        for (long second = 0; second <= 600; second++) {
            tick(second, second * 500_000, second * 10, 0);
        }
        for (long second = 601; second < 1_175; second++) {
            tick(second, Value.ABSENT, Value.ABSENT, Value.ABSENT);
        }
        tick(1_175, 600_000_000, 11_750, 0);
        assertTrue(Double.isNaN(history.coresNow()));
        for (int spansAgo = 1; spansAgo < 50; spansAgo++) {
            assertTrue(Float.isNaN(ago(history.throttled(), spansAgo)));
        }
        tick(1_177, 601_000_000, 11_770, 0);
        assertEquals(0.5, history.coresNow(), SLACK);
    }

    @Test
    void withoutAQuotaThereIsNoShare() {
        tick(100, 0, Value.ABSENT, Value.ABSENT);
        tick(110, 1_000_000, Value.ABSENT, Value.ABSENT);
        assertEquals(0.1, history.coresNow(), SLACK);
        assertTrue(Float.isNaN(ago(history.throttled(), 1)));
    }

    @Test
    void neverTellsMoreThanThereIs() {
        Random random = Seed.random(getClass());
        long second = random.nextInt();
        long usage = 0;
        long periods = 0;
        long throttled = 0;
        for (int i = 0; i < 5_000; i++) {
            long passed = random.nextInt(20) == 0 ? random.nextInt(900) : 1;
            second += passed;
            usage = random.nextInt(50) == 0 ? 0 : usage + random.nextInt(1_000_000) * passed;
            long more = random.nextInt(11) * passed;
            periods = random.nextInt(50) == 0 ? 0 : periods + more;
            throttled = random.nextInt(50) == 0 ? 0 : throttled + (more == 0 ? 0 : random.nextLong(more));
            tick(second, usage, periods, throttled);
            for (float share : history.throttled()) {
                assertTrue(Float.isNaN(share) || (share >= 0 && share <= 1), () -> "" + share);
            }
            double cores = history.coresNow();
            assertTrue(Double.isNaN(cores) || (cores >= 0 && cores <= 1), () -> "" + cores);
        }
    }
}
