/**
 * The cgroup v2 tree: which cgroups exist, what their names mean for every kubelet, driver and runtime, and one parser for each of the
 * kernel's files. {@link io.kubepods.linux.cgroup.CgroupReader} fills a {@link io.kubepods.linux.cgroup.CgroupSample} for each cgroup.
 *
 * <h2>Terms</h2>
 *
 * <ul>
 *   <li>A <em>tick</em> is one round of reads. A parameter {@code now} is its {@link System#nanoTime()}.
 *   <li>A <em>kubepods tree</em> is the kubelet's cgroup for all pods, with everything below it.
 *   <li>A <em>listing</em> reads one cgroup's subdirectories. A <em>walk</em> makes the listings that are due.
 *   <li>A cgroup is <em>left out</em> if it exists but is not in the agent's tree. An <em>abandoned</em> cgroup has no
 *       process, but was not deleted.
 *   <li>A <em>sample</em> has the values last read from a cgroup's files. A value is <em>fresh</em> until its file is
 *       written, or until it <em>expires</em> with age.
 *   <li>The <em>inner</em> cgroup is the second one that crun creates inside a container's own cgroup, the scope.
 * </ul>
 *
 * <h2>An example: a new container</h2>
 *
 * A node has 100 pods. The runtime creates a container in one of them, with a limit of 200m.
 *
 * <ol>
 *   <li>inotify reports a new directory in the pod. {@code CgroupWatches} marks the pod's listing as stale.
 *   <li>In the next tick, {@code CgroupTree} lists that pod, but not the other 99. It finds {@code cri-containerd-ID.scope} with inode 4711.
 *   <li>{@code CgroupName} parses the name as a container's. The heap has room, so {@code Overload} does not leave it out.
 *   <li>The tree adds a {@code Cgroup} with the id 4711, watches its directory, and tells the listener.
 *   <li>A caller asks {@code CgroupReader} for cpu.stat and cpu.max. The sample then has a quota of 20,000 µs in each period of 100,000 µs.
 *   <li>If it asks again, only cpu.stat is read. cpu.max is skipped until inotify reports a write, or for at most five minutes.
 *   <li>The runtime deletes the directory. The pod's next listing lacks inode 4711, so the tree removes the cgroup and its watch.
 * </ol>
 *
 * <p>Objects with state are used by the thread that holds the sampler's lock.
 */
@NullMarked
package io.kubepods.linux.cgroup;

import org.jspecify.annotations.NullMarked;
