package io.kubepods.agent.view;

import io.kubepods.agent.http.Response;
import io.kubepods.report.ContainerReport;
import io.kubepods.report.IncidentReport;
import io.kubepods.report.NodeReport;
import io.kubepods.report.PodReport;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The page of one pod: what holds it back and what to do, its containers, its OOMs, and then the kernel's files.
 *
 * @param pod null if no cgroup was found for the name. The node's report may still have the pod's stopped containers.
 * @param error why no cgroup was found
 */
record PodPage(
        NodeReport node,
        IncidentReport ooms,
        String name,
        @Nullable PodReport pod,
        String error) {
    PodPage(NodeReport node, IncidentReport ooms, PodReport pod) {
        this(node, ooms, pod.podPath(), pod, "");
    }

    Response render() {
        return Html.render(exists() ? 200 : 404, JtePodGenerated::render, this);
    }

    boolean exists() {
        return pod != null || !rows().isEmpty();
    }

    List<ContainerReport> rows() {
        return node.containers().stream()
                .filter(row -> row.podPath().equals(name))
                .toList();
    }

    List<IncidentReport.Incident> ownOoms() {
        return ooms.incidents().stream()
                .filter(oom -> oom.podPath().equals(name))
                .toList();
    }
}
