package io.kubepods.oom.log;

import java.util.List;

/**
 * What the kernel log says about one OOM in a pod.
 *
 * @param containerId "" if the victim was in no container of the pod
 * @param kills the killed processes, as many as memory.events counts. The first is the one that the kernel chose. The
 *     list grows while the lines of a group kill arrive
 * @param tick the number of the tick that has read the first kill
 * @param nanos the monotonic time of the first kill
 */
public record OomReport(String podUid, String containerId, List<OomKill> kills, long tick, long nanos) {
    public OomKill victim() {
        return kills.getFirst();
    }

    /** True if the kernel has killed a whole cgroup. It then prints the victim twice, and each other process once. */
    public boolean isGroupKill() {
        return kills.size() > 1;
    }
}
