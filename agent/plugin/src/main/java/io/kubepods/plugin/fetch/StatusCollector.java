package io.kubepods.plugin.fetch;

import static io.kubepods.agent.kubernetes.kube.KubernetesJson.text;

import io.kubepods.plugin.fetch.Snapshot.ListedPod;
import io.kubepods.plugin.objects.Event;
import java.io.IOException;
import java.util.List;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;

/**
 * Fetches the pods and Events that {@code top} and {@code incidents} use for nodes without an agent.
 *
 * <p>With -A, top and incidents read fewer Events, to spare the API server. They can then miss some problems and evidence.
 */
final class StatusCollector {
    private static final String LEFT_OUT =
            "-A leaves out the running pods of Windows and virtual nodes. Use -n or --no-agents.";

    private final Collector sources;
    private final Selection selection;
    private final ObjectCollector objects;
    private final PodTriage triage = new PodTriage();
    private int omittedContainers;

    StatusCollector(Collector sources, Selection selection, ObjectCollector objects) {
        this.sources = sources;
        this.selection = selection;
        this.objects = objects;
    }

    /**
     * Fetches the pods, nodes and Events for nodes without an agent. Returns the coverage, with a note if pods are left
     * out.
     *
     * @param hasPods true if the selected pods are already listed
     */
    Coverage collect(Coverage coverage, boolean hasPods) throws IOException, InterruptedException {
        if (coverage.noAgent() == null) {
            return coverage;
        }
        if (selection.isWholeCluster() && !coverage.lacksAllAgents()) {
            return coverage.with(LEFT_OUT); // a list of all pods would take longer than asking the agents
        }
        try {
            if (!hasPods) {
                listPods(coverage);
            }
        } catch (Cluster.ForbiddenException e) {
            if (coverage.lacksAllAgents()) {
                throw e;
            }
            return coverage.with("The pods of Windows and virtual nodes are left out. " + e.getMessage());
        }
        List<ClusterPod> pods = objects.pods().stream()
                .filter(each -> coverage.lacksAgent(each.pod().node()) && mayHaveProblem(each.json()))
                .map(ListedPod::pod)
                .toList();
        objects.addNodes(ClusterPod.nodes(pods));
        objects.addEventsByPath(
                selection.namespace(),
                pods.stream().map(ClusterPod::podPath).collect(Collectors.toSet()),
                event -> event.isDisruption() && coverage.lacksAgent(event.node()) && isSelected(event));
        return coverage;
    }

    /** Returns the number of containers of healthy pods. These pods are not kept, because they can take gigabytes. */
    int omittedContainers() {
        return omittedContainers;
    }

    private void listPods(Coverage coverage) throws IOException, InterruptedException {
        sources.cluster().list("pods", selection.namespace(), selection.labels(), selection.fields(), json -> {
            if (coverage.lacksAgent(text(json.path("spec"), "nodeName"))) {
                add(json);
            }
        });
    }

    private void add(JsonNode pod) {
        if (mayHaveProblem(pod)) {
            ListedPod.of(pod).ifPresent(objects::add);
        } else if (!text(pod.path("status"), "phase").equals("Succeeded")) {
            omittedContainers += pod.path("spec").path("containers").size();
        }
    }

    private boolean mayHaveProblem(JsonNode pod) {
        return triage.mayHaveProblem(pod, sources.clock().instant());
    }

    /** True if the Event is from a selected node. With labels it is false, because an Event lacks its pod's labels. */
    private boolean isSelected(Event event) {
        return selection.labels().isEmpty()
                && (selection.node().isEmpty() || selection.node().equals(event.node()));
    }
}
