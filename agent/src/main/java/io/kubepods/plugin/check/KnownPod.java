package io.kubepods.plugin.check;

import static io.kubepods.agent.kubernetes.kube.KubernetesJson.text;

import io.kubepods.agent.kubernetes.kube.KubernetesJson;
import io.kubepods.diagnosis.Problem;
import io.kubepods.plugin.objects.ApiPod;
import io.kubepods.plugin.objects.Controller;
import java.util.List;
import java.util.function.Predicate;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

/**
 * The input of the checks.
 *
 * @param node its object in the API; a missing node if it is unknown
 * @param owners workloads, among which may be its controller
 * @param known the agent's problems and notes, and the terminations with their causes
 * @param isIdle tests the name of a container
 */
record KnownPod(ApiPod api, JsonNode node, List<Controller> owners, List<Problem> known, Predicate<String> isIdle) {
    /** Returns the node's condition Ready if that is not true, and otherwise a missing node. */
    JsonNode nodeFailure() {
        JsonNode ready = KubernetesJson.find(node.path("status"), "conditions", "type", "Ready");
        return text(ready, "status").equals("True") ? MissingNode.getInstance() : ready;
    }

    /** True if it should run, and its status is up to date. */
    boolean shouldRun() {
        return !api.hasEnded() && !api.isDeleted() && nodeFailure().isMissingNode();
    }

    boolean shouldRunOnNode() {
        return shouldRun() && !api.node().isEmpty();
    }

    /** The problems that the agent measures in this container now. */
    List<Problem> measured(String container) {
        return known.stream()
                .filter(each -> container.equals(each.container()) && each.time() == null)
                .toList();
    }

    boolean wasKilledByProbe(String container) {
        return known.stream()
                .anyMatch(
                        each -> container.equals(each.container()) && each.id().equals(ProbeKill.ID) && !each.isNote());
    }
}
