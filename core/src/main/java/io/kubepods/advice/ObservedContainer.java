package io.kubepods.advice;

import io.kubepods.kubelet.PodSpec;
import io.kubepods.procfs.AdaptiveRuntime;
import org.jspecify.annotations.Nullable;

/**
 * The input of a {@link Recommendation}.
 *
 * @param isHeldByPod true if the pod's CPU limit throttles the container
 * @param isHeldOnlyByPod true if the pod's CPU limit throttles the container, and its own does not
 */
public record ObservedContainer(
        String namespace,
        String pod,
        String name,
        PodSpec spec,
        String qosClass,
        Advice advice,
        @Nullable AdaptiveRuntime runtime,
        boolean isHeldByPod,
        boolean isHeldOnlyByPod) {}
