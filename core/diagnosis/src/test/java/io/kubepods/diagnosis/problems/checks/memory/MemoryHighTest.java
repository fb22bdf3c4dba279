package io.kubepods.diagnosis.problems.checks.memory;

import static io.kubepods.diagnosis.problems.FactsText.assertVerdict;
import static io.kubepods.diagnosis.problems.FactsText.verdict;
import static io.kubepods.diagnosis.problems.checks.memory.ReclaimText.facts;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Each problem is followed by its healthy twins. */
class MemoryHighTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            high=30 cache=0 waiting=0.97 limit=128Mi                | 65 MemoryQoS holds it back: it waits 97 % of the time for memory at its memory.high of 116Mi…its limit of 128Mi…Raise its limits.memory…
            high=30 cache=0 waiting=0.01                            | fine
            cache=0 waiting=0.97                                    | fine
            high=30 cache=60Mi waiting=0.97                         | …allocatable memory…set limits.memory and an equal requests.memory…
            high=9000 cache=99Mi reclaimed=5000Mi waiting=0.55      | fine
            high=9000 cache=99Mi reclaimed=5000Mi refaulted=3000Mi  | 35 MemoryQoS holds it back: it rereads its files…
            high=30 own=9000 cache=0 waiting=0.97 limit=128Mi       | fine
            high=30 cache=0 usage=125Mi                             | 35 MemoryQoS holds it back: it is slowed down…
            high=30 cache=0                                         | fine
            oneShot high=30 cache=0 waiting=0.97                    | 65 …
            oneShot high=30 cache=0 usage=20Mi waiting=0            | fine
            oneShot high=30 cache=99Mi waiting=0.17                 | not checked: rereading…
            """)
    void verdicts(String facts, String expected) {
        assertVerdict(expected, verdict(new MemoryHigh(), facts("usage=116Mi highAt=116Mi " + facts)));
    }
}
