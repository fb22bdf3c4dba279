package io.kubepods.diagnosis.report;

import io.kubepods.diagnosis.needs.Basis;
import io.kubepods.diagnosis.sizing.ResourceSetting;
import io.kubepods.model.Code;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Recommended requests and limits of all containers.
 *
 * @param surplusCores the CPU that lower requests would free; {@code surplusBytes} is the memory
 * @param unobserved the number of containers without a recommendation
 * @param containers first those that need more than they have, then those whose lower requests would free the most
 */
public record AdviceReport(
        double surplusCores,
        long surplusBytes,
        long unobserved,
        @Nullable Shares requestedShares,
        List<Container> containers) {
    public record Shares(@Nullable Share cpu, @Nullable Share memory) {}

    /** The share of the node's allocatable amount that its pods request. */
    public record Share(double now, double recommended) {}

    /** The advice for one container. {@code savings} is the CPU and memory that lower requests free, in cores. */
    public record Container(
            String namespace,
            String pod,
            String container,
            @Nullable Integer observedMinutes,
            double savings,
            List<Setting> settings,
            List<Setting> podSettings,
            List<String> notes)
            implements PodName {
        /** Returns the container's settings, followed by the pod's. */
        public Stream<Setting> allSettings() {
            return Stream.concat(settings.stream(), podSettings.stream());
        }
    }

    /**
     * A {@link ResourceSetting} with its amounts as Kubernetes quantities, such as {@code 450m}.
     *
     * @param need the amount that the container needs; null if that is unknown, even if a fix recommends a value
     */
    public record Setting(
            String setting,
            @Nullable String now,
            @Nullable String recommended,
            @Nullable String need,
            @Nullable Code<ResourceSetting.Change> change,
            String reason,
            Code<Basis.Kind> reasonCode) {
        public boolean is(ResourceSetting.Change direction) {
            return change != null && change.is(direction);
        }

        /** Returns true if the value is the estimate of a problem's fix, because the agent has measured no need yet. */
        public boolean comesFromFix() {
            return need == null && isBecauseOf(Basis.Kind.RAISED_WITH_PROBLEM);
        }

        public boolean isBecauseOf(Basis.Kind kind) {
            return reasonCode.is(kind);
        }
    }
}
