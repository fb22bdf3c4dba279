/**
 * The cgroup v2 tree: which cgroups exist, what their names mean for every kubelet, driver and runtime, and one parser for each of the
 * kernel's files. {@link io.kubepods.linux.cgroup.CgroupReader} fills a {@link io.kubepods.linux.cgroup.CgroupSample} for each cgroup.
 *
 * <p>Objects with state are used by the thread that holds the sampler's lock.
 */
@NullMarked
package io.kubepods.linux.cgroup;

import org.jspecify.annotations.NullMarked;
