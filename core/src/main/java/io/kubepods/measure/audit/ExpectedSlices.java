package io.kubepods.measure.audit;

import static io.kubepods.measure.audit.Expected.kubeletWeight;

import io.kubepods.measure.audit.Asked.Owner;
import io.kubepods.measure.audit.Asked.Setting;
import io.kubepods.model.kubelet.KubeletConfig;
import io.kubepods.model.kubelet.NodeStatus;
import java.util.ArrayList;
import java.util.List;

/** Computes the expected content of the files of kubepods and its two QoS slices, as {@link Expected} does for pods. */
final class ExpectedSlices {
    private ExpectedSlices() {}

    static List<Expectation> bestEffort() {
        return List.of(noQuota(), new Expectation(EnforcedFile.CPU_WEIGHT, null, NumberSet.of(1)));
    }

    /**
     * Returns the expected files of the burstable slice. The kubelet writes its weight every minute and before it creates a pod
     * (setCPUCgroupConfig of pkg/kubelet/cm/qos_container_manager_linux.go, 1.25 to 1.36).
     *
     * @param leastMillis the CPU requests of its pods, each rounded up to thousandths of a core, without those of terminating pods
     * @param mostMillis the same sum, including terminating pods and pods that have no cgroup yet
     */
    static List<Expectation> burstable(long leastMillis, long mostMillis) {
        return List.of(
                noQuota(),
                new Expectation(
                        EnforcedFile.CPU_WEIGHT,
                        new Asked(Setting.CPU_REQUEST, mostMillis, Owner.PODS),
                        NumberSet.of().orBetween(kubeletWeight(leastMillis), kubeletWeight(mostMillis))));
    }

    /**
     * Returns the expected files of kubepods (pkg/kubelet/cm/node_container_manager_linux.go, 1.30 to 1.36). Its memory.max is the
     * allocatable memory plus the eviction threshold and huge pages, or the whole memory if the kubelet does not enforce a limit.
     */
    static List<Expectation> kubepods(NodeStatus status, NodeFacts node) {
        List<Expectation> files = new ArrayList<>();
        files.add(noQuota());
        KubeletConfig config = node.config();
        boolean mayBeEnforced = config == null || config.enforcePods();
        boolean mayBeUnenforced = config == null || !config.enforcePods();
        long allocatableMillis = status.allocatable().cpuMillis();
        long capacityMillis = status.capacity().cpuMillis();
        if (allocatableMillis > 0 && capacityMillis > 0) {
            NumberSet weight = mayBeEnforced ? NumberSet.of(kubeletWeight(allocatableMillis)) : NumberSet.of();
            files.add(new Expectation(
                    EnforcedFile.CPU_WEIGHT,
                    new Asked(Setting.ALLOCATABLE_CPU, allocatableMillis),
                    mayBeUnenforced ? weight.or(kubeletWeight(capacityMillis)) : weight));
        }
        long allocatableBytes = status.allocatable().memoryBytes();
        if (config != null && node.memory() > 0) {
            long limit = config.enforcePods() ? config.allocatableMemory(node.memory()) : node.memory();
            files.add(new Expectation(
                    EnforcedFile.MEMORY_MAX,
                    new Asked(Setting.UNRESERVED_MEMORY, limit),
                    NumberSet.of(node.wholePages(limit))));
        } else if (allocatableBytes > 0 && node.memory() >= allocatableBytes) {
            files.add(new Expectation(
                    EnforcedFile.MEMORY_MAX,
                    new Asked(Setting.ALLOCATABLE_MEMORY, allocatableBytes),
                    NumberSet.of().orBetween(node.wholePages(allocatableBytes), node.memory())));
        }
        return files;
    }

    private static Expectation noQuota() {
        return new Expectation(EnforcedFile.CPU_MAX, null, new QuotaSet(0, 0, /* orMax= */ true));
    }
}
