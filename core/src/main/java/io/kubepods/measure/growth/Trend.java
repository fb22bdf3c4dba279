package io.kubepods.measure.growth;

import org.jspecify.annotations.Nullable;

/**
 * Steady growth of the floor of a container's memory, from one value to another in this many seconds. The state file stores it, so a new
 * component must be nullable.
 *
 * @param peakBytes the highest recent value. Peaks reach a limit before the floor does.
 * @param bytesPerSecond lately; above 0
 * @param restBytes how much more it grows if it keeps slowing down as it does; null if it does not slow down
 */
public record Trend(
        long fromBytes,
        long toBytes,
        long seconds,
        long peakBytes,
        double bytesPerSecond,
        @Nullable Long restBytes) {
    boolean mayGrowBy(long bytes) {
        return restBytes == null || restBytes >= bytes;
    }

    /** How long it takes to grow by this much. */
    public long secondsFor(long bytes) {
        return Math.round(bytes / bytesPerSecond);
    }
}
