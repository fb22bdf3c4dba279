package io.kubepods.agent.metrics.exposition;

import io.kubepods.measure.readers.Extra;
import io.kubepods.measure.throttling.TickHistogram;
import io.prometheus.metrics.model.snapshots.MetricMetadata;
import io.prometheus.metrics.model.snapshots.Unit;
import java.util.List;
import java.util.function.Function;
import java.util.function.ObjDoubleConsumer;
import java.util.function.ToDoubleFunction;
import org.jspecify.annotations.Nullable;

/**
 * One metric family: name, type, help, and how to get its values from a subject (a container, pod or slice). NaN means
 * no series. {@link Families} creates it.
 *
 * @param labels the labels besides the subject's
 * @param points one for each combination of the labels' values, or a single one without a label
 * @param texts the labels of an info family, which hold its values; empty in other families
 * @param histogram only for a histogram, which has no points
 * @param sparse only for a family whose label values differ between subjects, which has no points
 * @param group null if {@code --metrics.disable} cannot leave it out
 * @param needs the files that are read only for scrapes with this family
 */
public record Family<T>(
        String name,
        String help,
        List<String> labels,
        List<Point<T>> points,
        List<Text<T>> texts,
        @Nullable Function<T, @Nullable TickHistogram> histogram,
        @Nullable Sparse<T> sparse,
        @Nullable MetricGroup group,
        List<Need> needs) {

    /**
     * The type of a family. Names of counters end in {@code _total}, and those of infos, whose value is always 1, in {@code _info}.
     * An info is written as a gauge. With the type info of OpenMetrics, the OpenTelemetry Collector would drop the suffix.
     */
    public enum Type {
        COUNTER,
        GAUGE,
        INFO,
        HISTOGRAM
    }

    /** @param value the label's value; "" leaves the label out */
    public record Text<T>(String label, Function<T, String> value) {}

    /** @param labelValues as many as the family has labels */
    public record Point<T>(List<String> labelValues, ToDoubleFunction<T> value) {
        public Point<T> onlyAbove(double threshold) {
            return new Point<>(labelValues, subject -> {
                double number = value.applyAsDouble(subject);
                return number > threshold ? number : Double.NaN;
            });
        }
    }

    /** @param labelValues of the points that need the files; empty if all do */
    public record Need(Extra files, List<String> labelValues) {
        boolean appliesTo(Family<?> family) {
            return labelValues.isEmpty()
                    || family.points.stream().anyMatch(point -> labelValues.containsAll(point.labelValues));
        }
    }

    /** Lists the series of a subject, each with its labels besides the subject's. Two calls in one scrape must list the same. */
    @FunctionalInterface
    public interface Sparse<T> {
        void series(T subject, ObjDoubleConsumer<EncodedLabels> each);
    }

    public Family<T> withPoints(List<Point<T>> others) {
        return new Family<>(name, help, labels, others, texts, histogram, sparse, group, needs);
    }

    Family<T> withHelp(String text) {
        return new Family<>(name, text, labels, points, texts, histogram, sparse, group, needs);
    }

    Family<T> withGroup(MetricGroup other) {
        return new Family<>(name, help, labels, points, texts, histogram, sparse, other, needs);
    }

    /** The files that its points need. A profile may have left out the points for other files. */
    List<Extra> extras() {
        return needs.stream()
                .filter(need -> need.appliesTo(this))
                .map(Need::files)
                .toList();
    }

    public Type type() {
        if (histogram != null) {
            return Type.HISTOGRAM;
        }
        return name.endsWith("_total") ? Type.COUNTER : name.endsWith("_info") ? Type.INFO : Type.GAUGE;
    }

    MetricMetadata metadata() {
        String base = name.replaceFirst("_(total|info)$", "");
        Unit unit = base.endsWith("_seconds") ? Unit.SECONDS : base.endsWith("_bytes") ? Unit.BYTES : null;
        return new MetricMetadata(base, help, unit);
    }
}
