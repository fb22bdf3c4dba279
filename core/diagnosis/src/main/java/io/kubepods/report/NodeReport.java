package io.kubepods.report;

import java.time.Instant;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The node and its containers.
 *
 * @param containers worst first; includes stopped ones that ended abnormally in the last ten minutes
 * @param alerts the open ones
 */
public record NodeReport(
        Instant time, String kernel, Memory memory, List<ContainerReport> containers, List<AlertReport> alerts) {
    /**
     * @param availableBytes memory.available, as the kubelet computes it for evictions
     * @param evictionThresholdBytes the kubelet evicts pods if less is available; 0 for never
     * @param untilEvictionBytes what is left by either of the kubelet's signals
     */
    public record Memory(
            @Nullable Long totalBytes,
            @Nullable Long availableBytes,
            @Nullable Long evictionThresholdBytes,
            @Nullable Long untilEvictionBytes,
            @Nullable Long requestedBytes,
            @Nullable Long limitsBytes) {}

    public NodeReport {
        Objects.requireNonNull(time);
        Objects.requireNonNull(memory);
    }
}
