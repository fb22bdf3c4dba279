package io.kubepods.growth;

import org.jspecify.annotations.Nullable;

/**
 * When a container's memory reaches a limit if it keeps growing.
 *
 * @param isAgain true if it grew about as fast before its last OOM kill
 * @param isWarning false while the growth may well be a warm-up
 */
public record Forecast(Trend trend, Room room, long secondsLeft, boolean isAgain, boolean isWarning) {
    private static final long MIN_SECONDS = 240;

    /** A warning needs a rise of at least the room that is left, divided by this. */
    private static final double REACH = 2;

    /** The same two for a forecast that is no warning. */
    private static final long MIN_SECONDS_OF_HINT = 480;

    private static final double REACH_OF_HINT = 30;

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
        long rise = trend.toBytes() - trend.fromBytes();
        boolean isWarning = isAgain || (trend.seconds() >= MIN_SECONDS && REACH * rise >= free);
        boolean isHint = trend.seconds() >= MIN_SECONDS_OF_HINT && REACH_OF_HINT * rise >= free;
        return isWarning || isHint ? new Forecast(trend, room, left, isAgain, isWarning) : null;
    }
}
