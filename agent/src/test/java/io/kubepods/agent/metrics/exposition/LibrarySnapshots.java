package io.kubepods.agent.metrics.exposition;

import io.kubepods.measure.throttling.TickHistogram;
import io.prometheus.metrics.model.snapshots.ClassicHistogramBuckets;
import io.prometheus.metrics.model.snapshots.CounterSnapshot;
import io.prometheus.metrics.model.snapshots.CounterSnapshot.CounterDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.Exemplar;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot.GaugeDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.HistogramSnapshot;
import io.prometheus.metrics.model.snapshots.HistogramSnapshot.HistogramDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.InfoSnapshot;
import io.prometheus.metrics.model.snapshots.InfoSnapshot.InfoDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricSnapshot;
import io.prometheus.metrics.model.snapshots.NativeHistogramBuckets;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Converts a family into the model of the Prometheus library, whose writers are the reference for ours. */
final class LibrarySnapshots {
    private record Series(
            double value, Labels labels, @Nullable Exemplar exemplar) {}

    private LibrarySnapshots() {}

    static MetricSnapshot of(Family<Labels> family, List<Labels> subjects, Table.Exemplars<Labels> exemplars) {
        List<Series> all = new ArrayList<>();
        List<HistogramDataPointSnapshot> histograms = new ArrayList<>();
        for (Labels subject : subjects) {
            Labels labels = subject;
            for (Family.Text<Labels> text : family.texts()) {
                labels = labels.add(text.label(), text.value().apply(subject));
            }
            for (Family.Point<Labels> point : family.points()) {
                List<String> values = point.labelValues();
                all.add(new Series(
                        point.value().applyAsDouble(subject),
                        labels.merge(Labels.of(family.labels(), values)),
                        exemplars.of(subject)));
            }
            TickHistogram histogram =
                    family.histogram() == null ? null : family.histogram().apply(subject);
            if (histogram != null) {
                histograms.add(snapshot(histogram, labels));
            }
        }
        all.removeIf(series -> Double.isNaN(series.value));
        return switch (family.type()) {
            case COUNTER ->
                new CounterSnapshot(
                        family.metadata(),
                        all.stream()
                                .map(each -> new CounterDataPointSnapshot(each.value, each.labels, each.exemplar, 0))
                                .toList());
            case GAUGE ->
                new GaugeSnapshot(
                        family.metadata(),
                        all.stream()
                                .map(each -> new GaugeDataPointSnapshot(each.value, each.labels, null))
                                .toList());
            case INFO ->
                new InfoSnapshot(
                        family.metadata(),
                        all.stream()
                                .map(each -> new InfoDataPointSnapshot(each.labels))
                                .toList());
            case HISTOGRAM -> new HistogramSnapshot(family.metadata(), histograms);
        };
    }

    private static HistogramDataPointSnapshot snapshot(TickHistogram histogram, Labels labels) {
        NativeHistogramBuckets.Builder natives = NativeHistogramBuckets.builder();
        histogram.nativeBuckets(natives::bucket);
        return HistogramDataPointSnapshot.builder()
                .classicHistogramBuckets(ClassicHistogramBuckets.of(Histograms.BOUNDS, histogram.counts()))
                .nativeSchema(TickHistogram.SCHEMA)
                .nativeZeroCount(histogram.zeroCount())
                .nativeZeroThreshold(TickHistogram.ZERO_THRESHOLD)
                .nativeBucketsForPositiveValues(natives.build())
                .sum(histogram.sum())
                .labels(labels)
                .createdTimestampMillis(histogram.createdMillis())
                .build();
    }
}
