package io.kubepods.growth;

import org.jspecify.annotations.Nullable;

/**
 * When a container's memory reaches a limit if it keeps growing.
 *
 * @param isAgain true if it grew about as fast before its last OOM kill
 * @param isWarning false while the growth may well be a warm-up
 */
public record Forecast(Trend trend, Room room, long secondsLeft, boolean isAgain, boolean isWarning) {
    /** Most programs grow for a few minutes after their start. */
    public static final long MIN_SECONDS = 300;

    private static final long YOUNG_SECONDS = 15 * 60;
    private static final long HOUR = 3_600;

    /** Leaves ten minutes to act after an alert has waited for two. */
    private static final long LEAST_NOTICE_SECONDS = 12 * 60;

    private static final long MOST_NOTICE_SECONDS = 7 * 24 * HOUR;

    /** After this long, growth is trusted to last as long again. */
    private static final double TRUSTED_SECONDS = 6.0 * HOUR;

    /** Nothing is said about a time further ahead than the length of the growth, multiplied by this. */
    private static final int REACH = 20;

    private static final long MIN_SECONDS_OF_HINT = 480;

    public enum Limit {
        CONTAINER,
        POD,
        NODE
    }

    /**
     * What is left below one limit.
     *
     * @param othersBytesPerSecond the growth of other containers below the same limit
     */
    public record Room(Limit limit, long limitBytes, long freeBytes, double othersBytesPerSecond) {
        public static Room ofContainer(Trend trend, long limitBytes) {
            return new Room(Limit.CONTAINER, limitBytes, limitBytes - trend.peakBytes(), 0);
        }
    }

    /**
     * @param beforeKill the growth that led to the container's last OOM kill
     * @return null if the growth is too young or too small to say anything about that limit
     */
    public static @Nullable Forecast of(Trend trend, Room room, @Nullable Trend beforeKill) {
        long free = Math.max(0, room.freeBytes);
        long left = Math.round(free / (trend.bytesPerSecond() + room.othersBytesPerSecond));
        boolean isAgain = beforeKill != null
                && trend.bytesPerSecond() < 2 * beforeKill.bytesPerSecond()
                && beforeKill.bytesPerSecond() < 2 * trend.bytesPerSecond();
        if (isAgain || (trend.seconds() >= MIN_SECONDS && left <= notice(trend.seconds()) && trend.mayGrowBy(free))) {
            return new Forecast(trend, room, left, isAgain, true);
        }
        boolean isHint = trend.seconds() >= MIN_SECONDS_OF_HINT && trend.secondsFor(free) <= REACH * trend.seconds();
        return isHint ? new Forecast(trend, room, left, false, false) : null;
    }

    /**
     * How long before the limit a warning is due. A cache that fills looks like a leak until it is full, so the warning comes as late as is safe.
     * The longer the growth has lasted, the less likely it is a warm-up.
     */
    private static double notice(long seconds) {
        if (seconds < YOUNG_SECONDS) {
            return LEAST_NOTICE_SECONDS;
        }
        double ofLongGrowth = Math.min(MOST_NOTICE_SECONDS, seconds * (seconds / TRUSTED_SECONDS));
        return Math.max(Math.min(1.5 * seconds, HOUR), ofLongGrowth);
    }
}
