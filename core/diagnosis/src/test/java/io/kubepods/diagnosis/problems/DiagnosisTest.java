package io.kubepods.diagnosis.problems;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.kubepods.model.kubelet.Pod;
import io.kubepods.termination.Termination;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DiagnosisTest {
    private static Problem problem(String id, int severity, @Nullable String container) {
        return Problem.titled("has " + id)
                .id(id)
                .severity(severity)
                .container(container, null)
                .build();
    }

    private static List<String> ids(List<Problem> problems) {
        return problems.stream().map(Problem::id).toList();
    }

    @Test
    void theWorstIsFirstAndNotesAreNoTrouble() {
        Diagnosis diagnosis = Diagnosis.ordered(
                List.of(problem("hint", 0, "a"), problem("io_wait", 20, "a"), problem("drift", 40, null)), List.of());
        assertEquals(List.of("drift", "io_wait"), ids(diagnosis.problems()));
        assertEquals(List.of("hint"), ids(diagnosis.notes()));
        assertEquals(40, diagnosis.severity());
        assertEquals(List.of("drift"), ids(diagnosis.about("b").problems()));
    }

    @Test
    void aCauseReplacesItsEffectsInTheSameContainer() {
        List<Problem> problems = Diagnosis.ordered(
                        List.of(problem("drift", 40, "a"), problem("drift", 30, "b"), problem("memory_unit", 10, "a")),
                        List.of())
                .problems();
        assertEquals(List.of("memory_unit", "drift"), ids(problems));
        assertEquals("40 has memory_unit. Likely consequences: has drift.", FactsText.line(problems.getFirst()));
    }

    @ParameterizedTest
    @CsvSource({
        "OOM, 599, DOWN, 100",
        "OOM, 599, LOOPS, 100",
        "OOM, 599, RUNS_AGAIN, 69",
        "OOM, 600, RUNS_AGAIN, 50",
        "OOM, 3600, RUNS_AGAIN, 0",
        "OOM, 90000, DOWN, 50",
        "OOM, 5, OVER, 0",
        "DRAINED, 5, DOWN, 10",
        "DRAINED, 5, RUNS_AGAIN, 0"
    })
    void anEndFadesIfTheContainerRunsAgain(
            String cause, int secondsAgo, TerminationProblems.Since since, int severity) {
        List<Termination> ends = List.of(FactsText.end("cause=" + cause + ", time=" + secondsAgo));
        assertEquals(
                severity,
                TerminationProblems.summarize(TerminationProblems.judge(
                                ends, FactsText.NOW, _ -> since, bug -> Assertions.fail(bug.cause())))
                        .getFirst()
                        .severity());
    }

    @Test
    void repeatedEndsAreOneProblem() {
        List<Termination> ends = Stream.of("time=60, exit.code=1", "time=90, exit.code=2", "time=120, exit.code=1")
                .map(text -> FactsText.end("cause=ERROR, " + text))
                .toList();
        assertEquals(
                List.of("failed with exit code 1 (2 times, last 1 min ago)", "failed with exit code 2 (1 min ago)"),
                TerminationProblems.summarize(TerminationProblems.judge(
                                ends,
                                FactsText.NOW,
                                _ -> TerminationProblems.Since.DOWN,
                                bug -> Assertions.fail(bug.cause())))
                        .stream()
                        .map(each -> ProblemLine.title(each, FactsText.NOW))
                        .toList());
    }

    @Test
    void aCheckWithABugIsNotChecked() {
        Check broken = new Check() {
            @Override
            public Kind kind() {
                return new Kind("broken", Scope.POD, "", "");
            }

            @Override
            public Result run(Facts facts) {
                throw new ArithmeticException();
            }
        };
        List<Bug> bugs = new ArrayList<>();
        Pod pod = new Pod("uid", "shop", "web", Map.of(), Pod.Info.UNKNOWN);
        assertEquals(
                new Check.Result(null, "broken (please report this bug: ArithmeticException)"),
                Diagnosis.run(broken, Facts.ofSpec(FactsText.NOW, null, pod), bugs::add));
        assertEquals(1, bugs.size());
    }
}
