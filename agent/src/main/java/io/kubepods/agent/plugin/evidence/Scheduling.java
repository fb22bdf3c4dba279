package io.kubepods.agent.plugin.evidence;

import static io.kubepods.agent.kube.KubernetesJson.objects;
import static io.kubepods.agent.kube.KubernetesJson.text;

import io.kubepods.diagnosis.Problem;
import java.time.Duration;
import java.util.List;
import tools.jackson.databind.JsonNode;

/** Says why a pod has no node. */
final class Scheduling {
    private static final Duration USUAL = Duration.ofSeconds(30);
    private static final int SEVERITY = 70;

    private Scheduling() {}

    static Problem problem(ApiPod pod) {
        String waited = "not scheduled for " + pod.since(pod.created());
        List<String> gates = objects(pod.spec(), "schedulingGates")
                .map(gate -> text(gate, "name"))
                .toList();
        if (!gates.isEmpty()) {
            return PluginKind.UNSCHEDULABLE
                    .problem(SEVERITY / 2, waited + ": it has scheduling gates")
                    .evidence(Api.quote("The scheduler ignores it until these are removed", String.join(", ", gates)))
                    .fix("Look at the controller that should remove them from spec.schedulingGates.")
                    .build();
        }
        JsonNode refusal = Api.condition(pod.json(), "PodScheduled", "False");
        if (!refusal.isMissingNode()) {
            String nominated = text(pod.status(), "nominatedNodeName");
            boolean isFull = text(refusal, "reason").equals("Unschedulable");
            return PluginKind.UNSCHEDULABLE
                    .problem(SEVERITY, waited + (isFull ? ": no node fits" : ""))
                    .evidence(Api.says(text(refusal, "message")))
                    .evidence(nominated.isEmpty() ? "" : "The scheduler expects room for it on node " + nominated + ".")
                    .evidence(pod.events()
                            .where(event -> !event.reason().equals("FailedScheduling"))
                            .sentence(pod.now()))
                    .fix(
                            "Change what the message names (requests, selectors, tolerations, volumes), or add a node that fits.")
                    .build();
        }
        if (!pod.isOlder(pod.created(), USUAL)) {
            return PluginKind.STARTING.note(waited).build();
        }
        return PluginKind.UNSCHEDULABLE
                .problem(SEVERITY, waited + ": no scheduler has decided on it")
                .evidence(pod.events().sentence(pod.now()))
                .fix("Check that the scheduler "
                        + pod.spec().path("schedulerName").asString("default-scheduler") + " runs.")
                .fixedBy(Problem.OPERATOR)
                .build();
    }
}
