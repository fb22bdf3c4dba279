package io.kubepods.sampler;

import io.kubepods.linux.cgroup.Cgroup;
import io.kubepods.measure.node.PodState;
import java.util.List;

/** Follows a sampler. Each method runs under the sampler's lock, after the counters are up to date, and must not throw. */
public interface SamplerListener {
    SamplerListener NONE = new SamplerListener() {};

    /** A steady tick must allocate nothing. */
    default void afterTick(long now) {}

    default void afterSample(long now) {}

    /** @param pods those whose cgroups or descriptions have changed */
    default void afterPodsChanged(List<PodState> pods) {}

    /** The model still has the cgroup, but its files are gone. */
    default void beforeRemoval(Cgroup cgroup, long now) {}
}
