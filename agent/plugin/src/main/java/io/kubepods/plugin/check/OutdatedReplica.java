package io.kubepods.plugin.check;

import static io.kubepods.agent.kubernetes.kube.KubernetesJson.text;

import io.kubepods.diagnosis.problems.Problem;
import io.kubepods.diagnosis.problems.Step;
import io.kubepods.plugin.objects.Api;
import io.kubepods.plugin.objects.ApiPod;
import io.kubepods.plugin.objects.Controller;
import java.util.Comparator;
import java.util.List;
import tools.jackson.databind.JsonNode;

/**
 * Adds to a pod's worst problem that its StatefulSet keeps the pod on an old template. With OrderedReady, a StatefulSet
 * updates nothing while a pod is not ready (kubernetes#67250).
 */
final class OutdatedReplica implements Amendment {
    @Override
    public void apply(KnownPod pod, List<Problem> problems) {
        pod.owners().forEach(owner -> apply(pod.api(), owner, problems));
    }

    private static void apply(ApiPod pod, Controller owner, List<Problem> problems) {
        JsonNode spec = owner.json().path("spec");
        JsonNode labels = pod.json().at("/metadata/labels");
        String newRevision = text(owner.json().path("status"), "updateRevision");
        boolean isKeptOnOldTemplate = owner.kind().equals("StatefulSet")
                && owner.owns(pod.json())
                && !text(spec, "podManagementPolicy").equals("Parallel")
                && !newRevision.isEmpty()
                && !newRevision.equals(text(labels, "controller-revision-hash"))
                && labels.path("apps.kubernetes.io/pod-index").asInt(0)
                        >= spec.at("/updateStrategy/rollingUpdate/partition").asInt(0)
                && !Api.condition(pod.json(), "Ready", "False").isMissingNode()
                && !pod.isDeleted();
        if (!isKeptOnOldTemplate) {
            return;
        }
        problems.stream()
                .filter(each -> !each.isNote())
                .max(Comparator.comparingInt(Problem::severity))
                .ifPresent(worst -> problems.set(
                        problems.indexOf(worst),
                        worst.toBuilder()
                                .evidence("The pod is of an older template. " + owner
                                        + " does not replace a pod that is not ready.")
                                .then(new Step.Delete("If the new template fixes this, delete the pod:", pod.ref()))
                                .build()));
    }
}
