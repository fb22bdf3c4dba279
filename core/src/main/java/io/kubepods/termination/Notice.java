package io.kubepods.termination;

import java.time.Instant;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** A termination that the agent has noticed in the API. It is examined in each tick until its cause is settled. */
final class Notice {
    final long firstTick; // when it was noticed, like firstNanos
    final long firstNanos;
    /** The number of the last scan of pods in which the API showed the termination. */
    long scan;
    /** Terminations up to this time may have had a record that was dropped. They must not get a new one. */
    Instant forgottenUntil = TerminationLog.UNKNOWN_TIME;
    /** True when the agent stops. */
    boolean isLastChance;

    /** Examines the termination, and returns false to be called again in the next tick. Null once it is done. */
    @Nullable
    Predicate<Notice> examination = _ -> false;

    Notice(long tick, long nanos) {
        firstTick = tick;
        firstNanos = nanos;
    }

    boolean isForgotten(Instant time) {
        return !time.isAfter(forgottenUntil);
    }
}
