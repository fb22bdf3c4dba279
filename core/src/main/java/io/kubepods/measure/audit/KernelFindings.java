package io.kubepods.measure.audit;

import io.kubepods.linux.cgroup.Cgroup;
import io.kubepods.linux.cgroup.CgroupFile;
import io.kubepods.linux.cgroup.CgroupSample;
import io.kubepods.linux.cgroup.MemoryStat;
import io.kubepods.linux.cgroup.Value;
import io.kubepods.measure.audit.Audit.Verdict;
import io.kubepods.model.kubelet.ContainerSpec;
import io.kubepods.model.kubelet.KubeletConfig;

/** Finds problems in the kernel's files of a container. Call after they were read and compared with the spec. */
final class KernelFindings {
    /** A memory limit is far above the request if it is at least this many times as large. */
    private static final int FAR_ABOVE_FACTOR = 4;

    private KernelFindings() {}

    /**
     * Updates the container's findings.
     *
     * @param overcommitted true if the pods' memory limits exceed the node's memory
     * @param recursive true if cgroups pass their memory protection on to their children
     */
    static void update(AuditedContainer container, NodeFacts node, boolean overcommitted, boolean recursive) {
        container.audit().set(Finding.OOM_GROUP_RESET, isOomGroupReset(container.audit()));
        container.audit().set(Finding.STALE_MEMORY_QOS, hasStaleMemoryQos(container, node));
        container.audit().set(Finding.MEMORY_PROTECTION_BROKEN, isProtectionBroken(container, recursive));
        container.audit().set(Finding.MEMORY_MIN_EQUALS_MAX, isMinAtMaxWithMuchCache(container));
        container.audit().set(Finding.LIMIT_FAR_ABOVE_REQUEST, overcommitted && container.audit().hasFarLimit);
    }

    private static boolean isOomGroupReset(Audit audit) {
        return audit.verdict(EnforcedFile.MEMORY_OOM_GROUP) == Verdict.DRIFT
                && audit.value(EnforcedFile.MEMORY_OOM_GROUP) == 0;
    }

    private static boolean hasStaleMemoryQos(AuditedContainer container, NodeFacts node) {
        KubeletConfig config = node.config();
        if (config == null || config.memoryQos()) {
            return false;
        }
        Audit audit = container.audit();
        return isPositive(audit.value(EnforcedFile.MEMORY_HIGH))
                || isPositive(audit.value(EnforcedFile.MEMORY_LOW))
                || isPositive(audit.value(EnforcedFile.MEMORY_MIN));
    }

    private static boolean isPositive(long value) {
        return Value.isNumber(value) && value > 0;
    }

    /**
     * Returns true if an ancestor has a lower memory.min or memory.low, which caps the container's protection. The root
     * needs no protection. If protection is passed on, only the ancestor directly below the root counts, because the
     * others can be protected by more than their own files say.
     */
    private static boolean isProtectionBroken(AuditedContainer container, boolean recursive) {
        long min = container.audit().value(EnforcedFile.MEMORY_MIN);
        long low = container.audit().value(EnforcedFile.MEMORY_LOW);
        if (!isPositive(min) && !isPositive(low)) {
            return false;
        }
        for (Cgroup above = container.cgroup().parent();
                above != null && above.parent() != null;
                above = above.parent()) {
            boolean isDecisive = !recursive || above.parent().parent() == null;
            CgroupSample sample = above.sample();
            if (isDecisive
                    && (isParentLower(sample.single(CgroupFile.MEMORY_MIN), min)
                            || isParentLower(sample.single(CgroupFile.MEMORY_LOW), low))) {
                return true;
            }
        }
        return false;
    }

    private static boolean isParentLower(long ofParent, long own) {
        return isPositive(own) && ofParent != Value.ABSENT && ofParent < own;
    }

    private static boolean isMinAtMaxWithMuchCache(AuditedContainer container) {
        long max = container.audit().value(EnforcedFile.MEMORY_MAX);
        CgroupSample sample = container.cgroup().sample();
        long cache = sample.memoryStat(MemoryStat.ACTIVE_FILE) + sample.memoryStat(MemoryStat.INACTIVE_FILE);
        return isPositive(max) && container.audit().value(EnforcedFile.MEMORY_MIN) == max && cache >= max / 2;
    }

    static boolean isLimitFarAboveRequest(ContainerSpec container) {
        long limit = container.limits().memoryBytes();
        return limit > 0
                && limit / FAR_ABOVE_FACTOR >= Math.max(0, container.requests().memoryBytes());
    }
}
