package io.kubepods.agent.metrics.exposition;

import java.util.Arrays;
import java.util.stream.Collectors;

/** Metrics that {@code --metrics.disable} leaves out together. A family names its group where it is declared. */
public enum MetricGroup {
    AUDIT,
    DISK,
    MEMORY_EVENTS,
    MEMORY_STAT,
    NETWORK,
    PRESSURE,
    PROBLEMS,
    THROTTLE_HISTOGRAMS;

    /** Returns the group's name as users write it, such as {@code memory-stat}. */
    public String label() {
        return name().toLowerCase(java.util.Locale.ROOT).replace('_', '-');
    }

    /** Returns the group with this label, or throws an {@link IllegalArgumentException} with a message for the user. */
    public static MetricGroup of(String label) {
        return Arrays.stream(values())
                .filter(group -> group.label().equals(label))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("There is no group of metrics " + label
                        + ". The groups are "
                        + Arrays.stream(values()).map(MetricGroup::label).collect(Collectors.joining(", ")) + "."));
    }
}
