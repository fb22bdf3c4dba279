package io.kubepods.diagnosis.readers;

import io.kubepods.measure.throttling.Delay;
import java.util.concurrent.TimeUnit;

/** Remembers when a cgroup last used enough CPU to delay others. */
final class BusyTime {
    /** In five seconds, this is as much as 250 ms on four CPUs. */
    private static final double BUSY_CORES = 0.2;

    private static final long KEPT_NANOS = TimeUnit.MINUTES.toNanos(Delay.MINUTES);

    private boolean isRecent;
    private long busyAt;

    /** @param cores its latest use; NaN if unknown */
    boolean isRecent(long now, double cores) {
        busyAt = cores >= BUSY_CORES ? now : busyAt;
        isRecent = cores >= BUSY_CORES || (isRecent && now - busyAt < KEPT_NANOS);
        return isRecent;
    }
}
