package io.kubepods.model.kubelet;

/**
 * The settings of the kubelet that affect the files of pods (its /configz, or kubelet.config.k8s.io/v1beta1).
 *
 * @param cpuCfsQuota cpuCFSQuota: true if CPU limits are enforced
 * @param cpuCfsQuotaPeriod cpuCFSQuotaPeriod, in microseconds
 * @param exclusiveCpus true if cpuManagerPolicy is static
 * @param memoryQos the feature gate MemoryQoS
 * @param memoryThrottlingFactor NaN if it is not set
 * @param tieredReservation true if memoryReservationPolicy is TieredReservation (1.36)
 * @param limitedSwap true if memorySwap.swapBehavior is LimitedSwap
 * @param singleProcessOomKill singleProcessOOMKill (1.32)
 * @param enforcePods true if enforceNodeAllocatable contains pods
 * @param reserved the sum of systemReserved and kubeReserved
 * @param evictionHard memory.available of evictionHard
 * @param evictionSoft memory.available of evictionSoft
 * @param hugepageAwareEviction the feature gate HugepageAwareEviction
 */
public record KubeletConfig(
        boolean cpuCfsQuota,
        long cpuCfsQuotaPeriod,
        boolean exclusiveCpus,
        boolean memoryQos,
        double memoryThrottlingFactor,
        boolean tieredReservation,
        boolean limitedSwap,
        boolean singleProcessOomKill,
        boolean enforcePods,
        Quantities reserved,
        EvictionThreshold evictionHard,
        EvictionThreshold evictionSoft,
        boolean hugepageAwareEviction) {
    /** The first minor version of Kubernetes with the feature gate HugepageAwareEviction, as beta and on. */
    public static final int HUGEPAGE_AWARE_SINCE = 37;

    /**
     * Returns the available bytes below which the kubelet evicts pods; 0 for never. That is the higher of both
     * thresholds. The kubelet waits for evictionSoftGracePeriod if only the soft one is reached.
     */
    public long evictionThreshold(long capacity) {
        return Math.max(evictionHard.of(capacity), evictionSoft.of(capacity));
    }

    /**
     * The memory that all pods together may use: memory.max of kubepods (pkg/kubelet/cm/node_container_manager_linux.go, 1.30 to 1.36).
     * Neither the eviction threshold nor huge pages are subtracted.
     */
    public long allocatableMemory(long capacity) {
        return Math.max(0, capacity - Math.max(0, reserved.memoryBytes()));
    }
}
