package io.kubepods.measure.node;

import io.kubepods.linux.cgroup.Cgroup;
import io.kubepods.linux.cgroup.CgroupFile;
import io.kubepods.linux.cgroup.MemoryEvents;
import io.kubepods.linux.cgroup.Value;
import io.kubepods.linux.kernel.Recheck;

/**
 * Decides whether a scrape may leave out a pod's processes and threads. A pod is settled if its API object, its cgroups, its number of threads and its
 * OOM kills have been the same for a minute. It is still read in full once a minute, and if its memory has changed by a tenth,
 * which may change the order of OOM kills.
 */
final class Settling {
    /** Slightly less than a minute, because scrapes are never exactly on time. */
    private static final long MAX_AGE_NANOS = 55_000_000_000L;

    private static final long LONG_NANOS = 10 * Recheck.MINUTE;

    private final Recheck fullRead;
    private boolean isFullReadDue;
    private int revision = -1;
    private long threads;
    private long kills;
    private long bytesAtFullRead;
    private long changedAt;
    private long changedExceptThreadsAt;

    Settling(String podUid) {
        fullRead = new Recheck(podUid.hashCode());
    }

    /** Call once in a scrape, after the pod's own files were read. */
    boolean isSettled(PodState pod, long now) {
        Cgroup cgroup = pod.cgroup();
        long threadsNow = cgroup == null ? Value.ABSENT : cgroup.sample().single(CgroupFile.PIDS_CURRENT);
        long killsNow = cgroup == null ? Value.ABSENT : cgroup.sample().memoryEvents(MemoryEvents.OOM_KILL);
        boolean hasChanged = pod.revision != revision || killsNow != kills;
        if (hasChanged) {
            changedExceptThreadsAt = now;
        }
        if (hasChanged || threadsNow <= 0 || threadsNow != threads) {
            revision = pod.revision;
            threads = threadsNow;
            kills = killsNow;
            changedAt = now;
        }
        long bytes = cgroup == null ? 0 : Math.max(0, cgroup.sample().single(CgroupFile.MEMORY_CURRENT));
        isFullReadDue = fullRead.isDue(MAX_AGE_NANOS, now);
        boolean isSettled = !isFullReadDue
                && now - changedAt >= Recheck.MINUTE
                && Math.abs(bytes - bytesAtFullRead) <= bytesAtFullRead / 10;
        if (!isSettled) {
            bytesAtFullRead = bytes;
        }
        return isSettled;
    }

    /** True in one scrape a minute, also for a pod that is not settled. */
    boolean isFullReadDue() {
        return isFullReadDue;
    }

    /** True after ten minutes without a change. Threads do not count here, because many healthy programs keep starting some. */
    boolean isLongSettled(long now) {
        return revision >= 0 && now - changedExceptThreadsAt >= LONG_NANOS;
    }
}
