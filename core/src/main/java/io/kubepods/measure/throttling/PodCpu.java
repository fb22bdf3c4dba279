package io.kubepods.measure.throttling;

import io.kubepods.linux.cgroup.Cgroup;
import io.kubepods.linux.cgroup.CgroupSample;
import io.kubepods.linux.cgroup.CpuStat;
import org.jspecify.annotations.Nullable;

/** Accounts for the quota of a pod's own cgroup, which also throttles its containers. */
public final class PodCpu {
    private final ThrottleWindow window = new ThrottleWindow();
    private final CpuCounters counters = new CpuCounters();
    private @Nullable DelayEstimator estimator;
    private @Nullable Cgroup lastCgroup;
    private long ticks;
    private boolean hasLimitChanged;
    private long limitChangedAt;

    /**
     * Adds the values that this tick has read of the pod's cgroup. They are not compared with those of another cgroup.
     *
     * @param previousTick the node's previous tick
     */
    public void add(long previousTick, long now, Cgroup cgroup) {
        ticks++;
        if (lastCgroup == null && cgroup.isSeenFromBirth()) {
            window.startAtZero(previousTick);
        } else if (cgroup != lastCgroup) {
            window.startUnknown(previousTick);
        }
        lastCgroup = cgroup;

        CgroupSample sample = cgroup.sample();
        counters.set(
                sample.cpuStat(CpuStat.USAGE_USEC),
                sample.cpuStat(CpuStat.NR_PERIODS),
                sample.cpuStat(CpuStat.NR_THROTTLED),
                sample.cpuStat(CpuStat.THROTTLED_USEC));
        window.add(now, counters, sample.cpuMax(), 0);
        if (window.hasNewQuota()) {
            limitChanged(now);
        }
        if (estimator != null) {
            estimator.tick(window, sample.cpuMax(), counters.usageMicros(), 0);
        }
    }

    /** How often {@link #add} was called. */
    public long ticks() {
        return ticks;
    }

    /** The counters of the last tick. */
    CpuCounters counters() {
        return counters;
    }

    public ThrottleWindow window() {
        return window;
    }

    /** Begins with the first call, because only a limit that containers share needs it. */
    DelayEstimator estimator() {
        if (estimator == null) {
            estimator = new DelayEstimator();
        }
        return estimator;
    }

    void limitChanged(long now) {
        hasLimitChanged = true;
        limitChangedAt = now;
    }

    /** True if its own limit or that of a container has changed after this {@link System#nanoTime()}. */
    public boolean hasNewLimitSince(long time) {
        return hasLimitChanged && limitChangedAt - time > 0;
    }
}
