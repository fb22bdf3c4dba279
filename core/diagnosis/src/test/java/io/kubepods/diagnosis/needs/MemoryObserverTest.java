package io.kubepods.diagnosis.needs;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kubepods.diagnosis.needs.Basis.Kind;
import io.kubepods.linux.cgroup.Value;
import io.kubepods.model.kubelet.Quantities;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MemoryObserverTest {
    private static final long MIB = 1 << 20;
    private static final long SECOND = TimeUnit.SECONDS.toNanos(1);
    private static final AdviceSettings NO_FLOOR = new AdviceSettings(0.2, 0.15, 0, 0);

    private final MemoryObserver observer = new MemoryObserver();
    private final MemoryUse use = new MemoryUse();
    private boolean isSeenFromBirth = true;
    private long hotMib;
    private long limitNow = Quantities.ABSENT;

    private void sample(long second, long anonMib, long coldMib) {
        use.coldCache = coldMib * MIB;
        use.cache = use.coldCache + hotMib * MIB;
        use.usage = anonMib * MIB + use.cache;
        use.peak = use.peak == Value.ABSENT ? Value.ABSENT : Math.max(use.peak, use.usage);
        observer.sample(second * SECOND, use, isSeenFromBirth);
    }

    private Needs.Need limit() {
        return observer.limit(limitNow, NO_FLOOR, true);
    }

    private void assertNeeds(long requestMib, long peakMib) {
        assertEquals(
                requestMib * MIB,
                observer.request(Quantities.ABSENT, limit(), NO_FLOOR).amount());
        assertEquals(1.15 * peakMib * MIB, (double) limit().amount(), 1);
        assertNull(limit().doubt());
    }

    /** Reads files at a limit of 100 MiB, and waits for reclaim. */
    private void readAtLimit(int minutes, long anonMib, long refaultedMib) {
        limitNow = 100 * MIB;
        for (int second = 0; second <= 60 * minutes; second += 15) {
            use.limitHits++;
            use.reclaimed += 500 * MIB;
            use.refaulted += refaultedMib * MIB;
            use.stalledMicros += 900_000;
            sample(second, anonMib, 100 - anonMib - hotMib);
        }
    }

    @Test
    void isUnknownWithoutASample() {
        assertEquals(Needs.Need.UNKNOWN, limit());
    }

    @Test
    void hotFilesAreNeededAndColdOnesAreNot() {
        sample(0, 4, 0);
        hotMib = 120;
        sample(15, 4, 4_000);
        assertNeeds(124, 124);
        assertEquals(
                Kind.CACHE_USE_UNKNOWN,
                observer.limit(limitNow, NO_FLOOR, false).doubt());
    }

    @Test
    void aSpikeRaisesNoRequestEvenIfReadingsFallIntoIt() {
        sample(0, 60, 0);
        sample(10, 228, 0);
        observer.between(12 * SECOND, 228 * MIB, 228 * MIB);
        assertEquals(128 * MIB, observer.request(128 * MIB, limit(), NO_FLOOR).amount());

        sample(22, 60, 0);
        sample(32, 228, 0);
        assertEquals(128 * MIB, observer.request(128 * MIB, limit(), NO_FLOOR).amount());
    }

    @Test
    void aRequestThatRisesForLastingUseAlsoCoversASpike() {
        sample(0, 160, 0);
        sample(10, 228, 0);
        sample(20, 160, 0);
        assertEquals(228 * MIB, observer.request(128 * MIB, limit(), NO_FLOOR).amount());
    }

    @Test
    void theLimitKeepsTheStartForever() {
        sample(0, 50, 0);
        sample(10, 900, 0);
        for (int hour = 1; hour < 100; hour++) {
            sample(3_600L * hour, 60, 0);
        }
        assertNeeds(60, 900);
    }

    @Test
    void aPeakBetweenTwoSamplesCountsAlsoIfCacheFollowsIt() {
        sample(0, 100, 50);
        use.peak = 350 * MIB;
        sample(415, 100, 150);
        assertNeeds(100, 300);
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "a new snapshot replaces the old one,       115, 2,   165",
        "the child process has copied pages,        115, 40,  203",
        "memory was allocated while it wrote a log, 115, 115, 278",
        "a file in tmpfs is neither written nor faulted, 0, 0, 278"
    })
    void aReplacedFileIsNoPeak(String name, long written, long faulted, long expected) {
        sample(0, 163, 0);
        use.written = 115 * MIB;
        sample(400, 163, 115);
        use.peak = 393 * MIB;
        use.written += written * MIB;
        use.faulted += faulted * MIB;
        sample(415, 163, 115);
        sample(430, 163, 115);
        assertNeeds(163, expected);
    }

    @Test
    void aSampleMaySeeBothSnapshotsAndALaterPeakMayHideBelowThem() {
        sample(0, 163, 0);
        use.written = 230 * MIB;
        sample(400, 163, 230);
        sample(415, 163, 115);
        assertNeeds(163, 163);
        use.faulted += 100 * MIB;
        sample(430, 163, 115);
        assertNeeds(163, 263);
    }

    @Test
    void aSampleMayComeWhileTheOldSnapshotIsDeleted() {
        sample(0, 163, 0);
        use.written = 230 * MIB;
        sample(400, 163, 230);
        sample(415, 163, 170);
        sample(430, 163, 115);
        assertNeeds(163, 163);
    }

    @Test
    void aPeakThatPushesCacheOutCounts() {
        sample(0, 100, 900);
        use.limitHits++;
        use.reclaimed = 500 * MIB;
        sample(400, 100, 400);
        assertNeeds(100, 600);
    }

    @Test
    void newCacheDoesNotHideThatPeak() {
        sample(0, 0, 400);
        use.limitHits++;
        use.reclaimed = 250 * MIB;
        sample(400, 0, 250);
        assertEquals(1.15 * 250 * MIB, (double) limit().amount(), 1);
    }

    @ParameterizedTest
    @CsvSource({"true", "false"})
    void aPeakThatWasPartlyInSwapIsNotUnderestimated(boolean isSeen) {
        isSeenFromBirth = isSeen;
        if (isSeen) {
            sample(0, 1, 0);
        }
        use.peak = 120 * MIB;
        use.reclaimed = use.swapPeak = 121 * MIB;
        sample(400, 110, 0);
        assertTrue(limit().amount() > 241 * MIB || limit().doubt() != null, limit().toString());
    }

    /** The node was short of memory, and the kernel dropped the cache. */
    @Test
    void aPeakOfReclaimedPageCacheIsNoNeedButMayHideOne() {
        sample(0, 100, 50);
        use.peak = 1_100 * MIB;
        use.reclaimed = 950 * MIB;
        sample(400, 100, 50);
        assertEquals(115.0 * MIB, (double) limit().amount(), 1);
        assertEquals(Kind.PEAK_UNKNOWN, limit().doubt());
    }

    @Test
    void anOutputFileMayHideThePeakBeforeIt() {
        sample(0, 150, 0);
        use.peak = 900 * MIB;
        sample(400, 150, 700);
        assertEquals(Kind.PEAK_UNKNOWN, limit().doubt());
    }

    @Test
    void shortPeaksAreUnknownWithoutMemoryPeak() {
        use.peak = Value.ABSENT;
        sample(0, 150, 0);
        assertEquals(Kind.PEAK_UNKNOWN, limit().doubt());
    }

    @ParameterizedTest
    @CsvSource({"150, 256, 256", "400, 256, 400", "150, 8192, 7150", "150, 0, 406"})
    void cacheKeepsARequestButDoesNotRaiseIt(long anon, long request, long expected) {
        hotMib = 7_000;
        sample(0, anon, 0);
        assertEquals(
                expected * MIB,
                observer.request(request * MIB, limit(), NO_FLOOR).amount());
    }

    @Test
    void logsMayHideAnUnseenStart() {
        isSeenFromBirth = false;
        sample(0, 5, 150);
        assertEquals(Kind.START_NOT_SEEN, limit().doubt());
        Needs.Need withFloor = observer.limit(limitNow, AdviceSettings.DEFAULT, true);
        assertEquals(178, withFloor.amount() / MIB);
        assertNull(withFloor.doubt());
    }

    @Test
    void anUnseenStartIsUnknownWithoutMemoryPeak() {
        isSeenFromBirth = false;
        use.peak = Value.ABSENT;
        sample(0, 100, 0);
        assertEquals(Kind.START_NOT_SEEN, limit().doubt());
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "one long pass, 30, 20, 0, 0, 23, MEMORY_NEED",
        "a pass over what an earlier container has read, 2, 20, 0, 500, 100, MEMORY_NEED",
        "hot files that fit, 30, 20, 78, 0, 100, MEMORY_NEED",
        "hot files that do not fit, 10, 20, 0, 500, 161, REFAULTS",
        "no room for cache, 1, 97, 0, 0, 115, MEMORY_PRESSURE"
    })
    void atALimit(String name, int minutes, long anon, long hot, long refaulted, double expected, Kind kind) {
        hotMib = hot;
        readAtLimit(minutes, anon, refaulted);
        assertEquals(expected, (double) limit().amount() / MIB, 0.01);
        assertEquals(kind, limit().basis().kind());
        sample(7_200, anon, 0);
        assertFalse(limit().basis().kind().isLowerBound());
    }

    /** A JVM touches its limit before each collection, and then waits for a moment. */
    @ParameterizedTest
    @CsvSource({"5, 90, false", "2, 90, false", "90, 90, false", "5, 345, true", "90, 345, true"})
    void aShortageDoesNotDependOnTheScrapes(int scrapeSeconds, long stalledMillis, boolean isShort) {
        limitNow = 512 * MIB;
        for (int second = 0; second <= 540; second++) {
            if (second % 15 == 7) {
                use.limitHits++;
                use.stalledMicros += 1_000 * stalledMillis;
            }
            if (second % scrapeSeconds == 0) {
                sample(second, 490, 4);
            }
        }

        assertEquals(isShort, limit().basis().kind() == Kind.MEMORY_PRESSURE);
    }
}
