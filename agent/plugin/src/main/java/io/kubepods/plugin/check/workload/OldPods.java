package io.kubepods.plugin.check.workload;

import static io.kubepods.agent.kubernetes.kube.KubernetesJson.text;

import io.kubepods.diagnosis.problems.Problem;
import io.kubepods.diagnosis.problems.Step;
import io.kubepods.plugin.objects.Api;
import io.kubepods.plugin.objects.ApiPod;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Adds to a new pod's problems if an old pod is in its way. A rolling update starts new pods beside the old ones. */
public record OldPods(Rollout rollout, ApiPod pod) {
    private static final Pattern ONE_FOR_EACH_NODE = Pattern.compile("didn't have free ports|anti-affinity rules");

    /** Explains a waiting pod, if old pods hold its volume, its host port or, by anti-affinity, its node. */
    public Problem addToWait(Problem problem) {
        Optional<VolumeDeadlock> deadlock = VolumeDeadlock.of(rollout, pod);
        if (deadlock.isPresent()) {
            return deadlock.get().addTo(problem);
        }
        String refusal = text(Api.condition(pod.json(), "PodScheduled", "False"), "message");
        if (!ONE_FOR_EACH_NODE.matcher(refusal).find()
                || readyOldPods().size() < rollout.wantedPods()
                || !readyOldPods().stream().limit(1).allMatch(this::hasSameDemands)) {
            return problem;
        }
        return problem.toBuilder()
                .evidence("The old pods stay until this one is ready.")
                .fix(new Step.SetStrategy(
                        "Set maxSurge: 0 and maxUnavailable: 1, so that an old pod makes room first."
                                + (rollout.wantedPods() == 1 ? " Each rollout then has a short downtime." : ""),
                        rollout.workload().ref(),
                        Step.Strategy.NO_SURGE))
                .build();
    }

    /** Adds to a crash that an old pod uses the same claim, which ReadWriteOnce allows on one node. */
    public Problem addToCrash(Problem problem) {
        if (rollout.wantedPods() != 1) {
            return problem;
        }
        return readyOldPods().stream()
                .filter(old -> !Collections.disjoint(old.claims(), pod.claims()))
                .findFirst()
                .map(old -> problem.toBuilder()
                        .evidence("The old pod " + old.parsed().name()
                                + " uses the same claim. A program that locks its data needs the strategy Recreate.")
                        .build())
                .orElse(problem);
    }

    /** Returns true if both pods ask the same of a node. If not, the new one may not fit in the old one's place. */
    private boolean hasSameDemands(ApiPod old) {
        return Stream.of("hostPort", "affinity", "nodeSelector")
                .allMatch(
                        field -> old.spec().findValues(field).equals(pod.spec().findValues(field)));
    }

    private List<ApiPod> readyOldPods() {
        return rollout.isNewInDeployment(pod) ? rollout.readyOldPods() : List.of();
    }
}
