package io.kubepods.report;

import io.kubepods.advice.Basis;
import io.kubepods.advice.ResourceSetting;
import io.kubepods.advice.SideEffect;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Recommended requests and limits of all containers.
 *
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

    /** @param savings what lower requests would free, CPU and memory together, in cores */
    public record Container(
            String namespace,
            String pod,
            String container,
            @Nullable Integer observedMinutes,
            double savings,
            List<Setting> settings,
            List<Setting> podSettings,
            List<Reason<SideEffect>> notes)
            implements PodName {
        /** The settings that should change in this direction, those of the pod last. */
        public List<Setting> changes(ResourceSetting.Change change) {
            return Stream.concat(settings.stream(), podSettings.stream())
                    .filter(setting -> setting.change == change)
                    .toList();
        }
    }

    /** A {@link ResourceSetting} with its amounts as Kubernetes quantities, such as {@code 450m}. A withheld one has no need. */
    public record Setting(
            String setting,
            @Nullable String now,
            @Nullable String recommended,
            @Nullable String need,
            ResourceSetting.@Nullable Change change,
            Reason<Basis> reason) {}
}
