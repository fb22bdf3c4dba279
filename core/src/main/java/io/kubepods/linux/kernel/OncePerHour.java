package io.kubepods.linux.kernel;

/** Limits a repeated log line to the first occurrence and then one an hour. Not thread-safe. */
public final class OncePerHour {
    private static final long INTERVAL_NANOS = 3_600_000_000_000L;

    private boolean hasLogged;
    private long loggedAt;

    /** Returns true if the line must be logged at this {@link System#nanoTime()}, and then starts the next hour. */
    public boolean isDue(long now) {
        if (hasLogged && now - loggedAt < INTERVAL_NANOS) {
            return false;
        }
        hasLogged = true;
        loggedAt = now;
        return true;
    }
}
