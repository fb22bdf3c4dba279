package io.kubepods.diagnosis.alert;

import java.time.Duration;
import java.time.Instant;

/**
 * The times of a problem that comes and goes. For example, its longest gap was 4 minutes, and it was last seen at
 * 12:00. With a {@code minHold} of 3 minutes, {@link #goneAt} returns 12:08.
 *
 * @param last when the problem was last seen
 * @param lasted the time that counts towards its {@link Trigger}
 */
record Recurrence(Instant last, Duration lasted, Duration longestGap) {
    static final Duration LONGEST_HOLD = Duration.ofHours(1);

    static Recurrence first(Instant time) {
        return new Recurrence(time, Duration.ZERO, Duration.ZERO);
    }

    Duration until(Instant time) {
        return Duration.between(last, time);
    }

    Recurrence next(Instant time, Duration moreLasted, Duration gap) {
        return new Recurrence(time, lasted.plus(moreLasted), max(longestGap, gap));
    }

    Recurrence movedBy(Duration step) {
        return new Recurrence(last.plus(step), lasted, longestGap);
    }

    /** Caps {@code last} at now, for a clock that was set back unnoticed: by a few seconds, or during a reboot. */
    Recurrence notAfter(Instant now) {
        return last.isAfter(now) ? new Recurrence(now, lasted, longestGap) : this;
    }

    /** Returns when the problem counts as gone: after twice its longest gap, from {@code minHold} up to an hour. */
    Instant goneAt(Duration minHold) {
        return last.plus(min(LONGEST_HOLD, max(minHold, longestGap.multipliedBy(2))));
    }

    static <T extends Comparable<T>> T min(T a, T b) {
        return a.compareTo(b) < 0 ? a : b;
    }

    static <T extends Comparable<T>> T max(T a, T b) {
        return a.compareTo(b) > 0 ? a : b;
    }
}
