package io.kubepods.linux.kernel;

/** Says when to read something again that is assumed to be unchanged. So a wrong assumption only delays a value. */
public final class Recheck {
    /** The longest age of a value that changes without any sign, in nanoseconds. */
    public static final long MINUTE = 60_000_000_000L;

    /** The longest age of a value whose changes should have been noticed. */
    public static final long FIVE_MINUTES = 5 * MINUTE;

    private static final int STEPS = 61;

    private final byte step;
    private boolean hasStarted;
    private boolean isShortened;
    private long checkedAt;

    /** @param id of the cgroup or process. It shortens the first interval by up to a quarter, so that not all are due at once */
    public Recheck(long id) {
        step = (byte) Math.floorMod(Long.hashCode(id * 0x9E37_79B9_7F4A_7C15L), STEPS); // ids rise in equal steps
    }

    /**
     * Returns true for the first call, and then once in each interval.
     *
     * @param now {@link System#nanoTime()}
     */
    public boolean isDue(long longestAge, long now) {
        long age = now - checkedAt;
        long quarter = longestAge / 4;
        if (hasStarted && age < (isShortened ? longestAge - quarter / STEPS * step : longestAge)) {
            return false;
        }
        isShortened = !hasStarted || age > longestAge + quarter; // after a long pause, all were due at once
        hasStarted = true;
        checkedAt = now;
        return true;
    }

    /** Begins a new interval. */
    public void done(long now) {
        isShortened = true;
        hasStarted = true;
        checkedAt = now;
    }
}
