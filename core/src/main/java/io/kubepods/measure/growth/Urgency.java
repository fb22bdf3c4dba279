package io.kubepods.measure.growth;

import org.jspecify.annotations.Nullable;

/** How much steady growth towards a limit matters, for memory and disk space alike. TracesBenchmark measures these rules on real services. */
public enum Urgency {
    /** The limit is far away. */
    DISTANT,
    /** The limit is near in time, but the growth is so young that it may be a warm-up. */
    UNCLEAR,
    /** The growth has outlasted a warm-up, at least half of the limit is used, and the limit is near in time. */
    WARNING;

    /** The shortest growth that can be {@link #DISTANT}. Most programs grow for a few minutes after their start. */
    public static final long MIN_SECONDS = 300;

    /** The shortest growth for a warning. A filling cache or a batch looks like a leak, but most stop by then. */
    private static final long WARM_UP_SECONDS = 1_800;

    private static final long SOON_SECONDS = 1_800;

    /** A forecast looks ahead at most this many times as long as the growth has lasted. */
    private static final int MAX_FORECAST_FACTOR = 20;

    /**
     * Returns the urgency; null if the growth is too young or too slow to say anything about the limit. For example,
     * with 60 % of the limit used and 20 minutes left, growth of an hour is a warning. Growth of ten minutes is
     * unclear.
     */
    public static @Nullable Urgency of(long grownSeconds, double secondsLeft, double usedShare) {
        if (secondsLeft > MAX_FORECAST_FACTOR * grownSeconds) {
            return null;
        }
        boolean isLimitNear = secondsLeft <= Math.max(SOON_SECONDS, grownSeconds / 3.0);
        if (grownSeconds >= WARM_UP_SECONDS && usedShare >= 0.5 && isLimitNear) {
            return WARNING;
        }
        if (secondsLeft <= Math.min(SOON_SECONDS, 4 * grownSeconds)) {
            return UNCLEAR;
        }
        return grownSeconds >= MIN_SECONDS ? DISTANT : null;
    }
}
