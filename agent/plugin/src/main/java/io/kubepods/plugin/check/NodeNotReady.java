package io.kubepods.plugin.check;

import static io.kubepods.agent.kubernetes.kube.KubernetesJson.text;

import io.kubepods.diagnosis.problems.Cause;
import io.kubepods.diagnosis.problems.Check;
import io.kubepods.diagnosis.problems.Check.Kind;
import io.kubepods.diagnosis.problems.ObjectRef;
import io.kubepods.diagnosis.problems.Problem;
import io.kubepods.plugin.objects.Api;
import io.kubepods.plugin.objects.ApiPod;
import io.kubepods.plugin.objects.Kubectl;
import java.util.List;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** Reports a pod whose node is not ready. */
final class NodeNotReady implements PodCheck {
    static final Kind NODE_NOT_READY = new Kind(
            "node_not_ready",
            Check.Scope.POD,
            "The pod's node is not ready, so the pod's status may be out of date.",
            "Look at the node and its kubelet.");

    @Override
    public List<Kind> kinds() {
        return List.of(NODE_NOT_READY);
    }

    @Override
    public Stream<Problem> run(KnownPod known) {
        ApiPod pod = known.api();
        JsonNode ready = known.nodeFailure();
        if (pod.hasEnded() || ready.isMissingNode()) {
            return Stream.empty();
        }
        return Stream.of(NODE_NOT_READY
                .problem(
                        100, // before any termination, which may be out of date
                        "its node has not been ready for "
                                + pod.since(Api.time(ready, "lastTransitionTime", pod.now())))
                .evidence(Api.says(text(ready, "message")))
                .evidence(text(ready, "status").equals("Unknown") ? "The pod's status may be out of date." : "")
                .cause(Cause.of(Cause.Kind.NODE, ObjectRef.node(pod.node())))
                .fix("Look at the node and its kubelet.")
                .lookup(Kubectl.describeNode(pod.node()))
                .fixedBy(Problem.OPERATOR)
                .build());
    }
}
