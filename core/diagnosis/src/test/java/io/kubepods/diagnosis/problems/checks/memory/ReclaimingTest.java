package io.kubepods.diagnosis.problems.checks.memory;

import static io.kubepods.diagnosis.problems.FactsText.assertVerdict;
import static io.kubepods.diagnosis.problems.FactsText.verdict;
import static io.kubepods.diagnosis.problems.checks.memory.ReclaimText.facts;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Each problem is followed by its healthy twins. */
class ReclaimingTest {
    private static final String FULL = "usage=47Mi cache=46Mi limit=48Mi podLimit=48Mi ";
    private static final String REREADS = FULL + "reclaimed=5000Mi refaulted=3000Mi ";

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            own=9000 reclaimed=5000Mi refaulted=3000Mi waiting=0.16 | 41 rereads its files at its memory limit of 48Mi. In 60 s it read 2.93Gi again…Raise its limits.memory. If it reads more…
            own=9000 reclaimed=5000Mi refaulted=30Mi waiting=0.24   | 0 spends 24 % of the time freeing page cache at its memory limit of 48Mi…
            own=9000 reclaimed=5000Mi refaulted=3000Mi              | 35 rereads its files…
            own=900 reclaimed=200Mi waiting=0.01 ioWait=0.3         | fine
            own=900 reclaimed=40Mi refaulted=30Mi ioWait=0.6        | 35 rereads its files…
            own=900 reclaimed=40Mi refaulted=30Mi ioWait=0.01       | fine
            own=900 reclaimed=10Mi refaulted=900Mi ioWait=0.6       | fine
            own=900 cache=2Mi waiting=0.3                           | 46 waits 30 % of the time for memory at its memory limit of 48Mi. Including 2Mi of page cache, it uses 47Mi…
            own=900 cache=2Mi waiting=0.04                          | fine
            cache=2Mi waiting=0.3                                   | fine
            own=2 usage=9Mi cache=0 waiting=0.3                     | fine
            own=900 cache=2Mi waiting=0.3 memory.limitBytes=96Mi    | fine
            inner=900 cache=2Mi waiting=0.3                         | 46 waits 30 %…
            inner=900 usage=20Mi cache=1Mi waiting=0.3              | fine
            own=900 swappedIn=80Mi waiting=0.3                      | 46 waits 30 %…In 60 s it read 80Mi back from swap…
            own=900 swappedIn=80Mi waiting=0.01                     | fine
            oneShot own=900 cache=2Mi waiting=0.3                   | 46 waits 30 %…
            oneShot own=900 waiting=0.3                             | not checked: rereading of files at a memory limit (not watched long enough)
            oneShot own=900 usage=9Mi waiting=0                     | fine
            """)
    void atItsOwnLimit(String facts, String expected) {
        assertVerdict(expected, verdict(new Reclaiming(), "app mem=/48Mi", facts(FULL + facts)));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            app mem=/48Mi                 | pod=9000            | …at its memory limit of 48Mi…Raise its limits.memory. If it reads more…
            pod mem=/48Mi; app            | pod=9000            | …at the pod's memory limit of 48Mi…Raise the pod's spec.resources.limits.memory. If it reads more…
            pod mem=/48Mi; app            | own=9000            | …at the pod's memory limit of 48Mi…Raise the pod's spec.resources.limits.memory. If it reads more…
            pod mem=/48Mi; app mem=/48Mi  | pod=9000            | …Raise the pod's spec.resources.limits.memory. Also raise the container's limits.memory. If it reads more…
            pod mem=/96Mi; app mem=/48Mi  | own=9000            | …Raise its limits.memory. If it reads more…
            app mem=/48Mi; log mem=/16Mi  | pod=9000 usage=20Mi | …Raise the containers' limits.memory…
            pod mem=/48Mi; app            | pod=9000 refaulted=0 | fine
            """)
    void namesTheLimitToRaise(String spec, String facts, String expected) {
        assertVerdict(expected, verdict(new Reclaiming(), spec, facts(REREADS + facts)));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            false | 45Mi | …it uses 47Mi. GOMEMLIMIT follows the limit, so Go can fill a higher limit too…
            false | 9Mi  | …Raise its limits.memory…
            true  | 45Mi | …Raise its limits.memory…
            """)
    void aLimitThatGoFillsIsNotRaised(boolean isFixed, String anon, String expected) {
        String go = "memory.limitBytes=48Mi memory.anonBytes=%s ~option=GOMEMLIMIT ~bytes=48Mi ~isFixed=%b"
                .formatted(anon, isFixed)
                .replace("~", "running.0.runtime.heap.");
        assertVerdict(expected, verdict(new Reclaiming(), "app mem=/48Mi", facts(REREADS + "own=9000 " + go)));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            cpu.cores=0.1 cpu.own.share=0.9 | 66 …adds to the throttling…
            cpu.cores=2 cpu.own.share=0.9   | 35 …it uses 47Mi. Raise its limits.memory. If it reads more…
            cpu.cores=0.1 cpu.own.share=0   | 35 …it uses 47Mi. Raise its limits.memory. If it reads more…
            """)
    void comesBeforeThrottlingIfItTakesMuchOfTheCpuTime(String cpu, String expected) {
        assertVerdict(expected, verdict(new Reclaiming(), "app mem=/48Mi", facts(REREADS + "own=9000 " + cpu)));
    }
}
