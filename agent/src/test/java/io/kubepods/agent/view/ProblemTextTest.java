package io.kubepods.agent.view;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.kubepods.diagnosis.problems.Diagnosis;
import io.kubepods.diagnosis.problems.Problem;
import io.kubepods.measure.history.Series;
import io.kubepods.measure.history.Timeline;
import java.time.Instant;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class ProblemTextTest {
    private static final Instant NOW = Instant.parse("2026-03-01T10:00:00Z");
    private static final Instant KILL = NOW.minusSeconds(200);
    private static final Series NONE = new Series(new int[0], new long[0]);

    private static final Timeline GROWTH = new Timeline(
            "checkout",
            "id",
            KILL,
            null,
            256L << 20,
            null,
            null,
            new Series(
                    new int[] {480, 360, 240, 120, 0},
                    LongStream.of(32, 96, 128, 192, 256).map(mebi -> mebi << 20).toArray()),
            NONE,
            NONE,
            null);

    private static final Problem OOM = Problem.titled("OOM-killed at its memory limit of 256Mi")
            .severity(100)
            .container("checkout", "id")
            .time(KILL)
            .count(2)
            .evidence("Its working set grew steadily, from 32Mi to 256Mi in 8 min.")
            .evidence("The kernel killed \u001b[2J.")
            .before(List.of(Problem.titled("throttled").build()))
            .suspicion("It leaks.")
            .fix("Look for the leak.")
            .chart(Problem.MEMORY)
            .build();

    private static String text(int columns, Diagnosis diagnosis) {
        return String.join("\n", new ProblemText(columns, NOW, List.of(GROWTH)).of(diagnosis));
    }

    @Test
    void aVerdictHasTitleEvidenceChartAndFixWithinTheTerminal() {
        assertEquals("""
                Container checkout: OOM-killed at its memory limit of 256Mi (2 times,
                  last 3 min ago)
                  Evidence   Its working set grew steadily, from 32Mi to 256Mi in
                             8 min.
                             The kernel killed ?[2J.
                  Before     Throttled.
                  Memory     ▂▄▅▆█ up to 256Mi in the 8 min before
                  Suspicion  It leaks.
                  Fix        Look for the leak.
                """, text(70, new Diagnosis(List.of(OOM), List.of(), List.of())));
    }

    @Test
    void aHealthyPodSaysWhatWasNotChecked() {
        Problem hint = Problem.titled("its limit is odd")
                .container("api", null)
                .fix("Round it.")
                .build();
        assertEquals("""
                No problem found.

                Note: Container api: its limit is odd. Round it.

                Not checked: a (why); b (why).
                """, text(70, new Diagnosis(List.of(), List.of(hint), List.of("a (why)", "b (why)"))));
    }

    @Test
    void onlySentencesAreReflowed() {
        String row = "  cpu.max   limits.cpu 200m   20000 100000   as asked";
        assertEquals(
                List.of("  Burstable, because container api has", "    no CPU limit.", row),
                new ProblemText(40, NOW, List.of())
                        .reflowed(List.of("  Burstable, because container api has no CPU limit.", row)));
    }

    @Test
    void theChartOfAnotherInstanceIsNotShown() {
        Problem other = OOM.toBuilder().container("checkout", "other").build();
        assertFalse(
                text(70, new Diagnosis(List.of(other), List.of(), List.of())).contains("Memory  "));
    }
}
