package io.kubepods.agent.plugin.evidence;

import static io.kubepods.agent.kube.KubernetesJson.find;
import static io.kubepods.agent.kube.KubernetesJson.text;
import static io.kubepods.agent.kube.KubernetesJson.texts;
import static io.kubepods.diagnosis.HumanUnits.ago;

import io.kubepods.diagnosis.Problem;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.JsonNode;

/** Reports a pod that has completed, is being deleted, or has lost its node. */
final class Shutdown {
    /** For the kubelet to clean up after the grace period. */
    private static final Duration CLEANUP = Duration.ofSeconds(30);

    private Shutdown() {}

    static Problem completed(ApiPod pod) {
        return PluginKind.COMPLETED
                .note("completed"
                        + pod.parsed()
                                .lastExit()
                                .map(time -> " " + ago(time, pod.now()))
                                .orElse(""))
                .evidence("Its phase is Succeeded: its work ended with exit code 0.")
                .build();
    }

    /** For a pod whose status has no end that would explain it. */
    static Problem failed(ApiPod pod) {
        Problem.Builder problem = Problem.titled("failed, but the pod's status does not say how")
                .id("ended")
                .severity(30)
                .evidence(Api.says(text(pod.status(), "message")));
        pod.statuses().stream()
                .map(each -> each.at("/state/terminated/message").asString(""))
                .distinct()
                .forEach(message -> problem.evidence(Api.says(message)));
        return problem.evidence(pod.events().where(Event::isWarning).sentence(pod.now()))
                .fix("Look at the Events of its node.")
                .build();
    }

    static Problem deletion(ApiPod pod) {
        JsonNode metadata = pod.json().path("metadata");
        Instant deadline = Api.time(metadata, "deletionTimestamp", pod.now());
        long grace = metadata.path("deletionGracePeriodSeconds").asInt(0);
        String title = "terminating for " + pod.since(pod.deletedAt());
        if (!pod.isOlder(deadline, CLEANUP)) {
            return PluginKind.TERMINATING
                    .note(title)
                    .evidence(grace == 0 ? "" : "Its grace period is " + grace + " s.")
                    .build();
        }
        List<String> finalizers = texts(metadata, "finalizers");
        boolean isRunning =
                pod.statuses().stream().anyMatch(each -> each.path("state").has("running"));
        Problem.Builder problem = PluginKind.STUCK_TERMINATING
                .problem(50, "stuck " + title)
                .evidence(Api.quote("It has these finalizers", String.join(", ", finalizers)))
                .evidence(isRunning ? "Its grace period is over, but its status still has running containers." : "")
                .evidence(pod.events().withReason("FailedKillPod").sentence(pod.now()));
        if (isRunning || finalizers.isEmpty()) {
            return problem.fix("Read the log of the kubelet on " + pod.node() + ".")
                    .fixedBy(Problem.OPERATOR)
                    .build();
        }
        return problem.fix("Look at the controller that should remove the finalizer.")
                .build();
    }

    /** @param node a missing node if it is unknown */
    static Optional<Problem> nodeNotReady(ApiPod pod, JsonNode node) {
        JsonNode ready = find(node.path("status"), "conditions", "type", "Ready");
        if (ready.isMissingNode() || text(ready, "status").equals("True")) {
            return Optional.empty();
        }
        return Optional.of(PluginKind.NODE_NOT_READY
                .problem(
                        90,
                        "its node has not been ready for "
                                + pod.since(Api.time(ready, "lastTransitionTime", pod.now())))
                .evidence(Api.says(text(ready, "message")))
                .evidence(text(ready, "status").equals("Unknown") ? "The pod's status may be out of date." : "")
                .fix("Look at the node and its kubelet: kubectl describe node " + pod.node() + ".")
                .fixedBy(Problem.OPERATOR)
                .build());
    }
}
