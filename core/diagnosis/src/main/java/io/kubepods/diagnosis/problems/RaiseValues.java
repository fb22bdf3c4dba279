package io.kubepods.diagnosis.problems;

import io.kubepods.diagnosis.problems.checks.memory.Reclaiming;
import io.kubepods.diagnosis.problems.checks.termination.OomKilled;
import io.kubepods.diagnosis.sizing.Advisor;
import io.kubepods.diagnosis.sizing.Field;
import io.kubepods.diagnosis.sizing.Fix;
import io.kubepods.model.kubelet.Pod;
import io.kubepods.model.kubelet.PodSpec;
import io.kubepods.model.kubelet.Workload;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Puts the values from {@code sizing} into the {@link Raise} of a problem's fix. */
public final class RaiseValues {
    private RaiseValues() {}

    /**
     * Takes the values from the agent's advice.
     *
     * @param pod null if the API does not have it
     */
    public static Problem fromAdvice(
            Problem problem, Advisor advisor, String namespace, String name, @Nullable Pod pod) {
        Raise raise = problem.raise().orElse(null);
        if (raise == null) {
            return problem;
        }
        Fix fix = advisor.fix(field(problem, raise), namespace, name, pod, allowedEstimate(problem, raise));
        return replaceRaise(problem, raise, fix);
    }

    /** Estimates the values from the spec, which is all that the plugin knows without an agent. */
    public static Problem fromSpec(Problem problem, PodSpec spec, Workload workload) {
        Raise raise = problem.raise().orElse(null);
        if (raise == null || !needsEstimate(problem, raise)) {
            return problem;
        }
        boolean isKill = problem.id().equals(OomKilled.ID);
        return replaceRaise(problem, raise, Fix.estimate(field(problem, raise), spec, workload, isKill));
    }

    /** Returns which estimate may stand in for missing advice. */
    private static Advisor.Estimate allowedEstimate(Problem problem, Raise raise) {
        // An OOM kill gets no estimate. If the advice has no value for it, the kill was at an earlier limit.
        if (!needsEstimate(problem, raise) || problem.id().equals(OomKilled.ID)) {
            return Advisor.Estimate.NONE;
        }
        return problem.id().equals(Reclaiming.ID) ? Advisor.Estimate.FOR_CACHE : Advisor.Estimate.ANY;
    }

    /** True if the raise is the first step of the fix, and has no value yet. */
    private static boolean needsEstimate(Problem problem, Raise raise) {
        return problem.raisesFirst() && raise.edits().isEmpty();
    }

    private static Field field(Problem problem, Raise raise) {
        return new Field(problem.container(), raise.resource(), raise.isLimit(), raise.isOfPod());
    }

    /** Gives the raise its values, or replaces the raise by the reason why no higher value is recommended. */
    private static Problem replaceRaise(Problem problem, Raise raise, Fix fix) {
        return switch (fix.status()) {
            case MEASURED -> addEdits(problem, raise, fix, Raise.Source.ADVICE);
            case ESTIMATED -> addEdits(problem, raise, fix, Raise.Source.ESTIMATE);
            case NO_ROOM -> problem.replaceRaise(new Step.NoRoom(raise.resource()));
            case NODE_FULL, EXPLAINED -> problem.replaceRaise(new Step.Advice(FixWords.REQUEST_COVERS_USE));
            case NOT_YET ->
                problem.time() == null && needsEstimate(problem, raise)
                        ? problem.with(raise.with(List.of(), Raise.Source.NOT_YET))
                        : problem;
            case UNKNOWN -> problem;
        };
    }

    private static Problem addEdits(Problem problem, Raise raise, Fix fix, Raise.Source source) {
        List<Edit> edits = Stream.concat(
                        fix.settings().stream().map(each -> Edit.setting(null, each.name(), each)),
                        fix.podSettings().stream().map(each -> Edit.setting(null, each.nameInPod(), each)))
                .toList();
        Raise withValues = raise.with(edits, source);
        return fix.leftToRequest() == null
                ? problem.with(withValues)
                : problem.replaceRaise(withValues, new Step.DoesNotFit(raise.resource(), fix.leftToRequest()));
    }
}
