package io.kubepods.measure.growth;

import org.jspecify.annotations.Nullable;

/**
 * Steady growth of a container's floor, which is the memory that cannot be reclaimed, from one value to another in this
 * many seconds. The state file stores this record, so a new component must be nullable.
 *
 * @param peakBytes the highest recent value. Peaks reach a limit before the floor does.
 * @param bytesPerSecond the recent rate of growth; above 0
 * @param restBytes how much more the floor grows if it keeps slowing down as it does; null if it does not slow down
 */
public record Trend(
        long fromBytes,
        long toBytes,
        long seconds,
        long peakBytes,
        double bytesPerSecond,
        @Nullable Long restBytes) {
    /** Returns false if the growth slows down so much that it stops before it has added this many bytes. */
    boolean mayGrowBy(long bytes) {
        return restBytes == null || restBytes >= bytes;
    }

    /** Returns the seconds that the floor needs to grow by this many bytes. */
    public long secondsFor(long bytes) {
        return Math.round(bytes / bytesPerSecond);
    }
}
