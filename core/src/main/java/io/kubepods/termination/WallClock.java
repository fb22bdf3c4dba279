package io.kubepods.termination;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Says how old a timestamp is, even if the wall clock has been set since. It remembers the last such <i>step</i>. For
 * example, the clock is set from 10:00 to 11:00. At 11:01, the timestamp 09:59 is 2 minutes old, and not 62.
 */
final class WallClock {
    /** The difference between the two clocks above which there was a step. A smaller one may come from a slow tick. */
    private static final long STEP_THRESHOLD_MILLIS = 10_000;

    /** The longest time from a boot until the runtime reports the containers that it has lost. */
    private static final Duration LONGEST_BOOT = Duration.ofMinutes(10);

    private static final long INEXACT_MILLIS = StoppedPod.INEXACT.toMillis();

    /** The last tick on the monotonic clock. {@link #nowMillis} is the same moment on the wall clock. */
    private long nowNanos;

    private long nowMillis;
    private boolean hasTicked;
    private long firstTickNanos;
    /** The last step: positive if the clock was set forward; 0 if there was none. */
    private long lastStepMillis;

    private long stepSeenNanos;
    private long allStepsMillis;

    /** Takes both clocks' times at a tick. Returns the step since the last tick in milliseconds, or 0. */
    long tick(long nanos, long millis) {
        long stepMillis = millis - nowMillis - TimeUnit.NANOSECONDS.toMillis(nanos - nowNanos);
        boolean hasStepped = nowMillis != 0 && Math.abs(stepMillis) > STEP_THRESHOLD_MILLIS;
        if (hasStepped) {
            lastStepMillis = stepMillis;
            stepSeenNanos = nanos;
            allStepsMillis += stepMillis;
        }
        firstTickNanos = hasTicked ? firstTickNanos : nanos;
        hasTicked = true;
        nowNanos = nanos;
        nowMillis = millis;
        return hasStepped ? stepMillis : 0;
    }

    long allStepsMillis() {
        return allStepsMillis;
    }

    /** Converts a monotonic time to the wall clock; empty if no tick is known. */
    Optional<Instant> timeAt(long nanos) {
        return nowMillis == 0
                ? Optional.empty()
                : Optional.of(now().plusMillis(TimeUnit.NANOSECONDS.toMillis(nanos - nowNanos)));
    }

    /** Returns the last step if the time is from before that step, and otherwise 0. */
    long stepMillisSince(Instant time) {
        return age(time).toMillis() == nowMillis - time.toEpochMilli() - lastStepMillis ? lastStepMillis : 0;
    }

    /** The time of the last tick. */
    Instant now() {
        return Instant.ofEpochMilli(nowMillis);
    }

    boolean hasTicked() {
        return hasTicked;
    }

    long nowNanos() {
        return nowNanos;
    }

    boolean isInFuture(Instant time) {
        return time.toEpochMilli() - nowMillis > INEXACT_MILLIS;
    }

    /** Returns a time's age: the lower one if it fits the clock before and after the step; 0 if it fits neither. */
    Duration age(Instant time) {
        long ageMillis = nowMillis - time.toEpochMilli();
        long oldClockAgeMillis = ageMillis - lastStepMillis;
        long sinceStepMillis = TimeUnit.NANOSECONDS.toMillis(nowNanos - stepSeenNanos);
        boolean fitsOldClock = lastStepMillis != 0 && oldClockAgeMillis >= sinceStepMillis - STEP_THRESHOLD_MILLIS;
        if (isInFuture(time)) {
            return Duration.ofMillis(fitsOldClock ? oldClockAgeMillis : 0);
        }
        return Duration.ofMillis(fitsOldClock ? Math.min(ageMillis, oldClockAgeMillis) : ageMillis);
    }

    boolean isOlder(Instant time, Duration limit) {
        return age(time).compareTo(limit) > 0;
    }

    /** Moves a time in the future to the moment at which it was made. */
    Instant inPast(Instant time) {
        return isInFuture(time) ? now().minus(age(time)) : time;
    }

    /** Converts a timestamp to the monotonic clock. */
    long nanos(Instant time) {
        return nowNanos - TimeUnit.MILLISECONDS.toNanos(age(time).toMillis());
    }

    /** True if the node has booted between these times, and shortly before the second. The monotonic clock starts at the boot. */
    boolean hasBooted(Instant after, Instant before) {
        Instant boot = now().minusNanos(nowNanos);
        return after.isBefore(boot) && boot.isBefore(before) && before.isBefore(boot.plus(LONGEST_BOOT));
    }

    /** True if this agent was running at that time. */
    boolean wasRunning(Instant time) {
        return age(time).toMillis() < TimeUnit.NANOSECONDS.toMillis(nowNanos - firstTickNanos)
                && (lastStepMillis != 0 || !isInFuture(time));
    }

    TerminationLog.@Nullable Clock save() {
        return nowMillis == 0 ? null : new TerminationLog.Clock(nowNanos, nowMillis);
    }

    /** Restores the previous agent's last tick. Call before the first tick, which then notices a step since. */
    void restore(TerminationLog.@Nullable Clock saved) {
        if (saved != null) {
            nowNanos = saved.nanos();
            nowMillis = saved.millis();
        }
    }
}
