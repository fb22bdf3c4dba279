package io.kubepods.agent.view;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonInclude.Include;
import io.kubepods.diagnosis.Cause;
import io.kubepods.diagnosis.Edit;
import io.kubepods.diagnosis.FixWords;
import io.kubepods.diagnosis.ObjectRef;
import io.kubepods.diagnosis.Problem;
import io.kubepods.diagnosis.ProblemHistory;
import io.kubepods.diagnosis.Raise;
import io.kubepods.diagnosis.Step;
import io.kubepods.model.Code;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A {@link Problem} in the JSON API. No field is an enum, so that a client can show the problems of a newer agent.
 *
 * @param fix the words of all steps, like {@code edits}
 * @param cause null only from a released agent, which has no steps either
 */
record ProblemJson(
        String id,
        int severity,
        @Nullable String container,
        @Nullable String containerId,
        String title,
        List<String> evidence,
        @Nullable String suspicion,
        @Nullable String fix,
        String fixedBy,
        @Nullable String resource,
        @Nullable String chart,
        @Nullable Instant time,
        int count,
        List<Problem> before,
        @JsonInclude(Include.NON_EMPTY) List<Edit> edits,
        @JsonInclude(Include.NON_EMPTY) List<String> changed,
        @JsonInclude(Include.NON_EMPTY) List<String> log,
        @JsonInclude(Include.NON_EMPTY) List<String> commands,
        @JsonInclude(Include.NON_EMPTY) List<String> lookups,
        @Nullable CauseJson cause,
        @JsonInclude(Include.NON_EMPTY) List<StepJson> steps) {

    record CauseJson(
            Code<Cause.Kind> kind,
            @Nullable ObjectRef object,
            @JsonInclude(Include.NON_EMPTY) @Nullable String detail) {
        Cause toCause() {
            return new Cause(kind.in(Cause.Kind.class).orElse(Cause.Kind.UNKNOWN), Objects.toString(detail, ""));
        }
    }

    /** @param kind advice, change, raise or action. Only the text of an action is read back, so that no agent can choose a command */
    record StepJson(
            String kind,
            String text,
            @JsonInclude(Include.NON_EMPTY) List<Edit> edits,
            @Nullable RaiseJson raise) {
        static StepJson of(Step step) {
            String text = FixWords.of(step);
            if (step instanceof Raise raise) {
                return new StepJson("raise", text, raise.edits(), RaiseJson.of(raise));
            }
            if (step instanceof Step.AlsoSet also) { // as a "change", released plugins would set it without the limit
                return new StepJson("option", text, List.of(also.option()), null);
            }
            if (step instanceof Step.Change change) {
                return new StepJson("change", text, change.edits(), null);
            }
            return new StepJson(step instanceof Step.Action ? "action" : "advice", text, List.of(), null);
        }

        List<Step> toSteps() {
            if (raise != null) {
                return raise.toSteps(edits);
            }
            if (kind.equals("option") && edits.size() == 1) {
                return List.of(new Step.AlsoSet(edits.get(0)));
            }
            return List.of(kind.equals("change") ? new Step.Change(text, edits) : new Step.Advice(text));
        }
    }

    /**
     * @param lead the words before the setting, for the plugin of the commit 40012ceb
     * @param rest the words after the setting, for the same plugin
     * @param when null only from an agent of that commit
     */
    record RaiseJson(
            String setting,
            String lead,
            String rest,
            Code<Raise.Source> source,
            @Nullable Code<Raise.When> when) {
        static RaiseJson of(Raise raise) {
            return new RaiseJson(
                    raise.setting(), FixWords.lead(raise.when()), ".", Code.of(raise.source()), Code.of(raise.when()));
        }

        List<Step> toSteps(List<Edit> edits) {
            Raise raise =
                    Raise.of(setting).with(edits, source.in(Raise.Source.class).orElse(Raise.Source.NONE));
            return when == null
                    ? ReleasedSentences.steps(lead, raise, rest)
                    : List.of(raise.when(when.in(Raise.When.class).orElse(Raise.When.NOW)));
        }
    }

    static ProblemJson of(Problem problem, boolean withLog) {
        return new ProblemJson(
                problem.id(),
                problem.severity(),
                problem.container(),
                problem.containerId(),
                problem.title(),
                problem.evidence(),
                problem.suspicion(),
                problem.fix(),
                problem.fixedBy(),
                problem.resource(),
                problem.chart(),
                problem.time(),
                problem.count(),
                problem.before(),
                problem.edits(),
                problem.changed(),
                withLog ? problem.log() : List.of(),
                problem.commands(),
                problem.lookups(),
                new CauseJson(
                        Code.of(problem.cause().kind()),
                        problem.cause().object(),
                        problem.cause().detail()),
                problem.steps().stream().map(StepJson::of).toList());
    }

    Problem toProblem() {
        Problem problem = new Problem(
                id,
                severity,
                container,
                containerId,
                title,
                evidence,
                Set.of(),
                suspicion,
                cause == null ? Cause.UNKNOWN : cause.toCause(),
                steps.stream().flatMap(step -> step.toSteps().stream()).toList(),
                fixedBy,
                resource,
                chart,
                time,
                count,
                before,
                ProblemHistory.UNKNOWN,
                changed,
                log,
                commands,
                List.of()); // no agent may choose a command
        return cause == null ? ReleasedSentences.read(problem, Objects.toString(fix, ""), edits) : problem;
    }
}
