package io.kubepods.diagnosis.sizing;

import static java.util.Objects.requireNonNullElse;

import io.kubepods.model.kubelet.PodSpec;
import io.kubepods.model.kubelet.Resource;
import io.kubepods.model.kubelet.Resources;
import org.jspecify.annotations.Nullable;

/**
 * A request or a limit in a pod's spec.
 *
 * @param container the container with the problem; null for a problem of the whole pod
 * @param isOfPod true for the pod's own spec.resources
 */
public record Field(@Nullable String container, Resource resource, boolean isLimit, boolean isOfPod) {
    /** Returns this field's value in the spec; {@link Quantities#ABSENT} if the spec does not set it. */
    long in(PodSpec spec) {
        Resources resources = isOfPod
                ? spec.podLevel()
                : spec.container(requireNonNullElse(container, "")).resources();
        return isLimit ? resource.limit(resources) : resource.request(resources);
    }
}
