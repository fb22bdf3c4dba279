package io.kubepods.oom;

import io.kubepods.linux.cgroup.Cgroup;
import io.kubepods.linux.cgroup.CgroupName;
import io.kubepods.linux.cgroup.MemoryStat;
import io.kubepods.linux.cgroup.Value;
import java.util.List;

/**
 * Memory of a pod that belongs to none of its containers: files in memory volumes that a deleted container has written. They stay charged to
 * the deleted cgroup, and the pod's {@code shmem} in memory.stat still includes them.
 *
 * <p>An object remembers how much it was when one pod last reached its limit.
 */
public final class UnattributedMemory {
    /** A smaller part of the pod's limit does not change whose limit is hit. The kernel's own data takes a few MiB. */
    private static final int PARTS_OF_LIMIT = 8;

    /** When the pod's newest container was created. */
    private long atStart = Value.ABSENT;

    /** When the pod last reached its limit; {@link Value#ABSENT} if unknown, or if it has not. */
    private long atOom = Value.ABSENT;

    /** Returns the bytes by the files that were read last; {@link Value#ABSENT} if memory.stat of the pod or a container is not known. */
    public static long of(Cgroup pod) {
        long left = files(pod);
        List<Cgroup> children = pod.children();
        for (int i = 0; i < children.size() && left != Value.ABSENT; i++) {
            Cgroup child = children.get(i);
            if (child.role() == CgroupName.Role.CONTAINER) {
                long own = files(child);
                left = own == Value.ABSENT ? Value.ABSENT : Math.max(0, left - own); // read at different moments
            }
        }
        return left;
    }

    /** Page cache of deleted containers stays charged too, but is reclaimed before an OOM. */
    private static long files(Cgroup cgroup) {
        return cgroup.sample().memoryStat(MemoryStat.SHMEM);
    }

    /** Returns true if the pod reaches its limit clearly before its containers use as much. */
    public static boolean isLarge(long bytes, long podLimit) {
        return Value.isNumber(bytes) && Value.isNumber(podLimit) && bytes >= podLimit / PARTS_OF_LIMIT;
    }

    long atOom() {
        return atOom;
    }

    /** True if a container was created in the pod, or the pod's limit was hit. */
    static boolean isNeeded(CgroupOomCounters pod) {
        return Value.isNumber(pod.limits.memoryMax()) && (hasNewContainer(pod) || pod.localOoms.isRising());
    }

    private static boolean hasNewContainer(CgroupOomCounters pod) {
        for (int i = 0; i < pod.children().size(); i++) {
            if (pod.children().get(i).isInFirstTick()) {
                return true;
            }
        }
        return false;
    }

    /**
     * Call after memory.stat of the pod and its containers was read. After a kill, the files of the killed container belong to no container
     * either, and files may have been deleted since the container was created. The smaller value is therefore the one at the time of the OOM.
     */
    void update(CgroupOomCounters pod) {
        long current = of(pod.cgroup);
        if (pod.localOoms.isRising()) {
            atOom = Math.min(atStart, current);
        }
        if (hasNewContainer(pod)) {
            atStart = current;
        }
    }
}
