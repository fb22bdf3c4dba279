package io.kubepods.plugin.answers;

import io.kubepods.diagnosis.problems.Cause;
import io.kubepods.diagnosis.problems.Diagnosis;
import io.kubepods.diagnosis.problems.ObjectRef;
import io.kubepods.diagnosis.problems.Problem;
import io.kubepods.diagnosis.report.AlertReport;
import io.kubepods.diagnosis.report.PodName;
import io.kubepods.diagnosis.report.PodReport;
import io.kubepods.plugin.answers.Incidents.Incident;
import io.kubepods.plugin.check.workload.RolloutVerdict;
import io.kubepods.plugin.fetch.Coverage;
import io.kubepods.plugin.fetch.Snapshot;
import io.kubepods.plugin.fetch.Target;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What is wrong with one pod, or with a workload and its replicas.
 *
 * @param problems those of the workload itself. The same holds for {@code notes}
 * @param notChecked the objects that could not be read, with the reason in parentheses
 * @param error why no agent could be asked; null if they were found
 * @param rollout null unless the newest revision of the workload fails
 * @param gate the outcome of the rollout; null without {@code --wait}
 * @param needed a broken Service that makes a pod fail, with its own explanation; otherwise null
 */
public record Explanation(
        Coverage coverage,
        List<Problem> problems,
        List<Problem> notes,
        List<String> notChecked,
        List<Replica> pods,
        @Nullable String error,
        RolloutVerdict.@Nullable Summary rollout,
        @Nullable Gate gate,
        @Nullable Needed needed) {
    static final String DELETED = "Deleted";

    public record Needed(ObjectRef service, Explanation explanation) {}

    /**
     * One pod on one node, with its problems.
     *
     * @param node "" if it has none
     * @param status as in {@code kubectl get pods}, or Deleted
     * @param problems the agent's and Kubernetes' together, like {@code notes} and {@code notChecked}
     * @param report null if no agent gave one
     * @param ooms the OOM kills of a pod without a report
     */
    public record Replica(
            String namespace,
            String pod,
            String node,
            String status,
            String message,
            int restarts,
            List<Problem> problems,
            List<Problem> notes,
            List<String> notChecked,
            @Nullable PodReport report,
            List<Incident> ooms)
            implements PodName {
        public boolean isDeleted() {
            return status.equals(DELETED);
        }

        public List<AlertReport> alerts() {
            return report == null ? List.of() : report.alerts();
        }

        public boolean hasOpenAlert() {
            return alerts().stream().anyMatch(AlertReport::isOpen);
        }

        public Diagnosis diagnosis() {
            return new Diagnosis(problems, notes, notChecked);
        }

        public Replica withoutNotChecked(String entry) {
            List<String> rest =
                    notChecked.stream().filter(each -> !each.equals(entry)).toList();
            return new Replica(namespace, pod, node, status, message, restarts, problems, notes, rest, report, ooms);
        }

        public Replica with(PodReport other) {
            return new Replica(
                    namespace, pod, node, status, message, restarts, problems, notes, notChecked, other, ooms);
        }

        /** Returns a copy with each problem and note changed. A problem may become a note. */
        public Replica map(UnaryOperator<Problem> change) {
            Map<Boolean, List<Problem>> byIsNote = Stream.concat(problems.stream(), notes.stream())
                    .map(change)
                    .collect(Collectors.groupingBy(Problem::isNote));
            return new Replica(
                    namespace,
                    pod,
                    node,
                    status,
                    message,
                    restarts,
                    byIsNote.getOrDefault(false, List.of()),
                    byIsNote.getOrDefault(true, List.of()),
                    notChecked,
                    report,
                    ooms);
        }
    }

    /**
     * Judges the snapshot. An empty container name selects all containers.
     *
     * @throws IllegalArgumentException if there is no such pod, workload or container
     */
    public static Explanation of(Snapshot snapshot, Target target, String container) {
        return new Explainer(snapshot, target, container).explain();
    }

    public Explanation with(@Nullable Gate outcome) {
        return new Explanation(coverage, problems, notes, notChecked, pods, error, rollout, outcome, needed);
    }

    public Explanation withNeeded(Needed cause) {
        return new Explanation(coverage, problems, notes, notChecked, pods, error, rollout, gate, cause);
    }

    /** Returns the first Service that is the cause of a pod's problem. */
    public Optional<ObjectRef> brokenService() {
        return pods.stream()
                .flatMap(pod -> pod.diagnosis().first().stream())
                .map(Problem::cause)
                .filter(cause -> cause.is(Cause.Kind.SERVICE))
                .flatMap(cause -> Stream.ofNullable(cause.object()))
                .findFirst();
    }

    public Explanation withPods(UnaryOperator<Replica> change) {
        return new Explanation(
                coverage,
                problems,
                notes,
                notChecked,
                pods.stream().map(change).toList(),
                error,
                rollout,
                gate,
                needed);
    }

    public Explanation withNotChecked(String entry) {
        return new Explanation(
                coverage,
                problems,
                notes,
                Stream.concat(notChecked.stream(), Stream.of(entry)).toList(),
                pods,
                error,
                rollout,
                gate,
                needed);
    }

    /** Changes the problems of the workload and of its pods. */
    public Explanation map(UnaryOperator<Problem> change) {
        return new Explanation(
                coverage,
                problems.stream().map(change).toList(),
                notes.stream().map(change).toList(),
                notChecked,
                pods.stream().map(pod -> pod.map(change)).toList(),
                error,
                rollout,
                gate,
                needed);
    }
}
