package io.kubepods.diagnosis.report;

import java.time.Instant;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The node and its containers.
 *
 * @param containers worst first; includes stopped ones that terminated abnormally in the last ten minutes
 * @param alerts the open alerts
 */
public record NodeReport(
        Instant time, String kernel, Memory memory, List<ContainerReport> containers, List<AlertReport> alerts) {
    /**
     * The node's memory.
     *
     * @param availableBytes memory.available, as the kubelet computes it for evictions
     * @param evictionThresholdBytes the kubelet evicts pods if less is available; 0 for never
     * @param untilEvictionBytes the memory left until either of the kubelet's signals starts an eviction
     * @param kernelAvailableBytes MemAvailable. The kubelet's value does not subtract what the kernel itself holds, such as ZFS's cache
     */
    public record Memory(
            @Nullable Long totalBytes,
            @Nullable Long availableBytes,
            @Nullable Long evictionThresholdBytes,
            @Nullable Long untilEvictionBytes,
            @Nullable Long requestedBytes,
            @Nullable Long limitsBytes,
            @Nullable Long kernelAvailableBytes) {
        /** True if MemAvailable is less than half of the kubelet's value, and a tenth of the node's memory is between them. */
        public boolean kubeletOverestimates() {
            return totalBytes != null
                    && availableBytes != null
                    && kernelAvailableBytes != null
                    && availableBytes - kernelAvailableBytes > Math.max(availableBytes / 2, totalBytes / 10);
        }
    }

    public NodeReport {
        Objects.requireNonNull(time);
        Objects.requireNonNull(memory);
    }
}
