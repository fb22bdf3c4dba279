package io.kubepods.agent.view;

import io.kubepods.agent.server.http.Response;
import io.kubepods.diagnosis.problems.Diagnosis;
import io.kubepods.diagnosis.problems.Problem;
import io.kubepods.diagnosis.report.AlertReport;
import io.kubepods.diagnosis.report.ContainerReport;
import io.kubepods.diagnosis.report.NodeReport;
import io.kubepods.diagnosis.report.PodReport;
import io.kubepods.diagnosis.report.TerminationReport;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The page of one pod: why it terminated or is slow, charts, its containers, and then the kernel's files.
 *
 * @param ends the recent terminations of the node
 * @param pod null if the name has neither a cgroup nor a termination. The node's report may still have the pod's stopped containers.
 * @param error why no pod was found
 */
record PodPage(
        NodeReport node,
        TerminationReport ends,
        String name,
        @Nullable PodReport pod,
        String error) {
    PodPage(NodeReport node, TerminationReport ends, PodReport pod) {
        this(node, ends, pod.podPath(), pod, "");
    }

    Response render() {
        return Html.render(exists() ? 200 : 404, JtePodGenerated::render, this);
    }

    boolean exists() {
        return pod != null || !rows().isEmpty();
    }

    /** Returns the one container that the page is about; null if it is about the whole pod. */
    @Nullable
    String onlyContainer() {
        return pod == null ? null : pod.onlyContainer();
    }

    List<ContainerReport> rows() {
        String only = onlyContainer();
        return node.containers().stream()
                .filter(row -> row.podPath().equals(name))
                .filter(row -> only == null || row.container().equals(only))
                .toList();
    }

    List<Problem> problemsOf(String container) {
        return rows().stream()
                .filter(row -> row.container().equals(container))
                .flatMap(row -> row.problems().stream())
                .toList();
    }

    ContainerTable table() {
        return new ContainerTable(rows(), /* query= */ null, /* hasRanks= */ false, node.time(), List.of());
    }

    /** Returns the problems from the pod's report, or from its containers' rows if there is no report. */
    Diagnosis diagnosis() {
        if (pod != null) {
            return ReportedProblems.withoutEvents(pod);
        }
        return new Diagnosis(
                rows().stream()
                        .flatMap(row -> row.problems().stream())
                        .distinct()
                        .toList(),
                List.of(),
                List.of());
    }

    List<AlertReport> alerts() {
        return pod == null ? List.of() : pod.alerts();
    }

    String hint(Problem note) {
        return ProblemText.hint(note, node.time());
    }

    String title() {
        if (onlyContainer() != null) {
            return name + ", container " + onlyContainer();
        }
        return name.isEmpty() ? "No pod" : name;
    }

    PodLinks links() {
        return PodLinks.of(node, ends, name);
    }
}
