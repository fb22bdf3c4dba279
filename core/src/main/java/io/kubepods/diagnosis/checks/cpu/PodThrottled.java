package io.kubepods.diagnosis.checks.cpu;

import static io.kubepods.diagnosis.HumanUnits.percent;

import io.kubepods.diagnosis.Check;
import io.kubepods.diagnosis.Facts;
import io.kubepods.diagnosis.Problem;
import io.kubepods.diagnosis.Trait;
import io.kubepods.diagnosis.checks.ListenOverflows;
import io.kubepods.measure.node.Measurements;
import io.kubepods.model.kubelet.PodSpec;
import java.util.Objects;
import java.util.Set;

public final class PodThrottled implements Check {
    @Override
    public Kind kind() {
        return new Kind(
                        "pod_throttled",
                        Scope.RUNNING_CONTAINER,
                        "Like `throttled`, but by the CPU limit that the pod's containers share. The container's own counters may show nothing.",
                        "Raise the pod's CPU limit. That is `spec.resources.limits.cpu`, or else the sum of the containers' `limits.cpu`.",
                        Set.of(ListenOverflows.class))
                .with(Trait.SLOWS_PROGRAM, Trait.STEADY_THROTTLING);
    }

    @Override
    public Set<String> acceptedAs() {
        return Set.of(Throttled.ID);
    }

    @Override
    public Result run(Facts facts) {
        Measurements.Cpu cpu = facts.measured().cpu();
        Measurements.Throttling pods = cpu.pods();
        if (pods == null || !Throttled.isSteady(cpu, pods) || isOwnLimit(cpu, pods, facts.spec())) {
            return Result.FINE;
        }
        return Result.of(Problem.titled("throttled in " + percent(pods.share()) + " of periods by the pod's CPU limit"
                        + Throttled.of(pods))
                .severity(Throttled.severity(pods))
                .evidence(Throttled.use(cpu))
                .fix(fix(facts.spec()))
                .lacks(Problem.CPU)
                .chart(Problem.THROTTLED));
    }

    /** The limit of a pod with one container is that container's. It looks shared while two instances overlap. */
    private static boolean isOwnLimit(Measurements.Cpu cpu, Measurements.Throttling pods, PodSpec spec) {
        Measurements.Throttling own = cpu.own();
        return own != null
                && Objects.equals(own.limitCores(), pods.limitCores())
                && Throttled.isSteady(cpu, own)
                && !spec.podLevel().limits().hasCpu();
    }

    static String fix(PodSpec spec) {
        return spec.isKnown() && !spec.podLevel().limits().hasCpu()
                ? "The pod's limit is the sum of the containers' limits.cpu, so raise those."
                : "Raise the pod's spec.resources.limits.cpu.";
    }
}
