package io.kubepods.alert;

import io.kubepods.diagnosis.Problem;
import io.kubepods.measure.needs.Resource;
import io.kubepods.model.kubelet.PodResources;
import io.kubepods.model.kubelet.PodSpec;
import io.kubepods.model.kubelet.Quantities;
import io.kubepods.model.kubelet.QuantityText;

/**
 * The limits of one resource in a pod's spec. Absent ones are negative. The components are stored in the state file.
 *
 * @param resource {@link Problem#CPU}, {@link Problem#MEMORY}, or "" if no limit matters
 */
public record SpecLimits(String resource, String container, long ofContainer, long ofPod) {
    static final SpecLimits NONE = new SpecLimits("", "", Quantities.ABSENT, Quantities.ABSENT);

    static SpecLimits of(String resource, String container, PodSpec spec) {
        if (resource.isEmpty() || !spec.isKnown()) {
            return NONE;
        }
        Resource kind = resource.equals(Problem.CPU) ? Resource.CPU : Resource.MEMORY;
        return new SpecLimits(
                resource,
                container,
                kind.limit(spec.container(container).resources()),
                kind.in(PodResources.of(spec).limits()));
    }

    boolean differFrom(PodSpec spec) {
        return spec.isKnown() && !equals(of(resource, container, spec));
    }

    /** Returns "" if there is no such limit. */
    String text(boolean isOfPod) {
        long limit = isOfPod ? ofPod : ofContainer;
        if (limit <= 0) {
            return "";
        }
        return resource.equals(Problem.CPU) ? QuantityText.milliCpu(limit) : QuantityText.bytes(limit);
    }
}
