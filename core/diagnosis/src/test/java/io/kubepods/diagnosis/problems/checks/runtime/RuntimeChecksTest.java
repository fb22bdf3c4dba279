package io.kubepods.diagnosis.problems.checks.runtime;

import static io.kubepods.diagnosis.problems.FactsText.assertVerdict;
import static io.kubepods.diagnosis.problems.FactsText.verdict;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.kubepods.diagnosis.problems.FactsText;
import io.kubepods.diagnosis.problems.TerminationProblems;
import io.kubepods.diagnosis.problems.checks.cpu.Throttled;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RuntimeChecksTest {
    private static String runtime(String facts) {
        return facts.replaceAll(
                "(^|, )(name|pid|defaultHeapBytes|nodeHeap|choosesCollector|isProven|heap\\.|threads\\.|parallelism\\.)",
                "$1running.0.runtime.$2");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            -Xmx                 | 2048  | 1024  | 14 …beyond its memory limit of 1Gi…Raise limits.memory from 1Gi to 2Gi. The value…
            -Xmx                 | 1024  | 1024  | 10 …which is the whole limit…
            -Xmx                 | 768   | 1024  | fine
            -Xmx                 | 64    | 100   | 10 …leaves 36Mi…
            -Xmx                 | 32    | 100   | fine
            -XX:MaxRAMPercentage | 922   | 1024  | 10 …from 1Gi to 1232Mi. With the new limit, also set -XX:MaxRAMPercentage=75.0. …
            -XX:MaxRAMPercentage | 29491 | 32768 | fine
            --max-old-space-size | 500   | 512   | 10 …Raise limits.memory from 512Mi to 672Mi. The value…
            --max-old-space-size | 64    | 100   | fine
            -Xmx                 | 32    | 64    | 10 …Raise limits.memory from 64Mi to 160Mi…
            DOTNET_GCHeapHardLimitPercent | 1000 | 1024 | 10 …to 1344Mi. With the new limit, also set DOTNET_GCHeapHardLimitPercent=0x4B. …
            --max-old-space-size-percentage | 1000 | 1024 | 10 …to 1344Mi. With the new limit, also set --max-old-space-size-percentage=75. …
            GOMEMLIMIT           | 2048  | 1024  | 14 …Raise limits.memory from 1Gi to 2Gi. The value…
            GOMEMLIMIT           | 1024  | 1024  | fine
            """)
    void aHeapMustLeaveRoom(String option, int heap, int limit, String expected) {
        String facts =
                "isProven=true, heap.isFixed=true, heap.option=%s, heap.bytes=%dMi, memory.limitBytes=%dMi, memory.anonBytes=20Mi";
        assertVerdict(expected, verdict(new HeapTooLarge(), runtime(facts.formatted(option, heap, limit))));
    }

    @Test
    void aHeapThatMayBeInUseIsNotLowered() {
        assertVerdict(
                "14 …Raise limits.memory from 320Mi to 688Mi…",
                verdict(
                        new HeapTooLarge(),
                        runtime(
                                "heap.isFixed=true, heap.option=-Xmx, heap.bytes=512Mi, memory.limitBytes=320Mi, memory.anonBytes=170Mi")));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            threads.collectorShare=0.89, threads.collectorCores=0.9  | 65 its heap is full: garbage collection takes 89 % …More CPU does not help.
            threads.collectorShare=0.16, threads.collectorCores=0.6  | fine
            threads.collectorShare=0.89, threads.collectorCores=0.02 | fine
            threads.collectorShare=0.89, threads.collectorCores=0.08, threads.isThrottled=true | 65 its heap is full…
            cpu.cores=0.01                                           | fine
            cpu.cores=0.9                                            | not checked: the JVM's garbage collector…
            threads.collectorShare=0.6, threads.collectorCores=1, heap.option=-Xmx, heap.bytes=900Mi, memory.anonBytes=90Mi, memory.shmemBytes=0 | 45 garbage collection…System.gc()…
            threads.collectorShare=0.6, threads.collectorCores=1, heap.option=-Xmx, heap.bytes=900Mi, memory.anonBytes=90Mi, memory.shmemBytes=900Mi | 45 its heap is full…from -Xmx900m to -Xmx1800m…
            """)
    void aBusyCollectorMeansAFullHeap(String facts, String expected) {
        assertVerdict(expected, verdict(new HeapFull(), runtime("name=JVM, isProven=true, " + facts)));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            threads.busiestCores=0.99, cpu.cores=1.1, cpu.own.limitCores=4 | 0 one thread runs 99 % …More CPU does not help.
            threads.busiestCores=0.99, cpu.cores=1, cpu.own.limitCores=1.2 | 0 one thread runs 99 % …More CPU does not help.
            threads.busiestCores=0.99, cpu.cores=1                         | 0 one thread runs 99 % …More CPU does not help.
            threads.busiestCores=0.3, cpu.cores=1.1, cpu.own.limitCores=4  | fine
            threads.busiestCores=0.99, cpu.cores=3.1, cpu.own.limitCores=4 | fine
            threads.busiestCores=0.99, cpu.cores=1, cpu.own.limitCores=1   | fine
            """)
    void oneBusyThreadIsANote(String facts, String expected) {
        assertVerdict(expected, verdict(new OneBusyThread(), runtime(facts)));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            name=Go, parallelism.option=GOMAXPROCS, parallelism.threads=64 | …GOMAXPROCS lets Go run 64 threads…Raise its limits.cpu. With the new limit, also set GOMAXPROCS=4.
            name=Go, parallelism.option=GOMAXPROCS, parallelism.threads=2  | …Raise its limits.cpu…
            name=JVM, choosesCollector=true, threads.collectorWorkers=43                          | …collector runs 43 threads…Raise its limits.cpu. With the new limit, also set -XX:ActiveProcessorCount=4.
            name=JVM, threads.collectorWorkers=2                           | …Raise its limits.cpu…
            """)
    void throttlingNamesTooManyThreads(String facts, String expected) {
        assertVerdict(expected, verdict(new Throttled(), runtime("cpu.own.share=0.9, cpu.own.limitCores=1, " + facts)));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            GOMEMLIMIT | 1660 | 5120 | …has reached GOMEMLIMIT (1638Mi)…First raise GOMEMLIMIT, which may be enough. Raise its limits.cpu.
            GOMEMLIMIT | 1200 | 5120 | …by its CPU limit of 3. Raise its limits.cpu.
            GOMEMLIMIT | 1660 | 1820 | …by its CPU limit of 3. Raise its limits.cpu.
            -Xmx       | 1660 | 5120 | …by its CPU limit of 3. Raise its limits.cpu.
            """)
    void throttlingNamesAFullGomemlimitIfItCanRise(String option, int held, int limit, String expected) {
        String facts =
                "cpu.own.share=1, cpu.own.limitCores=3, heap.option=%s, heap.bytes=1638Mi, memory.anonBytes=%dMi, memory.limitBytes=%dMi";
        assertVerdict(expected, verdict(new Throttled(), runtime(facts.formatted(option, held, limit))));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            2048 | 99 | …exceeds the limit…Raise limits.memory from 100Mi to 1124Mi…
            32   | 99 | …At least 67Mi of it were outside the heap…direct buffers…
            2048 | 20 | …find out what fills the memory…
            """)
    void anOomKillNamesTheHeap(int heap, int held, String expected) {
        String facts =
                "cause=OOM, watched=true, oom.cause=CONTAINER_LIMIT, oom.limitBytes=100Mi, oom.victim.command=java, oom.victim.anonRss=%dMi, "
                        + "name=JVM, isProven=true, heap.isFixed=true, heap.option=-Xmx, heap.bytes=%dMi";
        String ofEnd = runtime(facts.formatted(held, heap)).replace("running.0.", "before.0.");
        assertVerdict(expected, FactsText.line(TerminationProblems.problem(FactsText.end(ofEnd))));
    }

    @Test
    void withoutTheKernelLogNothingIsKnownToBeOutsideTheHeap() {
        String facts =
                "cause=OOM, watched=true, oom.cause=CONTAINER_LIMIT, oom.limitBytes=1024Mi, name=JVM, isProven=true, heap.isFixed=true, heap.option=-Xmx, heap.bytes=512Mi";
        String verdict = FactsText.line(
                TerminationProblems.problem(FactsText.end(runtime(facts).replace("running.0.", "before.0."))));
        assertVerdict("…find out what fills the memory…", verdict);
        assertEquals(-1, verdict.indexOf("outside the heap"), verdict);
    }

    /** The heap of 256Mi is full, and the limit is 512Mi. */
    @ParameterizedTest
    @CsvSource({"300, …to -Xmx384m…", "376, …to -Xmx362m…", "460, …Raise its limits.memory. Then raise -Xmx…"})
    void aLargerHeapLeavesRoomForWhatIsBesideIt(int used, String expected) {
        String facts =
                "name=JVM, isProven=true, threads.collectorShare=0.9, threads.collectorCores=1, heap.option=-Xmx, heap.bytes=256Mi, "
                        + "memory.shmemBytes=0, memory.limitBytes=512Mi, memory.anonBytes=" + used + "Mi";
        assertVerdict(expected, verdict(new HeapFull(), runtime(facts)));
    }

    /** The container has no limit of its own. In the last case, the JVM has sized its heap by the node. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            threads.collectorShare=0.9, heap.option=-Xmx, heap.bytes=256Mi | …heap is full…Raise the pod's spec.resources.limits.memory…
            threads.collectorShare=0.9, defaultHeapBytes=256Mi             | …heap is full…Raise spec.resources.limits.memory to 1Gi…
            threads.collectorShare=0.9                                     | …heap is full…and spec.resources.limits.memory if…
            nodeHeap.bytes=4096Mi, nodeHeap.isLikely=true                  | …node's memory…Raise spec.resources.limits.memory…-Xmx512m…
            """)
    void aHeapBelowAPodsLimitRaisesThatLimit(String heap, String expected) {
        String facts = heap + ", name=JVM, isProven=true, threads.collectorCores=1, memory.shmemBytes=0, "
                + "memory.limitBytes=512Mi, memory.anonBytes=460Mi";
        assertVerdict(expected, FactsText.diagnosed(new HeapFull(), "app; pod mem=512Mi/512Mi", runtime(facts)));
    }

    @Test
    void aHeapThatMayFollowItsLimitKeepsItsSize() {
        String facts = "heap.option=-Xmx, heap.bytes=512Mi, heap.initialBytes=512Mi, memory.limitBytes=512Mi";
        assertVerdict(
                "…from 512Mi to 688Mi. If a script computes -Xmx from the limit, keep it at -Xmx512m. …",
                verdict(new HeapTooLarge(), runtime(facts)));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            1024 | 256 | 330 | …default is 256Mi, a quarter of the memory limit. Set -XX:MaxRAMPercentage=75.0 -XX:InitialRAMPercentage=25.0. …
            1024 | 256 | 560 | …a quarter…Set -XX:MaxRAMPercentage=62.0 -XX:InitialRAMPercentage=25.0. …
            200  | 100 | 150 | …100Mi, 50 % of the memory limit. Raise limits.memory to 400Mi, and set -XX:MaxRAMPercentage=50.0. …
            1024 | 256 | 900 | …collector used 1. Give the heap more room…
            512  | 128 | 40  | 65 garbage collection takes 90 % …It uses 40Mi, although HotSpot's default heap may grow to 128Mi. Suspicion: …-Xlog:gc…
            512  | 128 | 64  | 65 its heap is full…a quarter…
            """)
    void aDefaultHeapIsComparedWithTheMemoryInUse(int limit, int heap, int used, String expected) {
        String facts =
                "name=JVM, isProven=true, threads.collectorShare=0.9, threads.collectorCores=1, memory.shmemBytes=0, "
                        + "memory.limitBytes=%dMi, defaultHeapBytes=%dMi, memory.anonBytes=%dMi"
                                .formatted(limit, heap, used);
        assertVerdict(expected, verdict(new HeapFull(), runtime(facts)));
    }

    /** "~" stands for a heap of 50 %. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            true  | ~, isProven=true                                         | …At least 500Mi…
            false | ~, isProven=false                                        | …find out what fills the memory…
            false | ~, isProven=true, nodeHeap.bytes=4096Mi                  | …JDK-8346874…Suspicion: …about 4Gi. Raise limits.memory from 1000Mi to 2Gi. With the new limit, also set -Xmx1000m. …
            false | ~, isProven=true, nodeHeap.bytes=4096Mi, nodeHeap.areControllersListed=true | …8u372…If this is one…find out what fills…
            false | defaultHeapBytes=250Mi, nodeHeap.bytes=2048Mi            | …to 2Gi…also set -Xmx1000m…
            false | defaultHeapBytes=250Mi, nodeHeap.bytes=8192Mi, nodeHeap.isLikely=true | …reserved…to 2Gi…also set -Xmx1000m…
            # The JVM does not start with an initial heap above its maximum.
            false | ~, heap.initialBytes=1500Mi, isProven=true, nodeHeap.bytes=4096Mi | …also set -Xms1000m -Xmx1000m…
            true  | heap.option=-Xmx, heap.bytes=64Mi, isProven=true, pid=7  | …At least 936Mi…
            false | heap.option=-Xmx, heap.bytes=64Mi, isProven=true, pid=6  | …find out what fills the memory…
            """)
    void memoryIsOutsideTheHeapOnlyIfTheVictimHadThatHeap(boolean isOutside, String heap, String expected) {
        String facts =
                "cause=OOM, watched=true, oom.cause=CONTAINER_LIMIT, oom.limitBytes=1000Mi, oom.victim.pid=7, oom.victim.anonRss=1000Mi, name=JVM, "
                        + heap.replace("~", "heap.option=-XX:MaxRAMPercentage, heap.bytes=500Mi");
        String verdict = FactsText.line(
                TerminationProblems.problem(FactsText.end(runtime(facts).replace("running.0.", "before.0."))));
        assertVerdict(expected, verdict);
        assertEquals(isOutside, verdict.contains("were outside the heap"), verdict);
    }
}
