package io.kubepods.oom.counters;

import io.kubepods.linux.cgroup.Cgroup;
import io.kubepods.linux.cgroup.CgroupFile;
import io.kubepods.linux.cgroup.Value;
import io.kubepods.measure.node.ContainerState;
import org.jspecify.annotations.Nullable;

/** The last known memory settings of one cgroup. They are kept, because the cgroup is often removed before its kills are recorded. */
public final class CgroupLimits {
    final InnerLimit inner = new InnerLimit(); // used only for a container
    final UnattributedMemory unattributedMemory = new UnattributedMemory(); // used only for a pod

    private final Cgroup cgroup;
    private final @Nullable ContainerState container;
    private long memoryMax = Value.ABSENT;
    private long oomGroup = Value.ABSENT;

    CgroupLimits(Cgroup cgroup, @Nullable ContainerState container) {
        this.cgroup = cgroup;
        this.container = container;
    }

    /** Copies memory.max and memory.oom.group from the cgroup's last read. Keeps a value that this read lacks. */
    void takeLastRead() {
        long newMax = container == null
                ? cgroup.sample().single(CgroupFile.MEMORY_MAX)
                : container.limit(CgroupFile.MEMORY_MAX);
        memoryMax = newMax == Value.ABSENT ? memoryMax : newMax;
        long newGroup = container == null ? cgroup.sample().single(CgroupFile.MEMORY_OOM_GROUP) : container.oomGroup();
        oomGroup = newGroup == Value.ABSENT ? oomGroup : newGroup;
    }

    /** Returns memory.max; {@link Value#ABSENT} if it was never read. */
    public long memoryMax() {
        return memoryMax;
    }

    /** Returns memory.oom.group; {@link Value#ABSENT} if it was never read. */
    long oomGroup() {
        return oomGroup;
    }

    /** Returns the bytes of a pod that belonged to none of its containers at its last OOM; {@link Value#ABSENT} if unknown. */
    public long unattributedBytesAtOom() {
        return unattributedMemory.atOom();
    }
}
