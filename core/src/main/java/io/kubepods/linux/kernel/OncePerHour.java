package io.kubepods.linux.kernel;

/**
 * Limits a repeated log line to the first occurrence and then one an hour.
 *
 * <p>Not thread-safe.
 */
public final class OncePerHour {
    private static final long AGAIN_NANOS = 3_600_000_000_000L;

    private boolean said;
    private long saidAt;

    /**
     * True if the line must be logged now.
     *
     * @param now {@link System#nanoTime()}
     */
    public boolean isDue(long now) {
        if (said && now - saidAt < AGAIN_NANOS) {
            return false;
        }
        said = true;
        saidAt = now;
        return true;
    }
}
