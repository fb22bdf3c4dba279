package io.kubepods.advice;

import io.kubepods.kubelet.QosClass;
import io.kubepods.procfs.AdaptiveRuntime;

/** Something else that changes with the recommended values. */
public sealed interface SideEffect {
    record BecomesBurstable(QosClass from) implements SideEffect {}

    record RuntimeAdapts(AdaptiveRuntime runtime) implements SideEffect {}

    record PodNeedsMore(ResourceSetting setting) implements SideEffect {}
}
