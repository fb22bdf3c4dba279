package io.kubepods.sizing;

import io.kubepods.linux.procfs.AdaptiveRuntime;
import io.kubepods.model.kubelet.QosClass;

/** Something else that changes with the recommended values. */
public sealed interface SideEffect {
    /** The pod is BestEffort, so all values are optional. */
    record BecomesBurstable() implements SideEffect {}

    /** The alternative to a higher CPU limit, and its cost. */
    record WithoutCpuLimit(QosClass from, QosClass to, int oomScoreAdj) implements SideEffect {}

    record RuntimeAdapts(AdaptiveRuntime runtime) implements SideEffect {}

    record PodNeedsMore(ResourceSetting setting) implements SideEffect {}
}
