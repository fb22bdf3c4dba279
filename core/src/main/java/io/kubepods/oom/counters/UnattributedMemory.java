package io.kubepods.oom.counters;

import io.kubepods.linux.cgroup.Cgroup;
import io.kubepods.linux.cgroup.CgroupName;
import io.kubepods.linux.cgroup.MemoryStat;
import io.kubepods.linux.cgroup.Value;
import java.util.List;

/**
 * Memory of a pod that belongs to none of its containers: files in memory volumes that a deleted container has written. They stay charged to
 * the deleted cgroup, and the pod's {@code shmem} in memory.stat still includes them.
 *
 * <p>For example, a pod with 300 MiB of shmem whose only container has 100 MiB has 200 MiB of such memory. An object
 * remembers the amount at the time when one pod last reached its limit.
 */
public final class UnattributedMemory {
    /** Less than 1/8 of the pod's limit does not change whose limit is hit. The kernel's own data takes a few MiB. */
    private static final int PARTS_OF_LIMIT = 8;

    /** The amount when the pod's newest container was created. */
    private long bytesAtStart = Value.ABSENT;

    /** The amount when the pod last reached its limit; {@link Value#ABSENT} if it is unknown, or there was no OOM. */
    private long bytesAtOom = Value.ABSENT;

    /** Returns the pod's shmem minus its containers', as last read; {@link Value#ABSENT} if one of them is unknown. */
    public static long of(Cgroup pod) {
        long leftBytes = shmemBytes(pod);
        List<Cgroup> children = pod.children();
        for (int i = 0; i < children.size() && leftBytes != Value.ABSENT; i++) {
            Cgroup child = children.get(i);
            if (child.role() == CgroupName.Role.CONTAINER) {
                long ownBytes = shmemBytes(child);
                // The difference can be negative, because the files are read at different moments.
                leftBytes = ownBytes == Value.ABSENT ? Value.ABSENT : Math.max(0, leftBytes - ownBytes);
            }
        }
        return leftBytes;
    }

    /** Returns shmem. Other page cache of deleted containers stays charged too, but is reclaimed before an OOM. */
    private static long shmemBytes(Cgroup cgroup) {
        return cgroup.sample().memoryStat(MemoryStat.SHMEM);
    }

    /** True if the bytes are at least 1/8 of the limit, so that the pod reaches it clearly before its containers do. */
    public static boolean isLarge(long bytes, long podLimit) {
        return Value.isNumber(bytes) && Value.isNumber(podLimit) && bytes >= podLimit / PARTS_OF_LIMIT;
    }

    long atOom() {
        return bytesAtOom;
    }

    /**
     * Updates both amounts. Call after memory.stat of the pod and its containers was read. After a kill, the killed
     * container's files belong to no container either, and files may have been deleted since that container was
     * created. So the smaller of the two values is the one at the time of the OOM.
     */
    void update(Cgroup pod, boolean hasHitLimit, boolean hasNewContainer) {
        long currentBytes = of(pod);
        if (hasHitLimit) {
            bytesAtOom = Math.min(bytesAtStart, currentBytes);
        }
        if (hasNewContainer) {
            bytesAtStart = currentBytes;
        }
    }
}
