package io.kubepods.agent.kubernetes.pods;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/** Records the waits of the watcher, and shortens them. */
final class RecordedPauses implements PodWatcher.Pause {
    private final List<Duration> recorded = new CopyOnWriteArrayList<>();
    private final int speedup;

    RecordedPauses() {
        this(100);
    }

    /** @param speedup the factor by which waits are shorter */
    RecordedPauses(int speedup) {
        this.speedup = speedup;
    }

    @Override
    public void pause(Duration time, CountDownLatch closed) throws InterruptedException {
        recorded.add(time);
        if (!closed.await(time.dividedBy(speedup).toNanos(), TimeUnit.NANOSECONDS)) {
            Thread.onSpinWait();
        }
    }

    List<Duration> recorded() {
        return recorded;
    }

    Duration total() {
        return recorded.stream().reduce(Duration.ZERO, Duration::plus);
    }
}
