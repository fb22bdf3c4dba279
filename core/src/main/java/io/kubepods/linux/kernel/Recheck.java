package io.kubepods.linux.kernel;

/**
 * Says when to read something again that is assumed to be unchanged. So a wrong assumption only delays a value.
 *
 * <p>For example, with {@link #MINUTE} the first call is due. The next one is due after 45 to 60 s, depending on the
 * id, and then one in every 60 s.
 */
public final class Recheck {
    /** The longest age of a value that changes without any sign, in nanoseconds. */
    public static final long MINUTE = 60_000_000_000L;

    /** The longest age of a value whose changes should have been noticed. */
    public static final long FIVE_MINUTES = 5 * MINUTE;

    private static final int STAGGER_STEPS = 61;

    private final byte staggerStep;
    private boolean hasStarted;
    private boolean isShortened;
    private long checkedAt;

    /** Takes the id of a cgroup or process. It shortens the first interval, so that not all are due at once. */
    public Recheck(long id) {
        // Hashed, because ids rise in equal steps.
        staggerStep = (byte) Math.floorMod(Long.hashCode(id * 0x9E37_79B9_7F4A_7C15L), STAGGER_STEPS);
    }

    /** Returns true for the first call, and then once in each interval. Each true result begins a new interval. */
    public boolean isDue(long maxAgeNanos, long now) {
        long ageNanos = now - checkedAt;
        long quarterNanos = maxAgeNanos / 4;
        long intervalNanos = isShortened ? maxAgeNanos - quarterNanos / STAGGER_STEPS * staggerStep : maxAgeNanos;
        if (hasStarted && ageNanos < intervalNanos) {
            return false;
        }
        isShortened = !hasStarted || ageNanos > maxAgeNanos + quarterNanos; // after a long pause, all are due at once
        hasStarted = true;
        checkedAt = now;
        return true;
    }

    /** Records a read that was made without {@link #isDue}. The next interval begins, and is a shortened one. */
    public void done(long now) {
        isShortened = true;
        hasStarted = true;
        checkedAt = now;
    }
}
