package io.kubepods.measure.throttling;

import io.kubepods.linux.cgroup.CpuMax;
import io.kubepods.linux.cgroup.Value;
import io.kubepods.measure.history.CpuHistory;
import io.kubepods.measure.history.HourlyIncrease;
import org.jspecify.annotations.Nullable;

/** Accounts for the CPU of one container. The counters of each tick go in, and the throttle ratio and the delay come out. */
public final class ContainerCpu {
    /** Shorter stops are too short to count as a delay. */
    private static final long HARMLESS_STOP_MICROS = 70_000;

    private final PodCpu pod;
    private final ThrottleWindow window = new ThrottleWindow();
    private final CpuHistory history = new CpuHistory();
    private final HourlyIncrease bursts = new HourlyIncrease();
    private final Contention contention = new Contention();
    private final ShortageUse useInShortage = new ShortageUse();
    private final ShortageUse useAtStart = new ShortageUse();
    private Crowding crowding = new Crowding();

    /** Null until the container has a quota. */
    private @Nullable DelayHistory ownDelays;

    /** Null unless the container shares its pod's quota with others. */
    private @Nullable DelayHistory delaysByPod;

    private long startEndsAt;

    // From the last tick.
    private long periodMicros;
    private long lastTime;
    private long lastUsage = Value.ABSENT;
    private double lastCores = Double.NaN;

    public ContainerCpu(PodCpu pod) {
        this.pod = pod;
    }

    /**
     * Call before the first {@link #add}.
     *
     * @param isNew true if the container was created after the previous tick, so that its counters were 0 then
     */
    public void begin(long now, long previousTick, boolean isNew) {
        if (isNew) {
            window.tick(previousTick, 0, 0, 0, 0, 0);
        }
        lastTime = now;
        startEndsAt = isNew ? now + Delay.START.toNanos() : now;
    }

    /**
     * Adds the counters of a tick.
     *
     * @param now {@link System#nanoTime()}
     * @param sharesPodLimit true if the pod's limit can throttle the container while it stays within its own
     */
    public void add(long now, CpuCounters counters, CpuMax limit, boolean sharesPodLimit) {
        if (window.useQuota(limit)) { // what was measured under another limit says nothing about this one
            bursts.clear();
            ownDelays = null;
            pod.limitChanged(now);
        }
        window.tick(
                now,
                counters.periods,
                counters.throttledPeriods,
                counters.throttledMicros,
                limit.periodMicros(),
                pod.window().newStops());

        periodMicros = limit.periodMicros();
        long throttledPeriods = Math.max(window.newThrottled(), pod.window().newThrottled());
        crowding.addThrottled(throttledPeriods, periodMicros);
        boolean wasCatchingUp = crowding.wasCatchingUp((now - lastTime) / 1e9, throttledPeriods > 0);
        boolean isUseKnown = (lastUsage | counters.usageMicros) >= 0 && now != lastTime;
        lastCores = isUseKnown ? (counters.usageMicros - lastUsage) * 1e3 / (now - lastTime) : Double.NaN;
        lastTime = now;
        lastUsage = counters.usageMicros;

        boolean isStarting = now - startEndsAt < 0;
        if (!isStarting) {
            bursts.add(now, window.histogram().mostlyThrottled());
        }
        if (limit.hasQuota()) {
            ownDelays = ownDelays == null ? new DelayHistory(new DelayEstimator()) : ownDelays;
            // Of two equal quotas, either may run out first.
            long throttledAbove = sharesPodLimit ? 0 : pod.window().newThrottled();
            ownDelays.estimator.tick(window, limit, counters.usageMicros, throttledAbove);
            ownDelays.tick(now, window, isStarting, wasCatchingUp);
        }
        if (sharesPodLimit) {
            delaysByPod = delaysByPod == null || pod.isLimitNew ? new DelayHistory(pod.estimator()) : delaysByPod;
            delaysByPod.tick(now, window, isStarting, wasCatchingUp);
        } else {
            delaysByPod = null;
        }

        history.tick(
                now,
                counters.usageMicros,
                counters.periods,
                counters.throttledPeriods,
                sharesPodLimit ? pod.periods : Value.ABSENT,
                sharesPodLimit ? pod.throttledPeriods : Value.ABSENT,
                counters.throttledMicros);
    }

    /**
     * Adds "full" of cpu.pressure, after the counters of the same tick. Returns the seconds for which it has waited for others in this shortage.
     *
     * @param shortage the last second; null for a slow read
     */
    public double addPressure(long now, long fullMicros, @Nullable ShortageStep shortage) {
        // The kernel counts a throttled period only at its end.
        long openStop = window.hasThrottling() ? Math.max(0, periodMicros - HARMLESS_STOP_MICROS) : 0;
        return crowding.add(now, fullMicros, openStop, shortage, now - startEndsAt < 0);
    }

    /** True if it has waited in the last minutes, so that single seconds of its pressure matter. */
    public boolean hasWaited() {
        return crowding.hasWaited();
    }

    /** Its use since cpu.stat was read before, which is up to five seconds ago; NaN if unknown. */
    public double lastCores() {
        return lastCores;
    }

    /** Call for each second in which a container of the node has waited for so long. */
    public void addUse(long now, double waitedSeconds) {
        (now - startEndsAt < 0 ? useAtStart : useInShortage).add(now, waitedSeconds, lastCores);
    }

    /** After the container's first minutes. */
    public ShortageUse useInShortage() {
        return useInShortage;
    }

    public ShortageUse useAtStart() {
        return useAtStart;
    }

    /** True if neighbours delay it, and its limit causes no recurring delay of its own. */
    public boolean isOnlyCatchingUp() {
        return contentionDelay().delay() != null && burstCores() == 0 && !isAtLimit();
    }

    /** Call if its request has changed. Delays under another request say nothing about this one. */
    public void forgetContentionDelays() {
        crowding = new Crowding();
    }

    /** The last minute, whose {@linkplain ThrottleWindow#ratio ratio} is the throttle ratio. */
    public ThrottleWindow window() {
        return window;
    }

    /** The longest delay by either limit in the last minute; NaN if there was none, or the container did not catch up. */
    public double delaySeconds() {
        double longest =
                Math.max(ownDelays == null ? 0 : ownDelays.seconds(), delaysByPod == null ? 0 : delaysByPod.seconds());
        return longest > 0 && window.hasThrottling() ? longest : Double.NaN;
    }

    public @Nullable Delay ownDelay() {
        return ownDelays == null ? null : ownDelays.delay();
    }

    public @Nullable Delay delayByPod() {
        return delaysByPod == null ? null : delaysByPod.delay();
    }

    /** The limit that its recurring bursts need; 0 if none was delayed. */
    public double burstCores() {
        return Math.max(ownDelays == null ? 0 : ownDelays.burstCores(), burstCoresOfPod());
    }

    public double burstCoresOfPod() {
        return delaysByPod == null ? 0 : delaysByPod.burstCores();
    }

    /** Like {@link #burstCores}, for bursts that have not recurred yet. */
    public double recentBurstCores() {
        return Math.max(
                ownDelays == null ? 0 : ownDelays.recentBurstCores(),
                delaysByPod == null ? 0 : delaysByPod.recentBurstCores());
    }

    /** True if a limit keeps the container from catching up with its work. */
    public boolean isAtLimit() {
        return (ownDelays != null && ownDelays.isAtLimit()) || (delaysByPod != null && delaysByPod.isAtLimit());
    }

    public ContentionDelay contentionDelay() {
        return crowding.delay();
    }

    /** The ticks of the last hour in which most periods were throttled, without the container's start. */
    public int burstsOfHour() {
        return bursts.get();
    }

    public CpuHistory history() {
        return history;
    }

    public Contention contention() {
        return contention;
    }
}
