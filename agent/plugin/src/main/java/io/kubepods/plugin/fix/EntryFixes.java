package io.kubepods.plugin.fix;

import io.kubepods.diagnosis.problems.Cause;
import io.kubepods.diagnosis.problems.ObjectRef;
import io.kubepods.diagnosis.problems.Problem;
import io.kubepods.diagnosis.problems.Raise;
import io.kubepods.diagnosis.problems.checks.NotReady;
import io.kubepods.diagnosis.problems.checks.termination.Failed;
import io.kubepods.diagnosis.problems.checks.termination.ProbeFailed;
import io.kubepods.plugin.answers.Explanation;
import io.kubepods.plugin.answers.Overview;
import io.kubepods.plugin.fetch.Collector;
import io.kubepods.plugin.fetch.LogSource;
import io.kubepods.plugin.fetch.Snapshot;
import io.kubepods.plugin.fetch.Target;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Gives the entries of an overview the fix that {@code explain} has for their pod. That fix depends on the workload, its autoscalers and the pod's
 * sockets, which an overview does not fetch for all pods.
 *
 * @param logs null to read none
 */
public record EntryFixes(Collector sources, @Nullable LogSource logs) {
    /**
     * The most pods that are fetched. Each takes about ten requests, and the text shows as many entries. Later entries,
     * which only JSON and {@code -o wide} show, may lack the fix's value and command.
     */
    private static final int MAX_PODS = 10;

    public Overview addTo(Overview overview) throws InterruptedException {
        List<Overview.Entry> entries = new ArrayList<>();
        int askedPods = 0;
        for (Overview.Entry entry : overview.causes()) {
            Problem problem = entry.problem();
            if (entry.example().isPod() && needsPodDetails(problem)) {
                Optional<Problem> ofPod =
                        askedPods++ < MAX_PODS ? explainedProblem(entry.example(), problem) : Optional.empty();
                problem = ofPod.orElseGet(() -> withoutValues(entry.problem()));
            }
            entries.add(entry.with(problem));
        }
        return overview.with(entries);
    }

    private static boolean needsPodDetails(Problem problem) {
        return !problem.cause().is(Cause.Kind.SERVICE)
                && (WorkloadFixes.needsCommand(problem)
                        || (problem.id().equals(Failed.ID) && !problem.log().isEmpty()) // it may name a Service
                        || problem.id().equals(NotReady.ID)
                        || problem.id().equals(ProbeFailed.ID));
    }

    /** Runs {@code explain} for the pod, and returns its version of this problem. Prefers the same termination. */
    private Optional<Problem> explainedProblem(ObjectRef pod, Problem problem) throws InterruptedException {
        Target target = new Target(pod.namespace(), "pod", pod.name());
        try {
            Snapshot snapshot = sources.collect(target, new Collector.Extras(logs, "", null));
            return FixCollector.addFixes(Explanation.of(snapshot, target, ""), snapshot, sources).pods().stream()
                    .flatMap(each -> each.problems().stream())
                    .filter(each ->
                            each.id().equals(problem.id()) && Objects.equals(each.container(), problem.container()))
                    .min(Comparator.comparing(each -> !each.isSameEnd(problem)));
        } catch (IOException | IllegalArgumentException _) {
            return Optional.empty(); // the pod may be gone by now
        }
    }

    /** Removes the values from a fix that raises a resource. A value for one pod could lower that of its workload. */
    private static Problem withoutValues(Problem problem) {
        return problem.raise()
                .map(raise -> problem.with(raise.with(List.of(), Raise.Source.NONE)))
                .orElse(problem);
    }
}
