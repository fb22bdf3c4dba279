package io.kubepods.measure.audit;

import io.kubepods.model.kubelet.ContainerSpec;
import io.kubepods.model.kubelet.PodSpec;
import io.kubepods.model.kubelet.QosClass;
import io.kubepods.model.kubelet.ResourceAmounts;
import java.util.EnumSet;
import java.util.Set;

/** Finds problems in a container's spec that do not depend on the node. */
public final class SpecFindings {
    private static final long MEGA = 1_000_000;
    private static final long MEBI = 1L << 20;
    private static final long THOUSAND = 1_000;

    /** The smallest number of megabytes that is taken for mistyped mebibytes because it is round. */
    private static final long MIN_ROUND_MEGABYTES = 64;

    private static final long MIN_CPU_LIMIT_MILLIS = 10;
    private static final long MILLIS_PER_CORE = 1_000;

    private SpecFindings() {}

    /** Returns the findings for a container of the pod. An ephemeral container has no resources, and so no findings. */
    public static Set<Finding> of(PodSpec pod, ContainerSpec container) {
        Set<Finding> found = EnumSet.noneOf(Finding.class);
        if (pod.resize().isUnderWay()) {
            return found; // requests are still the old ones, limits are already the new ones
        }
        long limitMillis = container.limits().cpuMillis();
        if (limitMillis > 0 && limitMillis < MIN_CPU_LIMIT_MILLIS) {
            found.add(Finding.CPU_LIMIT_BELOW_10M);
        }
        if (limitMillis > MILLIS_PER_CORE && limitMillis % MILLIS_PER_CORE != 0) {
            found.add(Finding.FRACTIONAL_CPU_LIMIT);
        }
        if (isInMegabytes(container)) {
            found.add(Finding.MEMORY_LIMIT_IN_MEGABYTES);
        }
        boolean isOfPod = pod.allContainers().anyMatch(container::equals); // an ephemeral container is not
        if (isOfPod && pod.resources() == null && QosClass.computed(pod) == QosClass.BURSTABLE) {
            if (isOnlyObstacleToGuaranteed(pod, container)) {
                found.add(Finding.SIDECAR_DEMOTES_POD);
            } else if (lacksCpuOnly(pod, container)) {
                found.add(Finding.ONLY_CPU_MISSING_FROM_GUARANTEED);
            }
        }
        return found;
    }

    /** True if the limit is in megabytes but mebibytes were probably meant: the number is typical for them, or the request uses them. */
    private static boolean isInMegabytes(ContainerSpec container) {
        long limit = container.limits().memoryBytes();
        long request = container.requests().memoryBytes();
        if (limit <= 0 || limit % MEGA != 0 || limit % MEBI == 0) {
            return false;
        }
        boolean isRequestInMebibytes = request > 0 && request % MEBI == 0;
        return isRoundInMegabytes(limit) || isRoundInMegabytes(request) || isRequestInMebibytes;
    }

    /** True for 128M, 192M, 512M: a power of two, or three times one. False for 8G, which may be meant as it is. */
    private static boolean isRoundInMegabytes(long bytes) {
        long megabytes = bytes / MEGA;
        long oddFactor = megabytes >> Long.numberOfTrailingZeros(megabytes);
        boolean isTypicalNumber = megabytes >= MIN_ROUND_MEGABYTES && (oddFactor == 1 || oddFactor == 3);
        return bytes % MEGA == 0 && isTypicalNumber && megabytes % THOUSAND != 0;
    }

    /** True if only this container keeps the pod from being Guaranteed. The first container does not count as a sidecar. */
    private static boolean isOnlyObstacleToGuaranteed(PodSpec pod, ContainerSpec container) {
        return !container.equals(pod.containers().getFirst())
                && !isGuaranteed(container)
                && pod.allContainers().allMatch(other -> other.equals(container) || isGuaranteed(other));
    }

    /** True if the pod is not Guaranteed only because this container, and perhaps others, have no CPU request and limit. */
    private static boolean lacksCpuOnly(PodSpec pod, ContainerSpec container) {
        return saysNothingOfCpu(container)
                && pod.allContainers()
                        .allMatch(each ->
                                hasGuaranteedMemory(each) && (saysNothingOfCpu(each) || hasGuaranteedCpu(each)));
    }

    private static boolean saysNothingOfCpu(ContainerSpec container) {
        return !container.resources().requests().hasCpu()
                && !container.resources().limits().hasCpu();
    }

    private static boolean isGuaranteed(ContainerSpec container) {
        return requestsEqualLimits(container, /* cpu= */ true, /* memory= */ true);
    }

    private static boolean hasGuaranteedCpu(ContainerSpec container) {
        return requestsEqualLimits(container, /* cpu= */ true, /* memory= */ false);
    }

    private static boolean hasGuaranteedMemory(ContainerSpec container) {
        return requestsEqualLimits(container, /* cpu= */ false, /* memory= */ true);
    }

    /** True if the container has limits and its requests equal them. A missing request defaults to the limit. */
    private static boolean requestsEqualLimits(ContainerSpec container, boolean cpu, boolean memory) {
        ResourceAmounts limits = container.resources().limits();
        ResourceAmounts requests = limits.replacedBy(container.resources().requests());
        return (!cpu || limits.hasCpu())
                && (!memory || limits.hasMemory())
                && requests.only(cpu, memory).sameAs(limits.only(cpu, memory));
    }
}
