package io.kubepods.diagnosis.needs;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.kubepods.diagnosis.needs.Basis.Kind;
import io.kubepods.diagnosis.needs.Needs.Need;
import io.kubepods.diagnosis.sizing.CpuSteps;
import io.kubepods.linux.cgroup.Value;
import io.kubepods.model.kubelet.Resource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CpuObserverTest {
    private static final long SECOND = 1_000_000_000L;

    private final CpuObserver observer = new CpuObserver();
    private long now;
    private long used;
    private long missed;

    private void run(int seconds, double cores, double missedCores, double contention) {
        for (int i = 0; i < seconds; i++) {
            now += SECOND;
            used += Math.round(cores * 1e6);
            missed += Math.round(missedCores * 1e6);
            observer.poll(now, used, missed);
            observer.contention(contention);
            observer.sampled(new double[] {cores, cores, 0}, 3);
        }
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "waiting threads are no demand, 1, 15, 0, 100, 1000, USUAL_CPU",
        "a full node, 0.1, 0, 0.84, 100, 200, CPU_CONTENTION",
        "a full node that gives less than the request, 0.02, 0, 0.84, 100, 120, CPU_CONTENTION",
        "waiting lowers nothing, 0.1, 0, 0.4, 2000, 2000, CPU_CONTENTION",
        "short waits are normal, 0.1, 0, 0.1, 100, 100, USUAL_CPU",
        "the floor, 0.001, 0, 0, 100, 10, FLOOR",
        "the floor raises nothing, 0.001, 0, 0, 5, 5, FLOOR"
    })
    void request(
            String name, double cores, double missedCores, double contention, long spec, double expected, Kind kind) {
        run(600, cores, missedCores, contention);
        double waiting = observer.waitingShare(60);
        Need need = waiting > 0
                ? CpuSteps.request(observer.use(), spec, waiting, false)
                : observer.request(spec, Need.UNKNOWN, AdviceSettings.DEFAULT);
        assertEquals(expected, (double) need.amount(), 0.056 * expected);
        assertEquals(kind, need.basis().kind());
    }

    @ParameterizedTest
    @CsvSource({"0.005, -1, 100", "0.05, -1, 500", "0.3, -1, 1000", "4, -1, 3000", "0.3, 500, 500"})
    void theLimitCoversTheStartHoursLater(double startCores, long spec, long expected) {
        observer.started(0);
        run(3, startCores, 0, 0);
        run(20_000, 0.01, 0, 0);
        Need need = observer.limit(spec, null, AdviceSettings.DEFAULT);
        assertEquals(expected, need.amount());
        assertNull(need.doubt());
    }

    private Need throttledAt(double limit) {
        return CpuSteps.limit(observer.use(), limit, 0, false, AdviceSettings.DEFAULT);
    }

    /** Waiting threads do not show the need, except that one thread cannot use more than a core. */
    @ParameterizedTest
    @CsvSource({
        "0.05, 1, 1000, false",
        "0.9, 1, 1000, false",
        "0.1, 16, 1000, true",
        "0.5, 4, 1000, true",
        "1, 32, 2000, true"
    })
    void threadsThatNeverRest(double limit, int threads, long expected, boolean isStep) {
        run(5, limit, threads - limit, 0);
        Need need = observer.limit(Math.round(limit * 1e3), throttledAt(limit), AdviceSettings.DEFAULT);
        assertEquals(expected, need.amount());
        assertEquals(new Basis(Kind.THROTTLED, isStep ? Math.round(limit * 1e3) : Value.ABSENT, isStep), need.basis());
    }

    /** The last two are held below the whole cores to which a limit is rounded. */
    @ParameterizedTest
    @CsvSource({
        "1, 2.5, 2500, false",
        "1, 1.05, 1200, false",
        "1, 15, 4000, true",
        "2.5, 15, 7000, true",
        "0.2, 2.1, 800, true",
        "0.3, 1.1, 1000, false",
        "0.35, 29, 1000, true"
    })
    void delayedBurstsRaiseALimitByAtMostFourTimes(double limit, double burstCores, long expected, boolean isStep) {
        run(60, limit / 4, 0.5, 0);
        Need need = CpuSteps.limit(observer.use(), limit, burstCores, false, AdviceSettings.DEFAULT);
        assertEquals(expected, need.amount());
        assertEquals(new Basis(Kind.THROTTLED, Value.ABSENT, isStep), need.basis());
    }

    @ParameterizedTest
    @CsvSource({"-1, 1, 1200", "500, 1, 1200", "100, 0.05, 100", "4000, 1, 4000"})
    void aDelayByOthersRaisesTheRequestOnlyAsFarAsThatCanHelp(long spec, double cores, double expected) {
        run(600, cores, 0, 0);
        Need need = CpuSteps.request(observer.use(), Math.max(0, spec), 0, true);
        assertEquals(expected, (double) need.amount(), 0.06 * expected);
    }

    @ParameterizedTest
    @CsvSource({"240, 2000", "510, 100"})
    void theStartCountsOnlyForTheRequestOfAShortRun(int calmSeconds, double expected) {
        observer.started(0);
        run(90, 2, 0, 0);
        run(calmSeconds, 0.1, 0, 0);
        Need need = observer.request(100, Need.UNKNOWN, AdviceSettings.DEFAULT);
        assertEquals(expected, (double) need.amount(), 0.056 * expected);
    }

    @Test
    void aBurstInTheLastPollIsNoWorkWithoutRest() {
        run(60, 0.001, 0, 0);
        run(2, 0.2, 7.8, 0);
        long inBurst =
                observer.limit(200, throttledAt(0.2), AdviceSettings.DEFAULT).amount();
        run(10, 0.001, 0, 0);
        assertEquals(
                inBurst,
                observer.limit(200, throttledAt(0.2), AdviceSettings.DEFAULT).amount());
    }

    @ParameterizedTest
    @CsvSource({"0.25, 1000", "0.01, 480"})
    void onlyABusyThreadThatThePodsLimitStopsGetsACore(double cores, long expected) {
        run(60, cores, 1 - cores, 0);
        assertEquals(
                expected,
                observer.limit(400, throttledAt(0.4), AdviceSettings.DEFAULT).amount());
    }

    /** A throttled thread gets one core too. The periods of one thread show a little more or less than a core. */
    @ParameterizedTest
    @CsvSource({"1.08, 0.92, 1000", "1, 1, 1000", "1.1, 1.1, 2000", "1.6, 0.2, 2000"})
    void oneBusyThreadNeedsOneCore(double inOnePeriod, double inTheNext, long expected) {
        for (int second = 1; second <= 600; second++) {
            used += Math.round((inOnePeriod + inTheNext) / 2 * 1e6);
            observer.poll(second * SECOND, used, 0);
            observer.sampled(new double[] {inOnePeriod, inTheNext}, 2);
        }

        Need need = observer.limit(4_000, null, AdviceSettings.DEFAULT);

        assertEquals(expected, Resource.CPU.roundLimit(need.amount()));
    }

    @ParameterizedTest
    @CsvSource({"100, 1800", "500, 2000", "2000, 6000"})
    void catchingUpAfterADelayIsNoDemand(long spec, double expected) {
        run(600, 0.9, 0, 0);
        observer.sampled(new double[] {11}, 1);
        Need need = CpuSteps.request(observer.use(), spec, 0, true);
        assertEquals(expected, (double) need.amount(), 100);
    }

    @Test
    void anUnseenStartMayHaveNeededMore() {
        run(600, 0.1, 0, 0);
        assertEquals(
                Kind.START_NOT_SEEN,
                observer.limit(2_000, null, AdviceSettings.DEFAULT).doubt());
    }
}
