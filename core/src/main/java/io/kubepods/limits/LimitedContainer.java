package io.kubepods.limits;

import io.kubepods.cgroup.Cgroup;

/** The state of a container that the {@link LimitsReader} reads. */
public interface LimitedContainer {
    Cgroup cgroup();

    /** The cgroup that contains its processes. */
    Cgroup processes();

    boolean isSandbox();
}
