package io.kubepods.measure.storage;

import io.kubepods.measure.growth.Urgency;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * An amount of bytes or inodes, with its growth.
 *
 * @param perSecond the growth in a second; 0 unless the amount grows steadily
 * @param seconds for how long the amount has grown
 */
public record Use(long amount, double perSecond, long seconds) {
    public static final Use NONE = new Use(0, 0, 0);

    /** The time left until the amount reaches a limit at its current rate, and how urgent that is. */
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

    /** Returns when the amount reaches this limit; null without growth, or if the growth is too young or slow. */
    public @Nullable Outlook outlook(long limit) {
        double secondsLeft = Math.max(0, limit - amount) / perSecond;
        Urgency urgency = perSecond > 0 && limit > 0 ? Urgency.of(seconds, secondsLeft, (double) amount / limit) : null;
        return urgency == null ? null : new Outlook(Duration.ofSeconds((long) secondsLeft), urgency);
    }
}
