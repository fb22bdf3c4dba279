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

/** A rolling update starts a new pod beside the old ones. This adds to the new pod's problems if an old one is in its way. */
public record OldPods(Rollout rollout, ApiPod pod) {

    private static final Pattern ONE_FOR_EACH_NODE = Pattern.compile("didn't have free ports|anti-affinity rules");

    public Problem addToWait(Problem problem) {
        Optional<VolumeDeadlock> deadlock = VolumeDeadlock.of(rollout, pod);
        if (deadlock.isPresent()) {
            return deadlock.get().addTo(problem);
        }
        String refusal = text(Api.condition(pod.json(), "PodScheduled", "False"), "message");
        if (!ONE_FOR_EACH_NODE.matcher(refusal).find()
                || others().size() < rollout.wantedPods()
                || !others().stream().limit(1).allMatch(this::hasSameDemands)) {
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

    /** ReadWriteOnce lets two pods of one node use a volume. */
    public Problem addToCrash(Problem problem) {
        if (rollout.wantedPods() != 1) {
            return problem;
        }
        return others().stream()
                .filter(old -> !Collections.disjoint(old.claims(), pod.claims()))
                .findFirst()
                .map(old -> problem.toBuilder()
                        .evidence("The old pod " + old.parsed().name()
                                + " uses the same claim. A program that locks its data needs the strategy Recreate.")
                        .build())
                .orElse(problem);
    }

    /** Otherwise the new pod may not fit after the old one is gone either. */
    private boolean hasSameDemands(ApiPod old) {
        return Stream.of("hostPort", "affinity", "nodeSelector")
                .allMatch(
                        field -> old.spec().findValues(field).equals(pod.spec().findValues(field)));
    }

    private List<ApiPod> others() {
        return rollout.isNewInDeployment(pod) ? rollout.readyOldPods() : List.of();
    }
}
