package io.kubepods.plugin.check.workload;

import static io.kubepods.agent.kubernetes.kube.KubernetesJson.text;

import io.kubepods.diagnosis.problems.Cause;
import io.kubepods.diagnosis.problems.Problem;
import io.kubepods.diagnosis.problems.Step;
import io.kubepods.plugin.objects.ApiPod;
import io.kubepods.plugin.objects.Event;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * A new pod of a Deployment waits for a volume that only one node or pod can have. An old pod has it, and stays until the new one is ready.
 *
 * @param holder the old pod
 */
record VolumeDeadlock(Rollout rollout, String holder) {
    /** The time that the controller gets to delete an old pod. With maxUnavailable, it creates the new pod first. */
    private static final Duration SCALE_DOWN = Duration.ofSeconds(10);

    static Optional<VolumeDeadlock> of(Rollout rollout, ApiPod pod) {
        boolean isWaiting = rollout.isNewInDeployment(pod)
                && text(pod.status(), "phase").equals("Pending")
                && pod.isOlder(pod.created(), SCALE_DOWN);
        // The words are those of the scheduler's plugin VolumeRestrictions, and of the attach controller's
        // reportMultiAttachError (1.34).
        boolean isRefused = pod.refusal().contains("ReadWriteOncePod");
        List<Event> attachErrors = pod.events()
                .withReason("FailedAttachVolume")
                .where(event -> event.message().contains("Multi-Attach"))
                .all();
        if (!isWaiting || (!isRefused && attachErrors.isEmpty())) {
            return Optional.empty();
        }
        return rollout.oldPods().stream()
                .filter(old -> !old.node().isEmpty() && !Collections.disjoint(old.claims(), pod.claims()))
                .filter(old -> isRefused
                        || attachErrors.stream()
                                .anyMatch(event ->
                                        event.message().contains(old.parsed().name())))
                .findFirst()
                .map(old -> new VolumeDeadlock(rollout, old.parsed().name()));
    }

    Problem addTo(Problem problem) {
        Problem.Builder result = problem.toBuilder()
                .cause(Cause.of(Cause.Kind.VOLUME_OF_OLD_POD))
                .title("its rollout never ends: it waits for the volume of its own old pod")
                .evidence("The pod " + holder
                        + " has the volume. A rolling update keeps that pod until this one is ready.");
        if (rollout.wantedPods() > 1) {
            return result.fix(
                            "Replicas cannot share this volume. Use a StatefulSet or ReadWriteMany, or one replica with the strategy Recreate.")
                    .build();
        }
        return result.fix(new Step.SetStrategy(
                        "Use the strategy Recreate. It stops the old pod first, so each rollout has a short downtime.",
                        rollout.workload().ref(),
                        Step.Strategy.RECREATE))
                .build();
    }
}
