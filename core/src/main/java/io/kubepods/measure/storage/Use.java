package io.kubepods.measure.storage;

import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * An amount of bytes or inodes, with its growth.
 *
 * @param perSecond 0 unless it grows steadily
 * @param seconds for how long it has grown
 */
public record Use(long amount, double perSecond, long seconds) {
    public static final Use NONE = new Use(0, 0, 0);

    /** Growth of three minutes says nothing about the next hour. */
    private static final int FORECAST_PER_WATCHED = 10;

    private static final Duration LONGEST_FORECAST = Duration.ofHours(2);

    /** Short growth far below a limit often ends by itself. It counts only if the limit is this close in time. */
    private static final Duration SOON = Duration.ofMinutes(20);

    public Use plus(Use other) {
        return new Use(amount + other.amount, perSecond + other.perSecond, Math.max(seconds, other.seconds));
    }

    public Use withoutGrowth() {
        return new Use(amount, 0, 0);
    }

    /** Returns null if it does not grow, or if the limit is too far away. */
    public @Nullable Duration timeUntil(long limit) {
        double left = Math.max(0, limit - amount) / perSecond;
        boolean mayBeDownload = 2 * amount < limit && seconds < SOON.toSeconds() && left > SOON.toSeconds();
        return perSecond > 0
                        && !mayBeDownload
                        && left <= Math.min(FORECAST_PER_WATCHED * seconds, LONGEST_FORECAST.toSeconds())
                ? Duration.ofSeconds((long) left)
                : null;
    }
}
