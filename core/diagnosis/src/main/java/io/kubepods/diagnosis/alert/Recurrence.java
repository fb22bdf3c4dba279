package io.kubepods.diagnosis.alert;

import java.time.Duration;
import java.time.Instant;

/**
 * The times of a harm that comes and goes.
 *
 * @param last when it was last seen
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

    Recurrence next(Instant time, Duration more, Duration gap) {
        return new Recurrence(time, lasted.plus(more), max(longestGap, gap));
    }

    Recurrence movedBy(Duration step) {
        return new Recurrence(last.plus(step), lasted, longestGap);
    }

    /** For a clock that was set back unnoticed: by a few seconds, or during a reboot. */
    Recurrence notAfter(Instant now) {
        return last.isAfter(now) ? new Recurrence(now, lasted, longestGap) : this;
    }

    /** A harm is gone when it has stayed away for twice its longest gap. */
    Instant goneAt(Duration leastHold) {
        return last.plus(min(LONGEST_HOLD, max(leastHold, longestGap.multipliedBy(2))));
    }

    static <T extends Comparable<T>> T min(T a, T b) {
        return a.compareTo(b) < 0 ? a : b;
    }

    static <T extends Comparable<T>> T max(T a, T b) {
        return a.compareTo(b) > 0 ? a : b;
    }
}
