package io.kubepods.model.kubelet;

import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Why a spec gives its QoS class.
 *
 * @param isPodLevel true if {@code spec.resources} decides, and not the containers
 * @param gap the first thing that keeps a Burstable pod from being Guaranteed; null for the other classes
 */
public record QosReason(
        QosClass qos, boolean isPodLevel, @Nullable Gap gap) {
    public enum Kind {
        NO_CPU_LIMIT,
        NO_MEMORY_LIMIT,
        CPU_REQUEST_DIFFERS,
        MEMORY_REQUEST_DIFFERS
    }

    /** A missing limit, or a request that differs from it. The container is "" for {@code spec.resources}. */
    public record Gap(Kind kind, String container, Resources resources) {}

    public static QosReason of(PodSpec pod) {
        QosClass qos = QosClass.computed(pod);
        boolean isPodLevel = pod.resources() != null;
        Optional<Gap> gap = isPodLevel
                ? findGap("", pod.podLevel())
                : pod.allContainers()
                        .flatMap(each -> findGap(each.name(), each.resources()).stream())
                        .findFirst();
        return new QosReason(qos, isPodLevel, qos == QosClass.BURSTABLE ? gap.orElseThrow() : null);
    }

    private static Optional<Gap> findGap(String container, Resources resources) {
        return Optional.ofNullable(kindOfGap(resources.requests(), resources.limits()))
                .map(kind -> new Gap(kind, container, resources));
    }

    private static @Nullable Kind kindOfGap(ResourceAmounts requests, ResourceAmounts limits) {
        if (!limits.hasCpu() || !limits.hasMemory()) {
            return limits.hasCpu() ? Kind.NO_MEMORY_LIMIT : Kind.NO_CPU_LIMIT;
        }
        ResourceAmounts cpuLimit = limits.only(/* cpu= */ true, /* memory= */ false);
        if (!requests.only(/* cpu= */ true, /* memory= */ false).sameAs(cpuLimit)) {
            return Kind.CPU_REQUEST_DIFFERS;
        }
        return requests.sameAs(limits) ? null : Kind.MEMORY_REQUEST_DIFFERS;
    }
}
