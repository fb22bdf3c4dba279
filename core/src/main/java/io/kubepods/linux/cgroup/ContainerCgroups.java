package io.kubepods.linux.cgroup;

import org.jspecify.annotations.Nullable;

/**
 * The one or two cgroups of a container, and the limits that follow from both.
 *
 * <p>A container's own cgroup is its <i>scope</i>. crun creates an <i>inner</i> cgroup in the scope, with the same
 * limits and all the processes. Both levels are one container with one limit. Values that the kernel keeps per level
 * (quota, throttling) come from the level with the smaller quota, or from the inner one if the quotas are equal. Values
 * that include descendants, and cpu.weight, come from the scope.
 */
public abstract class ContainerCgroups {
    protected final Cgroup cgroup;
    private @Nullable Cgroup inner;

    protected ContainerCgroups(Cgroup cgroup) {
        this.cgroup = cgroup;
    }

    public Cgroup cgroup() {
        return cgroup;
    }

    /** The cgroup that crun creates below the container's own, with its processes in it; null for other runtimes. */
    public @Nullable Cgroup inner() {
        return inner;
    }

    public void setInner(@Nullable Cgroup found) {
        inner = found;
    }

    /** The cgroup that contains its processes. */
    public Cgroup processes() {
        return inner == null ? cgroup : inner;
    }

    /** Returns true if there are two levels, and reading the file failed at either. Its value is then unknown. */
    public boolean isPartlyUnreadable(CgroupFile file) {
        return inner != null
                && (inner.sample().isUnread(file) || cgroup.sample().isUnread(file));
    }

    /** The level with the smaller quota; the inner one if both are equal or there is no quota. */
    public Cgroup cpuLevel() {
        CpuMax outer = cgroup.sample().cpuMax();
        boolean isOuterStricter =
                outer.hasQuota() && !(processes().sample().cpuMax().cores() <= outer.cores());
        return isOuterStricter ? cgroup : processes();
    }

    public CpuMax cpuMax() {
        return isPartlyUnreadable(CgroupFile.CPU_MAX)
                ? CpuMax.UNKNOWN
                : cpuLevel().sample().cpuMax();
    }

    /** A limit of this container: the smaller value of the two levels. */
    public long limit(CgroupFile file) {
        if (isPartlyUnreadable(file)) {
            return Value.ABSENT;
        }
        long outer = cgroup.sample().single(file);
        long ofInner = processes().sample().single(file);
        if (ofInner == Value.ABSENT) {
            return outer;
        }
        return outer == Value.ABSENT ? ofInner : Math.min(ofInner, outer);
    }

    /** Returns memory.oom.group: 1 if either level has 1, because the kernel uses the highest cgroup that has 1. */
    public long oomGroup() {
        CgroupFile file = CgroupFile.MEMORY_OOM_GROUP;
        return isPartlyUnreadable(file)
                ? Value.ABSENT
                : Math.max(cgroup.sample().single(file), processes().sample().single(file));
    }

    /** cpu.max.burst of the level that has the quota, in microseconds. */
    public long cpuBurst() {
        return isPartlyUnreadable(CgroupFile.CPU_MAX)
                ? Value.ABSENT
                : cpuLevel().sample().single(CgroupFile.CPU_MAX_BURST);
    }

    /** Events at this container's own limit: the sum of both levels. */
    public long localEvents(MemoryEvents key) {
        if (isPartlyUnreadable(CgroupFile.MEMORY_EVENTS_LOCAL)) {
            return Value.ABSENT;
        }
        long outer = cgroup.sample().memoryEventsLocal(key);
        long ofInner = inner == null ? Value.ABSENT : inner.sample().memoryEventsLocal(key);
        if (ofInner == Value.ABSENT) {
            return outer;
        }
        return outer == Value.ABSENT ? ofInner : ofInner + outer;
    }

    /** The lowest CPU limit from this container up to the root, in cores; NaN if there is none. */
    public double effectiveCpuLimit() {
        return processes().leastCpuLimit();
    }
}
