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
 * <p>Takes no memory until the first period is counted.
 *
 * <p>The counters are those of CFS bandwidth control. Schedulers of sched_ext were not tried.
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

    private Tick[] ticks = {};
    private int first;
    private int size;

    private long lastTime;
    private long lastPeriods = Value.ABSENT;
    private long lastThrottled = Value.ABSENT;
    private long lastMicros = Value.ABSENT;

    private long sumPeriods;
    private long sumThrottled;
    private long sumStops;
    private long sumMicros;
    private long sumUncounted;

    /** Throttled periods whose time the kernel has not added yet. */
    private int openStops;
    /** Throttled periods whose time was added in the last tick. */
    private int newStops;
    /** True if the last tick had throttled periods, here or in a parent. The time of the last one may be added in the next tick. */
    private boolean hadStops;

    // What the last tick has added; 0 if it had no difference.
    long newNanos;
    long newPeriods;
    long newMicros;
    private long newThrottled;

    private boolean wasJustThrottled;
    private double quotaCores;
    /** True for the tick that had both quotas. */
    private boolean isQuotaNew;

    private final TickHistogram histogram = new TickHistogram();

    /** Call if there was no quota until this time: nothing was counted. */
    public void skipIdleTime(long time) {
        if (time - lastTime > 0) {
            lastTime = time;
        }
    }

    /**
     * Call before each tick. What was counted under another quota says nothing about this one, so the window starts again.
     *
     * @return true if the quota has changed
     */
    public boolean useQuota(CpuMax quota) {
        double cores = quota.hasQuota() ? quota.cores() : 0;
        boolean hasChanged = quotaCores > 0
                && Math.abs(cores - quotaCores) > quotaCores / 100; // the kernel may scale quota and period together
        quotaCores = cores;
        if (hasChanged) {
            dropOlderThan(lastTime);
            isQuotaNew = true;
        }
        return hasChanged;
    }

    /**
     * Adds the values of a tick, each {@link Value#ABSENT} if it could not be read.
     *
     * @param now {@link System#nanoTime()}
     * @param throttledMicros throttled time. The kernel adds it when the cgroup runs again, which may be in a later tick.
     * @param periodMicros the period of the quota; if unknown, the default of the kubelet and the kernel is used
     * @param stopsAbove {@link #newStops} of the parent's quota, which throttles everything below it
     */
    public void tick(
            long now, long nrPeriods, long nrThrottled, long throttledMicros, long periodMicros, int stopsAbove) {
        dropOlderThan(now - LENGTH_NANOS);
        // Rounded, because ticks are never exactly a second long.
        long possiblePeriods = Math.round(
                (now - lastTime) / NANOS_PER_MICRO / (periodMicros > 0 ? periodMicros : DEFAULT_PERIOD_MICROS));
        long morePeriods = difference(lastPeriods, nrPeriods);
        long moreThrottled = difference(lastThrottled, nrThrottled);
        long moreMicros = difference(lastMicros, throttledMicros);
        boolean isDifference = lastPeriods != Value.ABSENT
                && !isQuotaNew
                && now - lastTime <= MAX_TICK_NANOS
                && (morePeriods | moreThrottled | moreMicros) >= 0;

        newNanos = isDifference ? now - lastTime : 0;
        newPeriods = isDifference ? morePeriods : 0;
        newThrottled = isDifference ? moreThrottled : 0;
        newMicros = isDifference ? moreMicros : 0;
        isQuotaNew = false;
        lastTime = now;
        lastPeriods = nrPeriods;
        lastThrottled = nrThrottled;
        lastMicros = throttledMicros;
        wasJustThrottled = (moreThrottled | moreMicros) != 0;
        boolean mayBeLate = hadStops;
        newStops = 0;
        hadStops = false;
        if (!isDifference) {
            openStops = 0;
            return;
        }
        if ((morePeriods | moreThrottled | moreMicros) == 0) {
            return;
        }
        openStops = (int) Math.min(openStops + moreThrottled, Integer.MAX_VALUE);
        if (moreMicros > 0) {
            newStops = openStops;
            openStops = 0;
        }
        Tick tick = next();
        tick.time = now;
        tick.periods = (int) Math.min(morePeriods, Integer.MAX_VALUE);
        tick.throttled = (int) Math.min(moreThrottled, Integer.MAX_VALUE);
        tick.stops = moreMicros > 0 ? Math.max(newStops, stopsAbove) : 0;
        hadStops = tick.stops > 0;
        tick.micros = moreMicros;
        tick.isUncounted = !hadStops && !mayBeLate;
        tick.hasRatio = morePeriods > 0 && morePeriods >= MIN_SHARE_OF_PERIODS * possiblePeriods;
        addToSums(tick, 1);
        if (tick.hasRatio) {
            histogram.observe(ratio(tick.throttled, tick.periods));
        }
    }

    private static long difference(long before, long after) {
        return before == Value.ABSENT || after == Value.ABSENT ? 0 : after - before;
    }

    /** True if the window has values, or will get some because this counter of periods has changed. */
    public boolean isActive(long nrPeriods) {
        return size > 0 || nrPeriods != lastPeriods;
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
        return size == 0;
    }

    /** Throttled periods whose time was added in the last tick. */
    public int newStops() {
        return newStops;
    }

    /** Throttled periods that were counted in the last tick. */
    public long newThrottled() {
        return newThrottled;
    }

    /** Throttled time that was added in the last tick, in microseconds. */
    public long newMicros() {
        return newMicros;
    }

    /** False for an idle container, even if its pod is throttled in every period. */
    public boolean hasWaited() {
        return sumMicros >= MIN_WAIT_MICROS;
    }

    /** The share of throttled periods in the window; NaN if there were too few periods. */
    public double ratio() {
        return sumPeriods < MIN_PERIODS ? Double.NaN : ratio(sumThrottled, sumPeriods);
    }

    /** The share of throttled periods in the window's ticks after this time; NaN if there were too few periods. */
    public double ratioSince(long nanos) {
        long periods = 0;
        long throttled = 0;
        for (int i = 0; i < size; i++) {
            Tick tick = ticks[(first + i) % ticks.length];
            periods += tick.time - nanos > 0 ? tick.periods : 0;
            throttled += tick.time - nanos > 0 ? tick.throttled : 0;
        }
        return periods < MIN_PERIODS ? Double.NaN : ratio(throttled, periods);
    }

    /** The highest share of throttled periods in a single tick of the window; NaN if no tick had enough periods. */
    public double worst() {
        double worst = Double.NaN;
        for (int i = 0; i < size; i++) {
            Tick tick = ticks[(first + i) % ticks.length];
            if (tick.hasRatio && !(ratio(tick.throttled, tick.periods) <= worst)) {
                worst = ratio(tick.throttled, tick.periods);
            }
        }
        return worst;
    }

    /** The throttled time in the window in microseconds, summed over CPUs. */
    public long throttledMicros() {
        return sumMicros;
    }

    /**
     * The average wait of a throttled period in microseconds, summed over CPUs; NaN if there was none. The kernel adds the time when the
     * cgroup runs again, which may be in a later tick. If the cgroup runs again before the period ends, the kernel adds the time but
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

    /** Returns the object for a new tick. */
    private Tick next() {
        if (size == ticks.length) {
            grow();
        }
        size++;
        return ticks[(first + size - 1) % ticks.length];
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
        while (size > 0 && ticks[first].time - time <= 0) {
            addToSums(ticks[first], -1);
            first = (first + 1) % ticks.length;
            size--;
        }
    }

    private void grow() {
        Tick[] more = new Tick[Math.max(16, ticks.length * 2)];
        for (int i = 0; i < more.length; i++) {
            more[i] = i < size ? ticks[(first + i) % size] : new Tick();
        }
        ticks = more;
        first = 0;
    }
}
