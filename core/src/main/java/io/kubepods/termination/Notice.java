package io.kubepods.termination;

import java.time.Instant;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** An end that the API shows. It is examined in each tick until its cause is settled. */
final class Notice {
    final long firstTick;
    final long firstNanos;
    /** The last scan in which the API showed the end. */
    long scan;
    /** The end may have been recorded and dropped if it is not later than this. */
    Instant forgottenUntil = TerminationLog.UNKNOWN_TIME;
    /** True when the agent stops. */
    boolean isLastChance;

    /** Returns false to be called again in the next tick; null after that. */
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
