package io.kubepods.measure.throttling;

import io.kubepods.linux.cgroup.CpuMax;
import io.kubepods.linux.cgroup.Value;
import org.jspecify.annotations.Nullable;

/** Accounts for the quota of a pod's own cgroup, which also throttles its containers. Add its counters before theirs. */
public final class PodCpu {
    private final ThrottleWindow window = new ThrottleWindow();
    private @Nullable DelayEstimator estimator;

    // From the last tick.
    long periods = Value.ABSENT;
    long throttledPeriods = Value.ABSENT;
    boolean isLimitNew;

    private boolean hasLimitChanged;
    private long limitChangedAt;

    /**
     * Call if the next counters are those of another cgroup, so that they are not compared with the last ones.
     *
     * @param wasZero true if its counters were 0 at this time
     */
    public void begin(long time, boolean wasZero) {
        long start = wasZero ? 0 : Value.ABSENT;
        window.tick(time, start, start, start, 0, 0);
    }

    public void add(long now, CpuCounters counters, CpuMax limit) {
        periods = counters.periods;
        throttledPeriods = counters.throttledPeriods;
        isLimitNew = window.useQuota(limit);
        if (isLimitNew) {
            limitChanged(now);
        }
        window.tick(now, periods, throttledPeriods, counters.throttledMicros, limit.periodMicros(), 0);
        if (estimator != null) {
            estimator.tick(window, limit, counters.usageMicros, 0);
        }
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
