package io.kubepods.diagnosis.problems.checks.memory;

import static io.kubepods.diagnosis.problems.FactsText.assertVerdict;
import static io.kubepods.diagnosis.problems.FactsText.verdict;
import static io.kubepods.diagnosis.problems.checks.memory.ReclaimText.facts;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Each problem is followed by its healthy twins. */
class NodeMemoryShortTest {
    private static final String FAR_FROM_LIMIT = "usage=60Mi cache=30Mi limit=512Mi ";

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            waiting=0.6 reclaimed=90Mi                       | 56 waits 60 % of the time for memory, because the node is short of memory. It uses 60Mi of its limit of 512Mi, so a higher limit does not help. Free memory on the node…
            waiting=0.09 reclaimed=9Mi slices=900            | fine
            waiting=0.6 own=900 usage=510Mi                  | fine
            waiting=0.6 high=900                             | fine
            waiting=0.6 own=2 slices=900                     | …have reached a limit that the kubelet sets…
            waiting=0.6 inner=900                            | not checked: why it waits for memory (it has set memory limits inside itself)
            waiting=0.2 node.totalBytes=100Mi node.availableBytes=9Mi  | 42 …memory, because the node…
            waiting=0.2 node.totalBytes=100Mi node.availableBytes=80Mi | not checked: why it waits for memory (nothing shows that the node is full)
            waiting=0.6                                      | …probably because…has not seen the kernel take memory from it…
            waiting=0.02 reclaimed=900Mi refaulted=800Mi     | 36 rereads its files, because the node is short of memory…
            waiting=0.24 reclaimed=900Mi slices=9000         | fine
            waiting=0.55 reclaimed=9000Mi slices=9000        | fine
            waiting=0.02 refaulted=800Mi                     | fine
            oneShot waiting=0.6                              | 56 waits 60 %…
            oneShot waiting=0.6 own=900                      | not checked: why it waits for memory (not watched long enough)
            slices=900                                       | not checked: …no pressure files)
            """)
    void verdicts(String facts, String expected) {
        assertVerdict(expected, verdict(new NodeMemoryShort(), facts(FAR_FROM_LIMIT + facts)));
    }
}
