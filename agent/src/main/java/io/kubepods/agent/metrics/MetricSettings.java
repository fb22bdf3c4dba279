package io.kubepods.agent.metrics;

import io.kubepods.advice.AdviceSettings;
import io.kubepods.agent.exposition.MetricSource;
import java.util.Map;
import java.util.Set;

/**
 * Which metrics to export.
 *
 * @param podLabels keys of pods' labels, by the name of the metric's label
 * @param disabled groups to leave out
 */
public record MetricSettings(Map<String, String> podLabels, Set<MetricGroup> disabled, AdviceSettings advice) {
    public static final MetricSettings DEFAULT = new MetricSettings(Map.of(), Set.of());

    public MetricSettings(Map<String, String> podLabels, Set<MetricGroup> disabled) {
        this(podLabels, disabled, AdviceSettings.DEFAULT);
    }

    /** Returns the same metrics without the disabled groups. */
    public MetricSource enabled(MetricSource metrics) {
        return scrape -> {
            scrape.leaveOut(family -> disabled.stream().anyMatch(group -> group.has(family)));
            metrics.collect(scrape);
        };
    }
}
