package io.kubepods.measure.limits;

import io.kubepods.linux.cgroup.Cgroup;

/** The state of a container that the {@link LimitsReader} reads. */
public interface LimitedContainer {
    Cgroup cgroup();

    /** The cgroup that contains its processes. */
    Cgroup processes();

    boolean isSandbox();
}
