package io.kubepods.termination;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Says how long ago a timestamp was made, even if the wall clock has been set since. It remembers the last such jump. */
final class WallClock {
    /** A smaller difference between the two clocks may come from a slow tick. */
    private static final long JUMP_MILLIS = 10_000;

    private static final Duration LONGEST_BOOT = Duration.ofMinutes(10);

    private static final long INEXACT_MILLIS = StoppedPod.INEXACT.toMillis();

    /** The same moment on the monotonic clock and the wall clock. */
    private long nowNanos;

    private long nowMillis;
    private boolean hasTicked;
    private long firstNanos;
    /** Positive if the clock was set forward; 0 without a jump. */
    private long jumpMillis;

    private long jumpSeenAt;
    private long allJumpsMillis;

    /** Returns the jump since the last call in milliseconds, or 0. */
    long set(long nanos, long millis) {
        long jump = millis - nowMillis - TimeUnit.NANOSECONDS.toMillis(nanos - nowNanos);
        boolean hasJumped = nowMillis != 0 && Math.abs(jump) > JUMP_MILLIS;
        if (hasJumped) {
            jumpMillis = jump;
            jumpSeenAt = nanos;
            allJumpsMillis += jump;
        }
        firstNanos = hasTicked ? firstNanos : nanos;
        hasTicked = true;
        nowNanos = nanos;
        nowMillis = millis;
        return hasJumped ? jump : 0;
    }

    long allJumpsMillis() {
        return allJumpsMillis;
    }

    Optional<Instant> timeAt(long nanos) {
        return nowMillis == 0
                ? Optional.empty()
                : Optional.of(now().plusMillis(TimeUnit.NANOSECONDS.toMillis(nanos - nowNanos)));
    }

    /** Returns the last jump if the time is from before it, and otherwise 0. */
    long jumpSince(Instant time) {
        return age(time).toMillis() == nowMillis - time.toEpochMilli() - jumpMillis ? jumpMillis : 0;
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

    /** A time that fits the clock both before and after the jump gets the lower age. A time that fits neither gets the age 0. */
    Duration age(Instant time) {
        long age = nowMillis - time.toEpochMilli();
        long byOldClock = age - jumpMillis;
        boolean fitsOldClock =
                jumpMillis != 0 && byOldClock >= TimeUnit.NANOSECONDS.toMillis(nowNanos - jumpSeenAt) - JUMP_MILLIS;
        if (isInFuture(time)) {
            return Duration.ofMillis(fitsOldClock ? byOldClock : 0);
        }
        return Duration.ofMillis(fitsOldClock ? Math.min(age, byOldClock) : age);
    }

    boolean isOlder(Instant time, Duration limit) {
        return age(time).compareTo(limit) > 0;
    }

    /** Moves a time in the future to the moment at which it was made. */
    Instant inPast(Instant time) {
        return isInFuture(time) ? now().minus(age(time)) : time;
    }

    /** The same moment on the monotonic clock. */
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
        return age(time).toMillis() < TimeUnit.NANOSECONDS.toMillis(nowNanos - firstNanos)
                && (jumpMillis != 0 || !isInFuture(time));
    }

    TerminationLog.@Nullable Clock save() {
        return nowMillis == 0 ? null : new TerminationLog.Clock(nowNanos, nowMillis);
    }

    /** Call before the first tick, which then notices a jump since the state was saved. */
    void restore(TerminationLog.@Nullable Clock saved) {
        if (saved != null) {
            nowNanos = saved.nanos();
            nowMillis = saved.millis();
        }
    }
}
