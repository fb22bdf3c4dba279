package io.kubepods.measure.growth;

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

    private static final long MINUTE = 60;
    private static final long HOUR = 60 * MINUTE;

    /** Leaves ten minutes to act after an alert has waited for two. */
    private static final long LEAST_NOTICE = 12 * MINUTE;

    /** Heaps and caches are usually sized to stop below this share of a limit. */
    private static final double HIGH = 0.75;

    /** Nothing is said about a time further ahead than the length of the growth, multiplied by this. */
    private static final int REACH = 20;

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
        if (isAgain) {
            return new Forecast(trend, room, left, true, true);
        }
        if (trend.seconds() < MIN_SECONDS || trend.secondsFor(free) > REACH * trend.seconds()) {
            return null;
        }
        double notice = notice(trend.seconds(), 1 - (double) free / room.limitBytes);
        return new Forecast(trend, room, left, false, left <= notice && trend.mayGrowBy(free));
    }

    /**
     * How long before the limit a warning is due, in seconds. A cache that fills looks like a leak until it is full, so the warning comes as late
     * as is safe. Growth that outlasts a working day's rise of traffic is trusted much further.
     *
     * @param used the share of the limit
     */
    private static double notice(long seconds, double used) {
        if (used < 0.5 && seconds < 24 * HOUR) {
            return 0;
        }
        if (seconds >= 7.5 * HOUR) {
            return Math.min(seconds * (seconds / (6.0 * HOUR)), 7 * 24 * HOUR);
        }
        double ofAge =
                seconds < 9 * MINUTE ? 0 : seconds < 15 * MINUTE ? LEAST_NOTICE : 1.5 * Math.min(seconds, 30 * MINUTE);
        return used < HIGH ? ofAge : Math.max(ofAge, (double) Math.max(LEAST_NOTICE, seconds));
    }
}
