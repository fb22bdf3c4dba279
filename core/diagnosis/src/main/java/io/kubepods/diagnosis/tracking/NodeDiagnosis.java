package io.kubepods.diagnosis.tracking;

import io.kubepods.diagnosis.alert.AlertStatus;
import io.kubepods.diagnosis.alert.Harm;
import io.kubepods.diagnosis.alert.PodHarms;
import io.kubepods.diagnosis.problems.Acceptance;
import io.kubepods.diagnosis.problems.Blames;
import io.kubepods.diagnosis.problems.Bug;
import io.kubepods.diagnosis.problems.Diagnosis;
import io.kubepods.diagnosis.problems.Problem;
import io.kubepods.diagnosis.problems.RaiseValues;
import io.kubepods.diagnosis.problems.TerminationProblems;
import io.kubepods.diagnosis.problems.checks.storage.LastDiskUse;
import io.kubepods.diagnosis.sizing.Advisor;
import io.kubepods.measure.node.NodeModel;
import io.kubepods.measure.node.PodState;
import io.kubepods.model.kubelet.Pod;
import io.kubepods.model.kubelet.Resize;
import io.kubepods.termination.Recovery;
import io.kubepods.termination.Termination;
import io.kubepods.termination.TerminationLog;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Diagnoses the pods of one sample, so that all reports show the same problems. */
public final class NodeDiagnosis {
    private final NodeModel model;
    private final Advisor advisor;
    private final Function<String, @Nullable Pod> pods;
    private final Consumer<Bug> onFailure;
    private final Instant now;
    private final FactsCollector facts;

    /** The node's terminations, the newest first. */
    private final List<Termination> terminations;

    /** The cached terminations of each pod with their problems, by the pod's uid. */
    private final Map<String, List<TerminationProblems.Judged>> judged = new HashMap<>();

    /** The ids of the checks that have thrown, by the uid of the pod. */
    private final Map<String, Set<String>> failedChecks = new HashMap<>();

    private final Supplier<List<AlertStatus>> alerts;

    public NodeDiagnosis(
            DiagnosisInputs inputs,
            Blames blames,
            List<Termination> terminations,
            Supplier<List<AlertStatus>> alerts,
            Instant now) {
        this.alerts = alerts;
        model = inputs.model();
        advisor = inputs.advisor();
        pods = inputs.pods();
        onFailure = inputs.onFailure();
        this.now = now;
        facts = new FactsCollector(inputs, blames, terminations, now);
        this.terminations = terminations;
    }

    public Advisor advisor() {
        return advisor;
    }

    void fail(Bug bug) {
        onFailure.accept(bug);
    }

    private Consumer<Bug> onFailureFor(String uid) {
        return bug -> {
            failedChecks.computeIfAbsent(uid, _ -> new HashSet<>()).add(bug.step());
            fail(bug);
        };
    }

    /** Returns the ids of the checks that have thrown for this pod so far. */
    Set<String> failedChecks(String uid) {
        return failedChecks.getOrDefault(uid, Set.of());
    }

    public NodeModel model() {
        return model;
    }

    public Instant now() {
        return now;
    }

    /** Returns null if the API does not have the pod. */
    public @Nullable Pod pod(String uid) {
        return pods.apply(uid);
    }

    /** Returns the node's terminations, the newest first. */
    public List<Termination> ends() {
        return terminations;
    }

    /** Returns the pod's problems, with the recommended values in their fixes. */
    public Diagnosis of(PodState pod) {
        return guarded(() -> withoutValues(pod)
                .map(each -> withResize(withValues(each, pod.uid(), pod.namespace(), pod.name()), pod)));
    }

    /** Returns the problems that last now, without terminations. */
    public List<Problem> lasting(PodState pod) {
        return of(pod).problems().stream().filter(each -> each.time() == null).toList();
    }

    /** Adds a note to a raise if a resize of the pod is pending. The owner may have followed the fix already. */
    private static Problem withResize(Problem problem, PodState pod) {
        return pod.spec().resize() == Resize.PENDING && problem.raise().isPresent()
                ? problem.toBuilder()
                        .evidence("A resize of the pod waits for room on the node, so the old values still apply.")
                        .build()
                : problem;
    }

    private Problem withValues(Problem problem, String uid, String namespace, String name) {
        return RaiseValues.fromAdvice(problem, advisor, namespace, name, pods.apply(uid));
    }

    /** Returns the pod's problems without the recommended values. The caller handles an exception. */
    Diagnosis withoutValues(PodState pod) {
        return Diagnosis.of(
                facts.of(pod), terminationProblems(pod.uid(), pod.namespace(), pod.name()), onFailureFor(pod.uid()));
    }

    /** Like {@link #withoutValues(PodState)}, for a pod without a cgroup. */
    Diagnosis withoutValues(String uid, String namespace, String name) {
        return Diagnosis.ordered(terminationProblems(uid, namespace, name), List.of());
    }

    /** Returns the problems of a pod without a cgroup, which are its terminations, with the recommended values. */
    public Diagnosis ofEnded(String uid, String namespace, String name) {
        return guarded(() -> withoutValues(uid, namespace, name).map(each -> withValues(each, uid, namespace, name)));
    }

    List<Harm> harms(PodHarms pod, List<Problem> problems) {
        return pod.of(
                problems,
                judged(pod.uid(), pod.namespace(), pod.name()),
                each -> withValues(each, pod.uid(), pod.namespace(), pod.name()));
    }

    /** Runs a diagnosis, and turns an exception into "not checked". So a bug affects only one pod. */
    private Diagnosis guarded(Supplier<Diagnosis> diagnosis) {
        try {
            return diagnosis.get();
        } catch (RuntimeException | Error e) {
            Bug bug = Bug.caught("all problems", e);
            fail(bug);
            return new Diagnosis(List.of(), List.of(), List.of(bug.notChecked()), true);
        }
    }

    private List<Problem> terminationProblems(String uid, String namespace, String name) {
        List<TerminationProblems.Judged> own = judged(uid, namespace, name);
        if (own.isEmpty()) {
            return List.of();
        }
        Pod pod = pods.apply(uid);
        List<Termination> records =
                own.stream().map(TerminationProblems.Judged::end).toList();
        List<Problem> kinds = TerminationProblems.summarize(own);
        return kinds.stream()
                .map(problem -> withCountOfAlert(problem, kinds, namespace, name))
                .map(problem -> LastDiskUse.addTo(problem, records, model.diskSpace()))
                .map(problem -> pod == null ? problem : Acceptance.apply(problem, pod.accepted()))
                .toList();
    }

    /** Raises a problem's count to that of its alert, because the log keeps only a container's last records. */
    private Problem withCountOfAlert(Problem problem, List<Problem> kinds, String namespace, String name) {
        // The alert does not tell exit codes apart, so this applies only if the container has one kind of termination.
        Predicate<Problem> isOtherKind =
                each -> !each.equals(problem) && Objects.equals(each.container(), problem.container());
        if (problem.count() < TerminationLog.MAX_OF_CONTAINER || kinds.stream().anyMatch(isOtherKind)) {
            return problem;
        }
        int counted = alerts.get().stream()
                .filter(each -> each.countsTerminations()
                        && each.labels().namespace().equals(namespace)
                        && each.labels().pod().equals(name)
                        && each.labels().container().equals(problem.container())
                        && each.labels().problem().equals(problem.id()))
                .mapToInt(each -> (int) each.value())
                .max()
                .orElse(0);
        return problem.toBuilder().count(Math.max(problem.count(), counted)).build();
    }

    /** Returns the pod's terminations with their problems, including those of earlier pods with this name. */
    private List<TerminationProblems.Judged> judged(String uid, String namespace, String name) {
        return judged.computeIfAbsent(
                uid,
                _ -> TerminationProblems.judge(
                        terminations.stream()
                                .filter(end -> end.belongsTo(uid, namespace, name))
                                .toList(),
                        now,
                        end -> end.podUid().equals(uid) || end.isOver() != null
                                ? since(end)
                                : sinceEarlierPod(end, pods.apply(uid)),
                        onFailureFor(uid)));
    }

    private TerminationProblems.Since sinceEarlierPod(Termination end, @Nullable Pod successor) {
        return successor != null && Recovery.hasStartedSince(end, successor, now)
                ? TerminationProblems.Since.OVER
                : TerminationProblems.Since.RUNS_AGAIN;
    }

    /** Returns what has happened since the termination, such as whether the container runs again. */
    private TerminationProblems.Since since(Termination end) {
        PodState state = model.findPod(end.podUid());
        boolean runs = state != null
                && (model.shownContainersOf(state).stream().anyMatch(each -> end.concerns(each.name()))
                        || state.containersInSandbox().stream().anyMatch(end::concerns));
        return TerminationProblems.since(end, pods.apply(end.podUid()), runs, now);
    }
}
