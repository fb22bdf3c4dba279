package io.kubepods.plugin.advise;

import io.kubepods.diagnosis.sizing.Recommendation;
import io.kubepods.plugin.fetch.Coverage;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * The requests and limits of one workload.
 *
 * @param risk above 2 if a memory limit is too low, above 1 if a CPU limit is, above 0 if a request is
 * @param freedCores the drop in the CPU requests of all pods together; negative if they rise. {@code freedBytes} is the same for memory.
 * @param patch null if the workload has no template that can be patched
 */
public record WorkloadAdvice(
        String namespace,
        String kind,
        String name,
        int pods,
        double risk,
        double freedCores,
        long freedBytes,
        List<Container> containers,
        List<String> notes,
        @Nullable JsonNode patch) {
    /** The settings of one container. The name "" stands for the pod's own resources. */
    public record Container(String container, long observedMinutes, List<Setting> settings, List<String> notes) {
        boolean isChanged() {
            return settings.stream().anyMatch(Setting::isChanged);
        }
    }

    /** One request or limit. {@code blocked} is the needed value if a constraint rules that out; otherwise null. */
    public record Setting(
            String setting,
            @Nullable String now,
            @Nullable String recommended,
            @Nullable String blocked,
            String reason,
            String reasonCode) {
        public boolean isEstimate() {
            return reasonCode.equals(Why.ESTIMATE.code());
        }

        public boolean isChanged() {
            return !Objects.equals(now, recommended);
        }
    }

    /** The advice for all selected workloads. Without a usable history, no value is lowered. */
    public record Report(Coverage coverage, boolean hasHistory, List<WorkloadAdvice> workloads) {}

    /** Returns the freed CPU and memory as one number, in cores. */
    double savings() {
        return freedCores + (double) freedBytes / Recommendation.BYTES_PER_CORE;
    }
}
