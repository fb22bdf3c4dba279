package io.kubepods.measure.readers;

import io.kubepods.linux.cgroup.Cgroup;
import io.kubepods.linux.cgroup.CgroupFile;
import io.kubepods.linux.cgroup.CgroupSample;
import io.kubepods.measure.throttling.ThrottleWindow;

/** Decides when the CPU limit of a pod or container is read although inotify has reported no write. */
final class CpuLimitReads {
    static final CgroupFile[] FILES = {CgroupFile.CPU_MAX, CgroupFile.CPU_MAX_BURST};

    /** The number of ticks in which a new cgroup's limit is always read, because the runtime sets it a little late. */
    static final int TICKS_AS_NEW = 3;

    /** Ticks between two reads while periods are counted. The kernel makes the period longer if its timer cannot keep up. */
    private static final int TICKS_BETWEEN_WATCHED = 60;

    /** Ticks between two reads without inotify, because then nothing reports a resize. */
    private static final int TICKS_BETWEEN_UNWATCHED = 16;

    private CpuLimitReads() {}

    /** False only if the cgroup is known to have no limit, and inotify would report a new one. */
    static boolean mayHaveLimit(Cgroup cgroup) {
        CgroupSample sample = cgroup.sample();
        return sample.cpuMax().hasQuota() || !sample.isKnown(CgroupFile.CPU_MAX) || !cgroup.isWatched();
    }

    /**
     * True if the limit must be read in this tick.
     *
     * @param periods nr_periods of this tick, which the window does not have yet
     * @param ticks the number of earlier ticks that have read the cgroup
     */
    static boolean isDue(Cgroup cgroup, ThrottleWindow window, long periods, long ticks) {
        if (ticks < TICKS_AS_NEW) {
            return true;
        }
        if (window.isEmpty()) {
            return window.hasNewPeriods(periods); // after a minute without periods, they may come from a new quota
        }
        int ticksBetweenReads = cgroup.isWatched() ? TICKS_BETWEEN_WATCHED : TICKS_BETWEEN_UNWATCHED;
        return (ticks + cgroup.id()) % ticksBetweenReads == 0; // the id spreads the reads over the ticks
    }
}
