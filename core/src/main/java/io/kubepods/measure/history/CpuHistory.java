package io.kubepods.measure.history;

import io.kubepods.linux.cgroup.Value;
import java.util.concurrent.TimeUnit;

/**
 * The CPU usage of a container and its share of throttled periods in the last ten minutes, one value for each ten seconds. Periods count
 * in which its own CPU limit or its pod's held it back.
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
    /** The number of the current span, counted from zero on the clock. The next five fields have the values at its start. */
    private long span;

    private long beginTime;
    private long beginUsage = Value.ABSENT;
    private long beginWait;
    private final Periods own = new Periods();
    private final Periods pods = new Periods();
    private long lastTime;
    private long lastUsage;

    /** The counters of one quota at the start of the current span. */
    private static final class Periods {
        private long ran = Value.ABSENT;
        private long throttled;

        void begin(long nrPeriods, long nrThrottled) {
            ran = nrPeriods;
            throttled = nrThrottled;
        }

        /** The share of throttled periods since then; NaN if no period ran. */
        float share(long nrPeriods, long nrThrottled) {
            boolean isKnown = ran != Value.ABSENT && nrPeriods > ran && nrThrottled >= throttled;
            return isKnown ? Math.min(1, (float) (nrThrottled - throttled) / (nrPeriods - ran)) : Float.NaN;
        }
    }

    /**
     * Adds the values of a tick, each {@link Value#ABSENT} if it could not be read.
     *
     * @param podPeriods of the pod's quota; {@link Value#ABSENT} if it cannot hold back a container that stays within its own limit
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
        long next = Math.floorDiv(now, SPAN_NANOS);
        boolean isFirst = beginUsage == Value.ABSENT;
        float byPod = pods.share(podPeriods, podThrottled);
        float byOwn = own.share(nrPeriods, nrThrottled);
        byPod = waitMicros - beginWait < MIN_WAIT_MICROS ? 0 * byPod : byPod;
        throttledNow = byPod > byOwn || Float.isNaN(byOwn) ? byPod : byOwn;
        if (isFirst || next != span || usageMicros < lastUsage) {
            // Usage over more than two spans cannot be assigned to one of them.
            if (!isFirst && usageMicros >= lastUsage && now - beginTime <= 2 * SPAN_NANOS && now > beginTime) {
                throttled.add(span, throttledNow);
                cores.add(span, (float) ((usageMicros - beginUsage) * NANOS_PER_MICRO / (now - beginTime)));
            }
            throttledNow = Float.NaN;
            span = next;
            beginTime = now;
            beginUsage = usageMicros;
            beginWait = waitMicros;
            own.begin(nrPeriods, nrThrottled);
            pods.begin(podPeriods, podThrottled);
        }
        lastTime = now;
        lastUsage = usageMicros;
    }

    /** Cores used in the current span, or in the previous one if the current span is younger than a second; NaN if unknown. */
    public double coresNow() {
        long time = lastTime - beginTime;
        if (beginUsage != Value.ABSENT && time >= TimeUnit.SECONDS.toNanos(1)) {
            return (lastUsage - beginUsage) * NANOS_PER_MICRO / time;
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
     * A value has the time of the end of its span. The span in which the series ends is cut there, and not dropped: a
     * kill is often recorded some ticks later, and a young container has no other span.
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
