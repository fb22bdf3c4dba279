package io.kubepods.measure.growth;

import org.jspecify.annotations.Nullable;

/**
 * When a container's memory reaches a limit if it keeps growing.
 *
 * @param isAgain true if it grew about as fast before its last OOM kill
 * @param bound the program's option at which the growth should stop. The room is then that below it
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
            return new Forecast(trend, room, left, Urgency.WARNING, true, null, false);
        }
        Urgency urgency = Urgency.of(trend.seconds(), (double) left, 1 - (double) free / room.limitBytes);
        if (urgency == null) {
            return null;
        }
        return new Forecast(trend, room, left, trend.mayGrowBy(free) ? urgency : Urgency.DISTANT, false, null, false);
    }

    /** For growth that an option of the program should stop before any limit. */
    public static Forecast towards(Trend trend, String option, long boundBytes) {
        Room room = Room.ofContainer(trend, boundBytes);
        return new Forecast(
                trend, room, trend.secondsFor(Math.max(0, room.freeBytes)), Urgency.DISTANT, false, option, false);
    }

    public Forecast levelledOff() {
        return new Forecast(trend, room, secondsLeft, urgency, isAgain, bound, true);
    }

    public boolean isWarning() {
        return urgency == Urgency.WARNING;
    }
}
