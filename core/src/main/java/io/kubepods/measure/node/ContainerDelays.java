package io.kubepods.measure.node;

import io.kubepods.measure.throttling.Delay;
import io.kubepods.measure.throttling.DelayEstimator;
import io.kubepods.measure.throttling.DelayHistory;
import org.jspecify.annotations.Nullable;

/** The delays of a container by its own CPU limit, and by the limit that it shares with the rest of its pod. */
public final class ContainerDelays {
    private final ContainerState container;
    private @Nullable DelayEstimator estimator;
    private @Nullable DelayHistory own;
    private @Nullable DelayHistory byPod;

    ContainerDelays(ContainerState container) {
        this.container = container;
    }

    /** Call after the ticks of the container's window and of its pod. */
    void tick(long now, long usageMicros, boolean hasOneQuota, boolean isShared, boolean isStarting) {
        PodState pod = container.pod();
        if (container.cpuMax().hasQuota()) {
            if (estimator == null || own == null) {
                estimator = new DelayEstimator();
                own = new DelayHistory(estimator);
            }
            // Of two equal quotas, either may run out first.
            long above = hasOneQuota || isShared ? 0 : pod.throttle().newThrottled();
            estimator.tick(container.throttle(), container.cpuMax(), usageMicros, above);
            own.tick(now, container.throttle(), isStarting);
        }
        if (isShared) {
            byPod = byPod == null ? new DelayHistory(pod.delay()) : byPod;
            byPod.tick(now, container.throttle(), isStarting);
        } else {
            byPod = null;
        }
    }

    /** Call if the container's limit has changed. */
    void forgetOwn() {
        own = null;
    }

    /** Call if the pod's limit has changed. */
    void forgetPods() {
        byPod = null;
    }

    @Nullable
    Delay own() {
        return own == null ? null : own.delay();
    }

    @Nullable
    Delay byPod() {
        return byPod == null ? null : byPod.delay();
    }

    /** The longest delay of the last minute; NaN if there was none, or the container did not catch up. */
    public double seconds() {
        if (!container.throttle().hasThrottling()) {
            return Double.NaN;
        }
        double longest = Math.max(own == null ? 0 : own.seconds(), byPod == null ? 0 : byPod.seconds());
        return longest > 0 ? longest : Double.NaN;
    }

    /** The limit that its recurring bursts need; 0 if none was delayed. */
    public double burstCores() {
        return Math.max(own == null ? 0 : own.burstCores(), burstCoresOfPod());
    }

    double burstCoresOfPod() {
        return byPod == null ? 0 : byPod.burstCores();
    }
}
