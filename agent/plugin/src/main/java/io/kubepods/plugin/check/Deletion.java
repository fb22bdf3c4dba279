package io.kubepods.plugin.check;

import static io.kubepods.agent.kubernetes.kube.KubernetesJson.texts;

import io.kubepods.diagnosis.problems.Check;
import io.kubepods.diagnosis.problems.Check.Kind;
import io.kubepods.diagnosis.problems.Problem;
import io.kubepods.plugin.objects.Api;
import io.kubepods.plugin.objects.ApiPod;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** Reports a pod that is being deleted. */
final class Deletion implements PodCheck {
    static final Kind STUCK_TERMINATING = new Kind(
            "stuck_terminating",
            Check.Scope.POD,
            "The pod was deleted, but still exists two minutes after the end of its grace period. A pod with a finalizer is reported after 30 s.",
            "Look at the controller of its finalizer, or at the kubelet.");
    static final Kind TERMINATING = new Kind(
            "terminating",
            Check.Scope.POD,
            "The pod is being deleted, and has not taken too long yet. This is only a note.",
            "Wait.");

    /** The time for the kubelet to clean up after the grace period. It applies to a pod with finalizers. */
    private static final Duration CLEANUP = Duration.ofSeconds(30);

    /** The time to clean up a pod without finalizers. The kubelet of a busy node can take half a minute. */
    private static final Duration SLOW_CLEANUP = Duration.ofMinutes(2);

    @Override
    public List<Kind> kinds() {
        return List.of(STUCK_TERMINATING, TERMINATING);
    }

    @Override
    public Stream<Problem> run(KnownPod pod) {
        return pod.api().isDeleted() ? Stream.of(deletion(pod.api())) : Stream.empty();
    }

    private static Problem deletion(ApiPod pod) {
        JsonNode metadata = pod.json().path("metadata");
        Instant deadline = Api.time(metadata, "deletionTimestamp", pod.now());
        long graceSeconds = metadata.path("deletionGracePeriodSeconds").asInt(0);
        String title = "terminating for " + pod.since(pod.deletedAt());
        List<String> finalizers = texts(metadata, "finalizers");
        if (!pod.isOlder(deadline, finalizers.isEmpty() ? SLOW_CLEANUP : CLEANUP)) {
            return TERMINATING
                    .note(title)
                    .evidence(graceSeconds == 0 ? "" : "Its grace period is " + graceSeconds + " s.")
                    .build();
        }
        boolean isRunning =
                pod.statuses().stream().anyMatch(each -> each.path("state").has("running"));
        Problem.Builder problem = STUCK_TERMINATING
                .problem(50, "stuck " + title)
                .evidence(Api.quote("It has these finalizers", String.join(", ", finalizers)))
                .evidence(isRunning ? "Its grace period is over, but its status still has running containers." : "")
                .evidence(pod.events().withReason("FailedKillPod").quote(pod.now()));
        if (isRunning || finalizers.isEmpty()) {
            return problem.fix("Read the log of the kubelet on " + pod.node() + ".")
                    .fixedBy(Problem.OPERATOR)
                    .build();
        }
        return problem.fix("Look at the controller that should remove the finalizer.")
                .build();
    }
}
