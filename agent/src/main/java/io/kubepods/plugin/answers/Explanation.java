package io.kubepods.plugin.answers;

import io.kubepods.diagnosis.Diagnosis;
import io.kubepods.diagnosis.Problem;
import io.kubepods.plugin.answers.Incidents.Incident;
import io.kubepods.plugin.fetch.Coverage;
import io.kubepods.plugin.fetch.Snapshot;
import io.kubepods.plugin.fetch.Target;
import io.kubepods.report.PodName;
import io.kubepods.report.PodReport;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What is wrong with one pod, or with a workload and its replicas.
 *
 * @param problems of the workload, like {@code notes}
 * @param notChecked the objects that could not be read, with the reason in parentheses
 * @param error why no agent could be asked; null if they were found
 */
public record Explanation(
        Coverage coverage,
        List<Problem> problems,
        List<Problem> notes,
        List<String> notChecked,
        List<Replica> pods,
        @Nullable String error) {
    static final String DELETED = "Deleted";

    /**
     * @param node "" if it has none
     * @param status as in {@code kubectl get pods}, or Deleted
     * @param problems the agent's and Kubernetes' together, like {@code notes} and {@code notChecked}
     * @param report null if no agent gave one
     * @param ooms of a pod without a report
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

        public Diagnosis diagnosis() {
            return new Diagnosis(problems, notes, notChecked);
        }
    }

    /**
     * @param container "" for all
     * @throws IllegalArgumentException if there is no such pod, workload or container
     */
    public static Explanation of(Snapshot snapshot, Target target, String container) {
        return new Explainer(snapshot, target, container).explain();
    }
}
