package io.kubepods.measure.audit;

import io.kubepods.linux.cgroup.Cgroup;
import io.kubepods.linux.cgroup.CgroupFile;
import io.kubepods.linux.cgroup.CpuMax;
import io.kubepods.linux.procfs.InitProcess;
import io.kubepods.model.kubelet.Pod;
import org.jspecify.annotations.Nullable;

/** The state of a container that the {@link Auditor} reads. */
public interface AuditedContainer {
    Audit audit();

    AuditedPod pod();

    Cgroup cgroup();

    String name();

    Pod.@Nullable Container container();

    boolean isNamed();

    /** Returns false if the API says that a newer instance has replaced this one. */
    boolean isCurrent();

    /** Returns the container's first process; null if none is visible. */
    @Nullable
    InitProcess init();

    CpuMax cpuMax();

    long limit(CgroupFile file);

    long oomGroup();
}
