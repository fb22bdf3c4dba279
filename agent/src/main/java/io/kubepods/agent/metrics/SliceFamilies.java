package io.kubepods.agent.metrics;

import io.kubepods.agent.metrics.exposition.Family;
import io.kubepods.linux.cgroup.CgroupFile;
import io.kubepods.measure.audit.EnforcedFile;
import io.kubepods.measure.node.SliceState;
import java.util.EnumSet;
import java.util.List;

/**
 * Metric families of the kubelet's own cgroups: kubepods with all pods, and the QoS classes that have a cgroup.
 *
 * <pre>
 * kubepods_slice_memory_usage_bytes{slice="burstable"} 1.8446336E9
 * </pre>
 */
final class SliceFamilies {
    static final List<Family<SliceState>> ALL = all();

    private SliceFamilies() {}

    private static List<Family<SliceState>> all() {
        CgroupFamilies<SliceState> all = new CgroupFamilies<>("kubepods_slice_", "the slice", SliceState::cgroup);
        all.cpuWeight();
        all.pressure();
        all.memoryUsage();
        all.memoryLimit(slice -> slice.cgroup().sample().single(CgroupFile.MEMORY_MAX));
        all.memoryEvents((slice, key) -> slice.cgroup().sample().memoryEventsLocal(key));
        all.drift(
                SliceState::audit,
                EnumSet.of(EnforcedFile.CPU_MAX, EnforcedFile.CPU_WEIGHT, EnforcedFile.MEMORY_MAX),
                "its pods' specs for 90 s (the kubelet rewrites the file every minute)");
        return all.toList();
    }
}
