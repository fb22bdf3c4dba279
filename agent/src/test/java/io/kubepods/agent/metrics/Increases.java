package io.kubepods.agent.metrics;

import io.kubepods.agent.support.Exposition.Sample;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Adds up the counters as Prometheus' increase() does, without its extrapolation. A fall is a reset, and a first sample adds nothing. */
final class Increases {
    private final Map<Sample, Double> first = new HashMap<>();
    private final Map<Sample, Double> last = new HashMap<>();
    private final Map<Sample, Double> bySeries = new HashMap<>();

    void add(List<Sample> scrape) {
        for (Sample sample : scrape) {
            if (sample.name().matches(".*_(total|count|sum|bucket)")) {
                Sample series = new Sample(sample.name(), sample.labels(), 0);
                first.putIfAbsent(series, sample.value());
                Double before = last.put(series, sample.value());
                double rise = before == null ? 0 : sample.value() - before;
                bySeries.merge(series, rise < 0 ? sample.value() : rise, Double::sum);
            }
        }
    }

    /** The next samples of this metric add nothing, as after a gap that is longer than a query's range. */
    void forget(String name) {
        last.keySet().removeIf(series -> series.name().equals(name));
    }

    double of(String name) {
        return bySeries.entrySet().stream()
                .filter(each -> each.getKey().name().equals(name))
                .mapToDouble(Map.Entry::getValue)
                .sum();
    }

    /** The keys have the value 0. */
    Map<Sample, Double> bySeries() {
        return bySeries;
    }

    double firstValue(Sample series) {
        return first.getOrDefault(series, 0.0);
    }
}
