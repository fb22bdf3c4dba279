package io.kubepods.linux.cgroup;

/** Receives the new and deleted cgroups of a {@link CgroupTree}. Descendants are reported as deleted before their parent. */
public interface CgroupListener {
    void appeared(Cgroup cgroup);

    void vanished(Cgroup cgroup);
}
