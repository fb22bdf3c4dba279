package io.kubepods.report.reporter;

import io.kubepods.alert.Harm;
import io.kubepods.alert.PodHarms;
import io.kubepods.diagnosis.Acceptance;
import io.kubepods.diagnosis.Diagnosis;
import io.kubepods.diagnosis.EndProblems;
import io.kubepods.diagnosis.Problem;
import io.kubepods.diagnosis.Raise;
import io.kubepods.diagnosis.RaiseValues;
import io.kubepods.diagnosis.checks.storage.LastDiskUse;
import io.kubepods.ends.termination.Recovery;
import io.kubepods.ends.termination.Termination;
import io.kubepods.measure.node.NodeModel;
import io.kubepods.measure.node.PodState;
import io.kubepods.model.kubelet.Pod;
import io.kubepods.model.kubelet.PodSpec;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Diagnoses the pods of one sample, so that all reports show the same problems. */
final class NodeDiagnosis {
    private final NodeModel model;
    private final Function<String, @Nullable Pod> pods;
    private final Instant now;
    private final FactsCollector facts;

    /** The newest first. */
    private final List<Termination> ends;

    /** By the uid of the pod. */
    private final Map<String, List<EndProblems.Judged>> judged = new HashMap<>();

    /** @param pods finds a pod by its uid; null if the API does not have it */
    NodeDiagnosis(NodeModel model, List<Termination> terminations, Function<String, @Nullable Pod> pods, Instant now) {

        this.model = model;
        this.pods = pods;
        this.now = now;
        facts = new FactsCollector(model, terminations, now);
        ends = terminations;
    }

    /** The newest first. */
    List<Termination> ends() {
        return ends;
    }

    Diagnosis of(PodState pod) {
        return guarded(() -> withoutValues(pod).map(each -> withValues(each, pod)));
    }

    /** A throttled container gets its limit by the rule of the advice, also before there is any advice. */
    private Problem withValues(Problem problem, PodState pod) {
        boolean isEarly = problem.time() == null
                && Problem.CPU.equals(problem.resource())
                && model.shownContainersOf(pod).stream()
                        .anyMatch(each -> each.name().equals(problem.container())
                                && !each.observer().isEnough());
        // A termination has only an estimate, and one answer must not have two values.
        if (!isEarly
                || judged(pod.uid(), pod.namespace(), pod.name()).stream()
                        .anyMatch(end -> end.severity() > 0
                                && Problem.CPU.equals(end.problem().resource()))) {
            return withValues(problem, pod.namespace(), pod.name(), pod.spec());
        }
        Problem valued = RaiseValues.addTo(
                problem,
                model.earlyRecommendation(pod),
                pod.spec(),
                model.node().get(0).status());
        return valued.raise()
                .filter(raise -> raise.source() == Raise.Source.ADVICE)
                .map(raise -> valued.with(raise.with(raise.edits(), Raise.Source.ESTIMATE)))
                .orElse(valued);
    }

    private Problem withValues(Problem problem, String namespace, String name, PodSpec spec) {
        return RaiseValues.addTo(
                problem,
                model.recommendation(namespace, name),
                spec,
                model.node().get(0).status());
    }

    /** Its fixes lack the recommended values. Call within {@link #guarded}. */
    Diagnosis withoutValues(PodState pod) {
        return Diagnosis.of(facts.of(pod), ends(pod.uid(), pod.namespace(), pod.name()), model.checkFailures::add);
    }

    /** For a pod without a cgroup. */
    Diagnosis ofEnded(String uid, String namespace, String name) {
        return guarded(() -> Diagnosis.ordered(ends(uid, namespace, name), List.of())
                .map(each -> withValues(each, namespace, name, PodSpec.NONE)));
    }

    /** @param state null for a pod without a cgroup */
    List<Harm> harms(PodHarms pod, List<Problem> problems, @Nullable PodState state) {
        try {
            return pod.of(
                    problems,
                    judged(pod.uid(), pod.namespace(), pod.name()),
                    each -> state == null
                            ? withValues(each, pod.namespace(), pod.name(), PodSpec.NONE)
                            : withValues(each, state));
        } catch (RuntimeException bug) {
            model.checkFailures.add(bug);
            return List.of();
        }
    }

    /** A bug outside the checks costs only the verdicts on one pod. */
    Diagnosis guarded(Supplier<Diagnosis> diagnosis) {
        try {
            return diagnosis.get();
        } catch (RuntimeException bug) {
            model.checkFailures.add(bug);
            return new Diagnosis(List.of(), List.of(), List.of(Diagnosis.failure("all problems", bug)), true);
        }
    }

    private List<Problem> ends(String uid, String namespace, String name) {
        List<EndProblems.Judged> own = judged(uid, namespace, name);
        if (own.isEmpty()) {
            return List.of();
        }
        Pod pod = pods.apply(uid);
        List<Termination> records = own.stream().map(EndProblems.Judged::end).toList();
        return EndProblems.summarize(own).stream()
                .map(problem -> LastDiskUse.addTo(problem, records, model.diskSpace()))
                .map(problem -> pod == null ? problem : Acceptance.apply(problem, pod.accepted()))
                .toList();
    }

    /** Includes the terminations of earlier pods with this name. */
    private List<EndProblems.Judged> judged(String uid, String namespace, String name) {
        return judged.computeIfAbsent(
                uid,
                unused -> EndProblems.judge(
                        ends.stream()
                                .filter(end -> end.belongsTo(uid, namespace, name))
                                .toList(),
                        now,
                        end -> end.podUid().equals(uid) || end.isOver() != null
                                ? since(end)
                                : sinceEarlierPod(end, pods.apply(uid)),
                        model.checkFailures::add));
    }

    private EndProblems.Since sinceEarlierPod(Termination end, @Nullable Pod successor) {
        return successor != null && Recovery.hasStartedSince(end, successor, now)
                ? EndProblems.Since.OVER
                : EndProblems.Since.RUNS_AGAIN;
    }

    private EndProblems.Since since(Termination end) {
        PodState state = model.findPod(end.podUid());
        boolean runs =
                state != null && model.shownContainersOf(state).stream().anyMatch(each -> end.concerns(each.name()));
        return EndProblems.since(end, pods.apply(end.podUid()), runs, now);
    }
}
