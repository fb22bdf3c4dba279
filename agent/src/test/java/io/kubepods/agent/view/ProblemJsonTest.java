package io.kubepods.agent.view;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.kubepods.diagnosis.Cause;
import io.kubepods.diagnosis.Edit;
import io.kubepods.diagnosis.Problem;
import io.kubepods.diagnosis.Raise;
import io.kubepods.diagnosis.Step;
import io.kubepods.measure.needs.Resource;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.dataformat.yaml.YAMLMapper;

class ProblemJsonTest {
    private static Problem read(String yaml) {
        return ReportJson.read(
                YAMLMapper.shared()
                        .readTree("{title: slow, severity: 50, resource: cpu, " + yaml + "}")
                        .toString(),
                Problem.class);
    }

    @Test
    void stepsKeepTheirMeaning() {
        Problem problem = Problem.titled("slow")
                .severity(50)
                .lacks(Problem.CPU)
                .cause(new Cause(Cause.Kind.EXIT_CODE, "3"))
                .fix(Raise.limit(Resource.CPU)
                        .when(Raise.When.TO_GAIN_TIME)
                        .with(List.of(Edit.of("limits.cpu", "1", "2")), Raise.Source.ESTIMATE))
                .then("Look again.")
                .build();
        assertEquals(problem, ReportJson.read(ReportJson.indented(problem), Problem.class));
    }

    @Test
    void unknownKindsOfANewerAgentKeepTheirWords() {
        Problem problem =
                read("cause: {kind: newer}, steps: [{kind: newer, text: Move it., edits: [{field: a, to: b}]}]");
        assertEquals(Cause.UNKNOWN, problem.cause());
        assertEquals(List.of(new Step.Advice("Move it.")), problem.steps());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            Raise its limits.cpu. kubectl kubepods advise has a value after ten minutes.          | []                                     | true
            Raise limits.cpu from 1 to 2. The value is an estimate, so look again afterwards.     | [{field: limits.cpu, from: 1, to: 2}]  | true
            Set GOMAXPROCS=1. If it is still throttled, raise limits.cpu from 1 to 2.             | [{field: GOMAXPROCS, to: 1}]           | false
            Raise its requests.cpu to what it uses.                                               | []                                     | false
            """)
    void theSentencesOfAReleasedAgentBecomeSteps(String fix, String edits, boolean raises) {
        Problem problem = read("fix: '" + fix + "', edits: " + edits);
        assertEquals(fix, problem.fix());
        assertEquals(raises, problem.raisesFirst());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Raise                             | , so that it covers the bursts.                  | Raise its limits.cpu.
            Raise                             | . Look again.                                    | Raise its limits.cpu. Look again.
            Raise                             | , of which the heap gets a share. Look again.    | Raise its limits.cpu. Look again.
            Raise                             | , or find out what fills the memory.             | Raise its limits.cpu. Or find out what fills the memory.
            Raise                             | , and then -Xmx, because it does not fit.        | Raise its limits.cpu. Then raise -Xmx, because it does not fit.
            Raise                             | ' and spec.resources.limits.memory.'             | Raise its limits.cpu. Also raise spec.resources.limits.memory.
            Delete them, or raise             | .                                                | Delete them. If it needs that much, raise its limits.cpu.
            If it needs that much, raise      | ' or lower -Xmx.'                                | If it needs that much, raise its limits.cpu. Or lower -Xmx.
            If it is still throttled, raise   | .                                                | If that is not enough, raise its limits.cpu.
            Find it. To gain time, raise      | .                                                | Find it. To gain time, raise its limits.cpu.
            """)
    void theWordsAroundTheRaiseOfAReleasedAgentBecomeSteps(String lead, String rest, String fix) {
        Problem problem = read(
                "cause: {kind: unknown}, steps: [{kind: raise, text: x, raise: {setting: limits.cpu, source: none, lead: '"
                        + lead + "', rest: '" + rest + "'}}]");
        assertEquals(fix, problem.fix());
    }
}
