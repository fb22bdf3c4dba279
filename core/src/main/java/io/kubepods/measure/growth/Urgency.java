package io.kubepods.measure.growth;

import org.jspecify.annotations.Nullable;

/** How much steady growth towards a limit matters, for memory and disk space alike. TracesBenchmark measures these rules on real services. */
public enum Urgency {
    /** The limit is far away. */
    DISTANT,
    /** The limit is near in time, but the growth is so young that it may be a warm-up. */
    UNCLEAR,
    WARNING;

    /** Most programs grow for a few minutes after their start. */
    public static final long MIN_SECONDS = 300;

    /** A cache that fills looks like a leak until it is full, and so does a batch until it is done. Most stop within this time. */
    private static final long WARM_UP_SECONDS = 1_800;

    private static final long SOON_SECONDS = 1_800;

    /** Nothing is said about a time further ahead than the length of the growth, multiplied by this. */
    private static final int REACH = 20;

    /**
     * @param used the share of the limit
     * @return null if the growth is too young or too small to say anything about that limit
     */
    public static @Nullable Urgency of(long grownSeconds, double secondsLeft, double used) {
        if (secondsLeft > REACH * grownSeconds) {
            return null;
        }
        if (grownSeconds >= WARM_UP_SECONDS
                && used >= 0.5
                && secondsLeft <= Math.max(SOON_SECONDS, grownSeconds / 3.0)) {
            return WARNING;
        }
        if (secondsLeft <= Math.min(SOON_SECONDS, 4 * grownSeconds)) {
            return UNCLEAR;
        }
        return grownSeconds >= MIN_SECONDS ? DISTANT : null;
    }
}
