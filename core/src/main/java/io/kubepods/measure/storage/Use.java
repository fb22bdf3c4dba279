package io.kubepods.measure.storage;

import io.kubepods.measure.growth.Urgency;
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

    /** When the amount reaches a limit at this rate. */
    public record Outlook(Duration left, Urgency urgency) {
        public boolean isWarning() {
            return urgency == Urgency.WARNING;
        }
    }

    public Use plus(Use other) {
        return new Use(amount + other.amount, perSecond + other.perSecond, Math.max(seconds, other.seconds));
    }

    public Use withoutGrowth() {
        return new Use(amount, 0, 0);
    }

    /** Returns null if it does not grow, or if the limit is too far away. */
    public @Nullable Outlook outlook(long limit) {
        double left = Math.max(0, limit - amount) / perSecond;

        Urgency urgency = perSecond > 0 && limit > 0 ? Urgency.of(seconds, left, (double) amount / limit) : null;
        return urgency == null ? null : new Outlook(Duration.ofSeconds((long) left), urgency);
    }
}
