package io.kubepods.measure.growth;

import org.jspecify.annotations.Nullable;

/**
 * Predicts when a container's memory reaches a limit if it keeps growing. For example, memory with 600 MB of room that
 * grows by 1 MB a second has 600 seconds left.
 *
 * @param isAgain true if the memory grew about as fast before the container's last OOM kill
 * @param bound the program's option that should stop the growth, if any. The room is then measured up to that bound
 * @param isLevel true if the growth has paused, so that {@code secondsLeft} is no forecast
 */
public record Forecast(
        Trend trend,
        Room room,
        long secondsLeft,
        Urgency urgency,
        boolean isAgain,
        @Nullable String bound,
        boolean isLevel) {

    public enum Limit {
        CONTAINER,
        POD,
        NODE
    }

    /**
     * The memory that is left below one limit.
     *
     * @param othersBytesPerSecond the growth of other containers below the same limit
     */
    public record Room(Limit limit, long limitBytes, long freeBytes, double othersBytesPerSecond) {
        public static Room ofContainer(Trend trend, long limitBytes) {
            return new Room(Limit.CONTAINER, limitBytes, limitBytes - trend.peakBytes(), 0);
        }
    }

    /**
     * Returns the forecast for one limit; null if the growth is too young or too slow to say anything about the limit.
     *
     * @param beforeKill the growth that led to the container's last OOM kill
     */
    public static @Nullable Forecast of(Trend trend, Room room, @Nullable Trend beforeKill) {
        long freeBytes = Math.max(0, room.freeBytes);
        long secondsLeft = Math.round(freeBytes / (trend.bytesPerSecond() + room.othersBytesPerSecond));
        boolean isAgain = beforeKill != null
                && trend.bytesPerSecond() < 2 * beforeKill.bytesPerSecond()
                && beforeKill.bytesPerSecond() < 2 * trend.bytesPerSecond();
        if (isAgain) {
            return new Forecast(trend, room, secondsLeft, Urgency.WARNING, /* isAgain= */ true, null, false);
        }
        Urgency urgency = Urgency.of(trend.seconds(), (double) secondsLeft, 1 - (double) freeBytes / room.limitBytes);
        if (urgency == null) {
            return null;
        }
        Urgency withSlowdown = trend.mayGrowBy(freeBytes) ? urgency : Urgency.DISTANT;
        return new Forecast(trend, room, secondsLeft, withSlowdown, /* isAgain= */ false, null, false);
    }

    /** Returns the forecast for growth that an option of the program should stop before any limit. */
    public static Forecast towards(Trend trend, String option, long boundBytes) {
        Room room = Room.ofContainer(trend, boundBytes);
        return new Forecast(
                trend, room, trend.secondsFor(Math.max(0, room.freeBytes)), Urgency.DISTANT, false, option, false);
    }

    /** Returns a copy that says that the growth has paused. */
    public Forecast levelledOff() {
        return new Forecast(trend, room, secondsLeft, urgency, isAgain, bound, /* isLevel= */ true);
    }

    public boolean isWarning() {
        return urgency == Urgency.WARNING;
    }
}
