package io.kubepods.diagnosis.sizing;

import static io.kubepods.model.kubelet.Resource.MEMORY;

import io.kubepods.linux.procfs.AdaptiveRuntime;
import io.kubepods.model.kubelet.ContainerSpec;
import io.kubepods.model.kubelet.OomScoreAdj;
import io.kubepods.model.kubelet.PodSpec;
import io.kubepods.model.kubelet.QosClass;
import io.kubepods.model.kubelet.Resources;
import java.util.List;
import java.util.function.Function;

/** Something else that changes with the recommended values. */
public sealed interface SideEffect {
    /**
     * The pod is BestEffort, so its values are optional, except a request against CPU contention. Setting one makes it
     * Burstable.
     */
    record BecomesBurstable() implements SideEffect {}

    /** What removing the CPU limit, instead of raising it, would do to the QoS class and to oom_score_adj. */
    record WithoutCpuLimit(QosClass from, QosClass to, int oomScoreAdj) implements SideEffect {
        static WithoutCpuLimit of(PodSpec spec, ContainerSpec container, long memoryCapacity) {
            Resources resources = new Resources(
                    container.resources().requests(), MEMORY.amounts(MEMORY.limit(container.resources())));
            ContainerSpec withoutLimit = new ContainerSpec(container.name(), resources, container.sidecar());
            Function<List<ContainerSpec>, List<ContainerSpec>> replace = all -> all.stream()
                    .map(each -> each.equals(container) ? withoutLimit : each)
                    .toList();
            PodSpec changed = spec.toBuilder()
                    .containers(replace.apply(spec.initContainers()), replace.apply(spec.containers()))
                    .status(spec.resize(), false, null)
                    .build();
            return new WithoutCpuLimit(
                    QosClass.of(spec), QosClass.of(changed), OomScoreAdj.of(changed, withoutLimit, memoryCapacity));
        }
    }

    /** The runtime adapts to the memory limit, so the need may change with a new limit. */
    record RuntimeAdapts(AdaptiveRuntime runtime) implements SideEffect {}

    record PodNeedsMore(ResourceSetting setting) implements SideEffect {}
}
