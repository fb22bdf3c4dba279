package io.kubepods.diagnosis.alert;

import static java.util.Objects.requireNonNullElse;

import io.kubepods.diagnosis.problems.Problem;
import io.kubepods.diagnosis.problems.Trait;
import io.kubepods.model.kubelet.PodResources;
import io.kubepods.model.kubelet.PodSpec;
import io.kubepods.model.kubelet.Quantities;
import io.kubepods.model.kubelet.QuantityText;
import io.kubepods.model.kubelet.Resource;
import org.jspecify.annotations.Nullable;

/**
 * The limits of one resource in a pod's spec, in millicores or bytes. Absent ones are negative. The components are
 * stored in the state file.
 *
 * @param resource {@link Problem#CPU}, {@link Problem#MEMORY}, or "" if no limit matters
 * @param isOwnLimit true if a change of the pod's limit is ignored, because other containers change it too. Null counts as false
 */
public record SpecLimits(
        String resource,
        String container,
        long ofContainer,
        long ofPod,
        @Nullable Boolean isOwnLimit) {
    static final SpecLimits NONE = new SpecLimits("", "", Quantities.ABSENT, Quantities.ABSENT, null);

    static SpecLimits of(Problem problem, PodSpec spec) {
        boolean isOwn = problem.container() != null
                && problem.raise().filter(raise -> !raise.isOfPod()).isPresent();
        return of(
                problem.has(Trait.OF_NODE) ? "" : requireNonNullElse(problem.resource(), ""),
                requireNonNullElse(problem.container(), ""),
                isOwn,
                spec);
    }

    private static SpecLimits of(String resource, String container, boolean isOwnLimit, PodSpec spec) {
        if (resource.isEmpty() || !spec.isKnown()) {
            return new SpecLimits("", container, Quantities.ABSENT, Quantities.ABSENT, null);
        }
        Resource kind = resource.equals(Problem.CPU) ? Resource.CPU : Resource.MEMORY;
        return new SpecLimits(
                resource,
                container,
                kind.limit(spec.container(container).resources()),
                kind.in(PodResources.of(spec).limits()),
                isOwnLimit);
    }

    /** True if the spec now has other limits. False during a resize, because the kernel may still have the old ones. */
    boolean differFrom(PodSpec spec) {
        SpecLimits current = of(resource, container, /* isOwnLimit= */ false, spec);
        boolean podMatters = !Boolean.TRUE.equals(isOwnLimit) || ofContainer <= 0;
        return spec.isKnown()
                && !spec.resize().isUnderWay()
                && (current.ofContainer != ofContainer || (podMatters && current.ofPod != ofPod));
    }

    /** Returns the pod's or the container's limit as in a spec, such as {@code 500m}; "" if there is none. */
    String text(boolean isOfPod) {
        long limit = isOfPod ? ofPod : ofContainer;
        if (limit <= 0) {
            return "";
        }
        return resource.equals(Problem.CPU) ? QuantityText.milliCpu(limit) : QuantityText.bytes(limit);
    }
}
