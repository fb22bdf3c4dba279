package io.kubepods.diagnosis.readers;

import io.kubepods.measure.throttling.Delay;
import java.util.concurrent.TimeUnit;

/** Remembers when a cgroup last used enough CPU to delay others. */
final class BusyTime {
    /** The use from which a cgroup is busy. In five seconds, it is as much as 250 ms on four CPUs. */
    private static final double BUSY_CORES = 0.2;

    private static final long KEPT_NANOS = TimeUnit.MINUTES.toNanos(Delay.MINUTES);

    private boolean isRecent;
    private long busyAt;

    /** Records the latest use (NaN if unknown). Returns true if the cgroup was busy in the last 15 minutes. */
    boolean update(long now, double cores) {
        busyAt = cores >= BUSY_CORES ? now : busyAt;
        isRecent = cores >= BUSY_CORES || (isRecent && now - busyAt < KEPT_NANOS);
        return isRecent;
    }
}
