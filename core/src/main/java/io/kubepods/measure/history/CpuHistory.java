package io.kubepods.measure.history;

import io.kubepods.linux.cgroup.Value;
import java.util.concurrent.TimeUnit;

/**
 * Keeps a container's CPU usage and its share of throttled periods for ten minutes, one value for each span of ten
 * seconds. The share is that of its own quota or of its pod's, whichever is higher. For example, a span with 2 s of CPU
 * time in which 30 of 100 periods are throttled has 0.2 cores and a share of 0.3.
 */
public final class CpuHistory {
    /** The number of ten-second spans. */
    public static final int SPANS = Ring.SLOTS;

    public static final int SPAN_SECONDS = 10;
    private static final long SPAN_NANOS = TimeUnit.SECONDS.toNanos(SPAN_SECONDS);
    private static final double NANOS_PER_MICRO = 1e3;

    /** 1 % of a span. A container that waits less is idle, even if its pod is throttled in every period. */
    private static final long MIN_WAIT_MICROS = TimeUnit.NANOSECONDS.toMicros(SPAN_NANOS) / 100;

    private final Ring cores = new Ring();
    private final Ring throttled = new Ring();
    /** The share of throttled periods in the current span so far. */
    private float throttledNow = Float.NaN;
    /** The number of the current span, counted from zero on the clock. */
    private long span;

    // The values at the start of the current span.
    private long beginTime;
    private long beginUsageMicros = Value.ABSENT;
    private long beginWaitMicros;
    private final Periods ownPeriods = new Periods();
    private final Periods podsPeriods = new Periods();

    private long lastTime;
    private long lastUsageMicros;

    /** The counters of one quota at the start of the current span. */
    private static final class Periods {
        private long periodsAtBegin = Value.ABSENT;
        private long throttled;

        void begin(long nrPeriods, long nrThrottled) {
            periodsAtBegin = nrPeriods;
            throttled = nrThrottled;
        }

        /** Returns the share of throttled periods since {@link #begin}; NaN if no period ran. */
        float share(long nrPeriods, long nrThrottled) {
            boolean isKnown = periodsAtBegin != Value.ABSENT && nrPeriods > periodsAtBegin && nrThrottled >= throttled;
            return isKnown ? Math.min(1, (float) (nrThrottled - throttled) / (nrPeriods - periodsAtBegin)) : Float.NaN;
        }
    }

    /**
     * Adds the values of a tick, each {@link Value#ABSENT} if it could not be read.
     *
     * @param podPeriods the periods of the pod's quota; absent if it cannot throttle a container within its own limit
     * @param waitMicros time in which one of the two quotas held the container back
     */
    public void tick(
            long now,
            long usageMicros,
            long nrPeriods,
            long nrThrottled,
            long podPeriods,
            long podThrottled,
            long waitMicros) {
        if (usageMicros == Value.ABSENT) {
            return; // the next tick continues the current span, which is dropped if it gets too long
        }
        long spanOfTick = Math.floorDiv(now, SPAN_NANOS);
        boolean isFirst = beginUsageMicros == Value.ABSENT;
        float byPod = podsPeriods.share(podPeriods, podThrottled);
        float byOwn = ownPeriods.share(nrPeriods, nrThrottled);
        boolean isIdle = waitMicros - beginWaitMicros < MIN_WAIT_MICROS;
        byPod = isIdle ? 0 * byPod : byPod; // NaN stays NaN
        throttledNow = byPod > byOwn || Float.isNaN(byOwn) ? byPod : byOwn;
        boolean hasUsageFallen = usageMicros < lastUsageMicros;
        if (isFirst || spanOfTick != span || hasUsageFallen) {
            // Usage over more than two spans cannot be assigned to one of them.
            if (!isFirst && !hasUsageFallen && now - beginTime <= 2 * SPAN_NANOS && now > beginTime) {
                throttled.add(span, throttledNow);
                cores.add(span, (float) ((usageMicros - beginUsageMicros) * NANOS_PER_MICRO / (now - beginTime)));
            }
            throttledNow = Float.NaN;
            span = spanOfTick;
            beginTime = now;
            beginUsageMicros = usageMicros;
            beginWaitMicros = waitMicros;
            ownPeriods.begin(nrPeriods, nrThrottled);
            podsPeriods.begin(podPeriods, podThrottled);
        }
        lastTime = now;
        lastUsageMicros = usageMicros;
    }

    /** Cores used in the current span, or in the previous one if the current span is younger than a second; NaN if unknown. */
    public double coresNow() {
        long elapsedNanos = lastTime - beginTime;
        if (beginUsageMicros != Value.ABSENT && elapsedNanos >= TimeUnit.SECONDS.toNanos(1)) {
            return (lastUsageMicros - beginUsageMicros) * NANOS_PER_MICRO / elapsedNanos;
        }
        return cores.get(span - 1);
    }

    /** The average of the last minute's completed spans; NaN if there is none. */
    public double coresLastMinute() {
        double sum = 0;
        int count = 0;
        for (long each = span - 6; each < span; each++) {
            float used = cores.get(each);
            if (Float.isFinite(used)) {
                sum += used;
                count++;
            }
        }
        return sum / count;
    }

    public Series millicoresBefore(long endNanos) {
        return series(cores, coresNow(), 1_000, endNanos);
    }

    public Series throttledPercentBefore(long endNanos) {
        return series(throttled, throttledNow, 100, endNanos);
    }

    /** Returns the completed spans and then the current one, each value multiplied by the factor. */
    private Series series(Ring completed, double current, int factor, long endNanos) {
        Series.Builder series = new Series.Builder(endNanos);
        for (long each = span - SPANS; each < span; each++) {
            series.add(timeOf(each, (each + 1) * SPAN_NANOS, endNanos), factor * completed.get(each));
        }
        if (lastTime != beginTime) {
            series.add(timeOf(span, lastTime, endNanos), factor * current);
        }
        return series.build();
    }

    /**
     * Returns the time of a span's value, which is the end of the span. The span in which the series ends is cut there,
     * and not dropped: a kill is often recorded some ticks later, and a young container has no other span.
     */
    private static long timeOf(long span, long spanEndNanos, long endNanos) {
        return span * SPAN_NANOS <= endNanos ? Math.min(spanEndNanos, endNanos) : spanEndNanos;
    }

    /** The share of throttled periods in each completed span, oldest first; NaN if unknown or if there were no periods. */
    public float[] throttled() {
        float[] all = new float[SPANS - 1];
        for (int i = 0; i < all.length; i++) {
            all[i] = throttled.get(span - all.length + i);
        }
        return all;
    }
}
