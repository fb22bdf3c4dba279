package io.kubepods.audit;

import io.kubepods.cgroup.Cgroup;
import io.kubepods.cgroup.CgroupFile;
import io.kubepods.cgroup.CpuMax;
import io.kubepods.kubelet.Pod;
import io.kubepods.procfs.InitProcess;
import org.jspecify.annotations.Nullable;

/** The state of a container that the {@link Auditor} reads. */
public interface AuditedContainer {
    Audit audit();

    AuditedPod pod();

    Cgroup cgroup();

    String name();

    Pod.@Nullable Container container();

    boolean isNamed();

    boolean isCurrent();

    @Nullable
    InitProcess init();

    CpuMax cpuMax();

    long limit(CgroupFile file);

    long oomGroup();
}
