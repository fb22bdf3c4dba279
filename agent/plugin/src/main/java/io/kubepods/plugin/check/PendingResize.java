package io.kubepods.plugin.check;

import static io.kubepods.agent.kubernetes.kube.KubernetesJson.text;

import io.kubepods.diagnosis.problems.Check;
import io.kubepods.diagnosis.problems.Check.Kind;
import io.kubepods.diagnosis.problems.Problem;
import io.kubepods.diagnosis.problems.checks.ResizeInfeasible;
import io.kubepods.plugin.objects.Api;
import io.kubepods.plugin.objects.ApiPod;
import java.util.List;
import tools.jackson.databind.JsonNode;

/** Reports a resize that is deferred or has failed, and corrects fixes that ask for the deferred raise. */
final class PendingResize implements Amendment {
    static final Kind RESIZE_DEFERRED = new Kind(
            "resize_deferred",
            Check.Scope.POD,
            "A resize of the pod waits for room on its node.",
            "Free room on the node, or replace the pod.");
    static final Kind RESIZE_FAILED = new Kind(
            "resize_failed",
            Check.Scope.POD,
            "The kubelet has accepted a resize of the pod, but cannot apply it.",
            "Read the kubelet's message, which `explain` quotes.");

    @Override
    public List<Kind> kinds() {
        return List.of(RESIZE_DEFERRED, RESIZE_FAILED);
    }

    @Override
    public void apply(KnownPod known, List<Problem> problems) {
        ApiPod pod = known.api();
        JsonNode pending = Api.condition(pod.json(), "PodResizePending", "True");
        JsonNode progress = Api.condition(pod.json(), "PodResizeInProgress", "True");
        String pendingMessage = Api.says(text(pending, "message"));
        problems.replaceAll(each -> each.id().equals(ResizeInfeasible.ID)
                ? each.toBuilder().evidence(pendingMessage).build()
                : each);
        if (text(progress, "reason").equals("Error")) {
            problems.add(RESIZE_FAILED
                    .problem(30, "a resize cannot be applied")
                    .evidence(Api.says(text(progress, "message")))
                    .fix("Fix the error in this message, or undo the resize. The kubelet keeps trying.")
                    .build());
        }
        // Before 1.33, the status has a field instead of the condition.
        if (text(pending, "reason").equals("Deferred")
                || text(pod.status(), "resize").equals("Deferred")) {
            addDeferred(pod, pendingMessage, problems);
        }
    }

    private static void addDeferred(ApiPod pod, String pendingMessage, List<Problem> problems) {
        Problem.Builder deferred = RESIZE_DEFERRED.problem(30, "a resize is deferred: it waits for room on the node");
        for (JsonNode status : pod.statuses()) {
            String name = text(status, "name");
            List<Difference> unapplied =
                    status.has("resources") ? Difference.between(name, status, pod.specOf(name)) : List.of();
            for (Difference each : unapplied) {
                deferred.evidence(each.setting() + " of " + name + " is still " + each.format(each.actual()) + ", not "
                        + each.format(each.other()) + ".");
                String fix = "The raise of its " + each.setting() + " to " + each.format(each.other())
                        + " waits for room on the node.";
                problems.replaceAll(problem ->
                        each.causes(problem) ? problem.toBuilder().fix(fix).build() : problem);
            }
        }
        problems.add(deferred.evidence(pendingMessage)
                .fix("Free room on the node, or replace the pod so that it can move to another.")
                .build());
    }
}
