package io.kubepods.measure.throttling;

import io.kubepods.linux.cgroup.CpuMax;
import io.kubepods.linux.cgroup.Value;
import java.time.Duration;

/**
 * Throttling of a cgroup in each tick of the last minute, and a histogram of all its ticks. Unused quota does not carry over to the
 * next period, so an average over minutes hides a second of heavy throttling.
 *
 * <p>The window moves with time; reading it does not change it. It stores the difference between two ticks. There is no difference
 * if a counter has fallen (the controller was switched off and on, or 2^31 periods have passed), or if the ticks are further apart
 * than the window is long.
 *
 * <p>The ratio needs only the periods. The average wait also needs {@link Stops}: the throttled periods whose time the kernel has added.
 *
 * <p>Stores no ticks until the first period is counted.
 *
 * <p>The counters are those of CFS bandwidth control. Schedulers of sched_ext were not tried.
 *
 * <p>A scrape does not reset the window. After a container restarts, the window covers only the new instance.
 */
public final class ThrottleWindow {
    public static final Duration LENGTH = Duration.ofSeconds(60);

    /** With fewer periods than this in the window, the ratio is unknown. */
    public static final int MIN_PERIODS = 10;

    private static final long LENGTH_NANOS = LENGTH.toNanos();

    /** A tick has its own ratio only if at least this share of the possible periods was used. */
    private static final double MIN_SHARE_OF_PERIODS = 0.3;

    /** A longer tick is ignored, because a part of it is older than a minute. The margin allows for ticks once a minute. */
    private static final long MAX_TICK_NANOS = LENGTH_NANOS + LENGTH_NANOS / 10;

    /** If more than this share of the throttled time came without a throttled period, the average wait is unknown. */
    private static final double MAX_UNCOUNTED = 0.1;

    /** 1 % of the window. */
    private static final long MIN_WAIT_MICROS = LENGTH.toMillis() * 10;

    private static final double NANOS_PER_MICRO = 1_000;
    private static final long DEFAULT_PERIOD_MICROS = 100_000;

    /** What was counted in one tick. */
    private static final class Tick {
        private long time;
        private int periods;
        private int throttled;
        private int stops;
        private long micros;
        /** True if {@link #micros} came without a throttled period. */
        private boolean isUncounted;
        /** False if there were too few periods for a share. */
        private boolean hasRatio;
    }

    /** The ticks of the last minute in which something was counted. */
    private final ReusingQueue<Tick> ticks = new ReusingQueue<>(Tick::new);

    private final TickHistogram histogram = new TickHistogram();
    private final Stops stops = new Stops();

    // The sums of these ticks.
    private long sumPeriods;
    private long sumThrottled;
    private long sumStops;
    private long sumMicros;
    private long sumUncounted;

    // The kernel's values in the last tick.
    private long lastTime;
    private long lastPeriods = Value.ABSENT;
    private long lastThrottled = Value.ABSENT;
    private long lastMicros = Value.ABSENT;
    private double quotaCores;

    // What the last tick has added; 0 if it had no difference.
    private long newNanos;
    private long newPeriods;
    private long newThrottled;
    private long newMicros;

    private boolean hasNewQuota;
    private boolean wasJustThrottled;

    /** The share of throttled periods in the window; NaN if there were too few periods. */
    public double ratio() {
        return sumPeriods < MIN_PERIODS ? Double.NaN : ratio(sumThrottled, sumPeriods);
    }

    /**
     * Adds the counters of a tick. If the quota has changed, the window starts again, because the old counts say nothing about the new quota.
     *
     * @param now {@link System#nanoTime()}
     * @param stopsAbove {@link #newStops} of the parent's quota, which throttles everything below it
     */
    void add(long now, CpuCounters counters, CpuMax quota, int stopsAbove) {
        double cores = quota.hasQuota() ? quota.cores() : 0;
        hasNewQuota = quotaCores > 0
                && Math.abs(cores - quotaCores) > quotaCores / 100; // the kernel may scale quota and period together
        quotaCores = cores;
        if (hasNewQuota) {
            dropOlderThan(lastTime);
            lastPeriods = Value.ABSENT; // this tick had both quotas
        }
        tick(
                now,
                counters.periods(),
                counters.throttledPeriods(),
                counters.throttledMicros(),
                quota.periodMicros(),
                stopsAbove);
    }

    /**
     * Stores the difference to the last tick. Each counter is {@link Value#ABSENT} if it could not be read.
     *
     * @param periodMicros the period of the quota; if unknown, the default of the kubelet and the kernel is used
     */
    void tick(long now, long nrPeriods, long nrThrottled, long throttledMicros, long periodMicros, int stopsAbove) {
        dropOlderThan(now - LENGTH_NANOS);
        long morePeriods = difference(lastPeriods, nrPeriods);
        long moreThrottled = difference(lastThrottled, nrThrottled);
        long moreMicros = difference(lastMicros, throttledMicros);
        boolean hasFallen = morePeriods < 0 || moreThrottled < 0 || moreMicros < 0;
        if (lastPeriods != Value.ABSENT && !hasFallen && now - lastTime <= MAX_TICK_NANOS) {
            newNanos = now - lastTime;
            newPeriods = morePeriods;
            newThrottled = moreThrottled;
            newMicros = moreMicros;
        } else {
            newNanos = newPeriods = newThrottled = newMicros = 0;
            stops.forgetOpen();
        }
        stops.add(newThrottled, newMicros, stopsAbove);
        wasJustThrottled = moreThrottled != 0 || moreMicros != 0;

        lastTime = now;
        lastPeriods = nrPeriods;
        lastThrottled = nrThrottled;
        lastMicros = throttledMicros;
        if (newPeriods > 0 || newThrottled > 0 || newMicros > 0) {
            storeLastTick(periodMicros > 0 ? periodMicros : DEFAULT_PERIOD_MICROS);
        }
    }

    private void storeLastTick(long periodMicros) {
        // Rounded, because ticks are never exactly a second long.
        long possiblePeriods = Math.round(newNanos / NANOS_PER_MICRO / periodMicros);
        Tick tick = ticks.append();
        tick.time = lastTime;
        tick.periods = toInt(newPeriods);
        tick.throttled = toInt(newThrottled);
        tick.stops = stops.inTick();
        tick.micros = newMicros;
        tick.isUncounted = !stops.explainTime();
        tick.hasRatio = newPeriods > 0 && newPeriods >= MIN_SHARE_OF_PERIODS * possiblePeriods;
        addToSums(tick, 1);
        if (tick.hasRatio) {
            histogram.observe(ratio(tick.throttled, tick.periods));
        }
    }

    /** Records that all counters were 0 at this time, because the cgroup was created later. */
    void startAtZero(long time) {
        tick(time, 0, 0, 0, 0, 0);
    }

    /** Records that the next counters cannot be compared with earlier ones. */
    void startUnknown(long time) {
        tick(time, Value.ABSENT, Value.ABSENT, Value.ABSENT, 0, 0);
    }

    private static int toInt(long count) {
        return (int) Math.min(count, Integer.MAX_VALUE);
    }

    private static long difference(long before, long after) {
        return before == Value.ABSENT || after == Value.ABSENT ? 0 : after - before;
    }

    /** True if this counter of periods differs from that of the last tick. */
    public boolean hasNewPeriods(long nrPeriods) {
        return nrPeriods != lastPeriods;
    }

    /** True if the window has throttled periods or throttled time. */
    public boolean hasThrottling() {
        return sumThrottled > 0 || sumMicros > 0;
    }

    /** True if the last tick has counted throttled periods or throttled time. */
    public boolean wasJustThrottled() {
        return wasJustThrottled;
    }

    /** True if no period was counted in the last minute. */
    public boolean isEmpty() {
        return ticks.size() == 0;
    }

    /** True if the last tick has found another quota. */
    boolean hasNewQuota() {
        return hasNewQuota;
    }

    long newNanos() {
        return newNanos;
    }

    long newPeriods() {
        return newPeriods;
    }

    long newThrottled() {
        return newThrottled;
    }

    int newStops() {
        return stops.ownInTick();
    }

    /** Throttled time that was added in the last tick, in microseconds. */
    public long newMicros() {
        return newMicros;
    }

    /** False for an idle container, even if its pod is throttled in every period. */
    public boolean hasWaited() {
        return sumMicros >= MIN_WAIT_MICROS;
    }

    /** The share of throttled periods in the window's ticks after this time; NaN if there were too few periods. */
    public double ratioSince(long nanos) {
        long periods = 0;
        long throttled = 0;
        for (int i = 0; i < ticks.size(); i++) {
            Tick tick = ticks.get(i);
            if (tick.time - nanos > 0) {
                periods += tick.periods;
                throttled += tick.throttled;
            }
        }
        return periods < MIN_PERIODS ? Double.NaN : ratio(throttled, periods);
    }

    /** The highest share of throttled periods in a single tick of the window; NaN if no tick had enough periods. */
    public double worst() {
        double worst = Double.NaN;
        for (int i = 0; i < ticks.size(); i++) {
            Tick tick = ticks.get(i);
            if (tick.hasRatio) {
                double share = ratio(tick.throttled, tick.periods);
                worst = Double.isNaN(worst) ? share : Math.max(worst, share);
            }
        }
        return worst;
    }

    /** The throttled time in the window in microseconds, summed over CPUs. */
    public long throttledMicros() {
        return sumMicros;
    }

    /**
     * The average wait of a throttled period in microseconds, summed over CPUs; NaN if there was none.
     * If the cgroup runs again before the period ends, the kernel adds the time but
     * does not count the period; with more than 10 % of such time the result is NaN.
     * The result can be up to twice the real wait if the container's and the pod's quota stop it in different periods.
     */
    public double waitMicros() {
        return sumStops == 0 || sumUncounted > MAX_UNCOUNTED * sumMicros
                ? Double.NaN
                : (double) (sumMicros - sumUncounted) / sumStops;
    }

    /** All ticks with enough periods since the cgroup was first seen. */
    public TickHistogram histogram() {
        return histogram;
    }

    /** At most 1, although a period may be counted in one tick and its throttling in the next. */
    private static double ratio(long throttled, long periods) {
        return Math.min(1, (double) throttled / periods);
    }

    /** @param sign 1 to add the tick to the sums, -1 to subtract it */
    private void addToSums(Tick tick, long sign) {
        sumPeriods += sign * tick.periods;
        sumThrottled += sign * tick.throttled;
        sumStops += sign * tick.stops;
        sumMicros += sign * tick.micros;
        sumUncounted += tick.isUncounted ? sign * tick.micros : 0;
    }

    private void dropOlderThan(long time) {
        while (!isEmpty() && ticks.get(0).time - time <= 0) {
            addToSums(ticks.removeOldest(), -1);
        }
    }
}
