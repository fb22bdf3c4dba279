package io.kubepods.model.kubelet;

/** Computes the values of the memory controller's files from a spec, as the kubelet and the kernel do. All values are in bytes. */
public final class Memory {
    /** The default of the kubelet's memoryThrottlingFactor. */
    public static final double DEFAULT_THROTTLING_FACTOR = 0.9;

    /** arm64 has pages of up to 64 KiB. */
    private static final long LARGEST_PAGE_BYTES = 65_536;

    /** A computed threshold above one tenth of the memory probably includes reservations. */
    private static final int MAX_THRESHOLD_DIVISOR = 10;

    private Memory() {}

    /** Rounds down to whole pages, as the kernel does for memory.max and similar files (page_counter_memparse of mm/page_counter.c, 6.18). */
    public static long wholePages(long bytes, long pageSize) {
        return bytes / pageSize * pageSize;
    }

    /**
     * Returns memory.high of a container with MemoryQoS (generateLinuxContainerResources of
     * pkg/kubelet/kuberuntime/kuberuntime_container_linux.go, 1.27 to 1.36). For example, a request of 100 MiB, a limit
     * of 200 MiB and a factor of 0.9 give 190 MiB.
     *
     * @param request 0 for none
     * @param limit 0 for none
     * @param allocatable used if there is no limit: the machine's memory minus the reservations for the system and the kubelet; 0 if unknown
     * @return 0 if the kubelet does not write the file
     */
    public static long high(long request, long limit, long allocatable, double factor, long pageSize) {
        if (request == limit) {
            return 0;
        }
        long base = limit != 0 ? limit : allocatable;
        long high = wholePages((long) Math.floor(request + (base - request) * factor), pageSize);
        return high > request ? high : 0;
    }

    /**
     * Returns memory.swap.max of a container with LimitedSwap, before the kernel rounds it to pages. The container gets
     * the share of the machine's swap space that its request has of the machine's memory (calcSwapForBurstablePods of
     * pkg/kubelet/kuberuntime).
     */
    public static long limitedSwap(long request, long memory, long swap) {
        return memory <= 0 || request > memory ? 0 : (long) ((double) request / memory * swap);
    }

    /**
     * True if a container may use swap with LimitedSwap (GetContainerSwapBehavior, Kubernetes 1.28 to 1.36). The pod must be Burstable, and
     * the container must have a memory request or limit that differ from each other. Since 1.31 the pod must not be critical.
     */
    public static boolean maySwap(PodSpec pod, ContainerSpec container) {
        ResourceAmounts requests = container.resources().requests();
        ResourceAmounts limits = container.resources().limits();
        ResourceAmounts memoryLimit = limits.only(/* cpu= */ false, /* memory= */ true);
        return QosClass.of(pod) == QosClass.BURSTABLE
                && (requests.hasMemory() || limits.hasMemory())
                && !requests.only(/* cpu= */ false, /* memory= */ true).sameAs(memoryLimit);
    }

    /**
     * The memory from which the kubelet subtracts the working set for memory.available. A threshold in percent refers to it too. With the
     * feature gate HugepageAwareEviction, huge pages do not count (adjustForHugePages of pkg/kubelet/server/stats/summary.go, 1.37).
     */
    public static long evictionCapacity(NodeStatus node, long total) {
        KubeletConfig config = node.config();
        boolean withoutHugePages = config == null
                ? node.kubeletMinor() >= KubeletConfig.HUGEPAGE_AWARE_SINCE
                : config.hugepageAwareEviction();
        return withoutHugePages ? Math.max(0, total - node.hugePages()) : total;
    }

    /**
     * Returns the available memory below which the kubelet evicts pods. If its configuration is unknown, this is
     * memory.max of kubepods minus allocatable memory and huge pages (node_container_manager_linux.go).
     *
     * <p>If node allocatable is not enforced, memory.max of kubepods is the machine's memory, and that difference includes what is
     * reserved for the system and the kubelet. The threshold is unknown if that is likely.
     *
     * @param total the machine's memory; 0 or negative if unknown
     * @param kubepodsLimit memory.max of kubepods; {@link Long#MAX_VALUE} for none, negative if unknown
     * @return bytes; 0 for never, -1 if unknown
     */
    public static long evictionThreshold(NodeStatus node, long total, long kubepodsLimit) {
        KubeletConfig config = node.config();
        if (config != null) {
            return total > 0 ? config.evictionThreshold(evictionCapacity(node, total)) : Quantities.ABSENT;
        }
        long allocatable = node.allocatable().memoryBytes();
        if (allocatable <= 0 || kubepodsLimit < 0 || kubepodsLimit == Long.MAX_VALUE) {
            return Quantities.ABSENT;
        }
        long threshold = Math.max(0, kubepodsLimit - allocatable - node.hugePages());
        boolean mayBeUnenforced = total > 0 && kubepodsLimit >= wholePages(total, LARGEST_PAGE_BYTES);
        boolean mayIncludeReserved = threshold > total / MAX_THRESHOLD_DIVISOR
                || node.allocatable().cpuMillis() < node.capacity().cpuMillis();
        return mayBeUnenforced && mayIncludeReserved ? Quantities.ABSENT : threshold;
    }

    /**
     * The memory that the kubelet reserves for everything outside of pods: systemReserved and kubeReserved. If its configuration is unknown,
     * this is the part of the machine's memory that memory.max of kubepods withholds from pods.
     *
     * @param total the machine's memory; 0 or negative if unknown
     * @param kubepodsLimit memory.max of kubepods; {@link Long#MAX_VALUE} for none, negative if unknown
     * @param threshold the result of {@link #evictionThreshold}
     * @return bytes; -1 if unknown
     */
    public static long reserved(NodeStatus node, long total, long kubepodsLimit, long threshold) {
        KubeletConfig config = node.config();
        if (config != null) {
            return Math.max(0, config.reserved().memoryBytes());
        }
        if (total <= 0 || kubepodsLimit < 0) {
            return Quantities.ABSENT;
        }
        boolean isEnforced = kubepodsLimit < wholePages(total, LARGEST_PAGE_BYTES);
        if (isEnforced) {
            return total - kubepodsLimit;
        }
        return threshold < 0 ? Quantities.ABSENT : 0;
    }

    /**
     * The memory left until the kubelet evicts pods. The kubelet has two signals: memory.available, and allocatableMemory.available, which
     * is memory.max of kubepods minus its working set. The second one exists if node allocatable is enforced, and has only the hard threshold
     * (addAllocatableThresholds and makeSignalObservations of pkg/kubelet/eviction/helpers.go, 1.36).
     *
     * @param threshold the result of {@link #evictionThreshold}
     * @param available memory.available; negative if unknown
     * @param kubepodsLimit memory.max of kubepods; {@link Long#MAX_VALUE} for none, negative if unknown
     * @param kubepodsWorkingSet negative if unknown
     * @return bytes; 0 if eviction is due, -1 if unknown or if the kubelet never evicts
     */
    public static long untilEviction(
            NodeStatus node, long threshold, long available, long kubepodsLimit, long kubepodsWorkingSet) {
        if (threshold <= 0 || available < 0) {
            return Quantities.ABSENT;
        }
        long leftBytes = available - threshold;
        KubeletConfig config = node.config();
        long hardThreshold = threshold;
        if (config != null) {
            hardThreshold = config.enforcePods() ? config.evictionHard().of(kubepodsLimit) : 0;
        }
        if (hardThreshold > 0 && kubepodsLimit >= 0 && kubepodsWorkingSet >= 0) {
            leftBytes = Math.min(leftBytes, kubepodsLimit - kubepodsWorkingSet - hardThreshold);
        }
        return Math.max(0, leftBytes);
    }
}
