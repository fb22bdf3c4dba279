package io.kubepods.measure.history;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * The last ten minutes of one instance of a container. Limits are the kernel's, and null if there is none.
 *
 * @param end the time that the series count back from
 * @param millicores the CPU usage, in averages of ten seconds
 * @param throttledPercent the throttled periods in each ten seconds, in percent
 * @param floorBytes the memory that cannot be reclaimed, in even steps; null unless it has grown steadily for more than ten minutes
 */
public record Timeline(
        String container,
        String containerId,
        Instant end,
        @Nullable Long requestBytes,
        @Nullable Long limitBytes,
        @Nullable Long requestMillicores,
        @Nullable Long limitMillicores,
        Series workingSetBytes,
        Series millicores,
        Series throttledPercent,
        @Nullable Series floorBytes) {}
