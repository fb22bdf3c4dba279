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
 * @param points the series of each subject: one for each combination of label values, or one if there are no labels
 * @param texts the labels whose values are computed from the subject, as in an info family
 * @param histogram returns a subject's histogram; null unless the family is a histogram, which has no points
 * @param sparse lists a subject's series instead of {@code points}; null unless they differ between subjects
 * @param group null if {@code --metrics.disable} cannot leave the family out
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

    /** A label whose value is computed from the subject. The value "" leaves the label out. */
    public record Text<T>(String label, Function<T, String> value) {}

    /** One series of each subject: a value for each of the family's labels, and the function for its number. */
    public record Point<T>(List<String> labelValues, ToDoubleFunction<T> value) {
        /** Returns a point that has a series only while its number is above the threshold. */
        public Point<T> onlyAbove(double threshold) {
            return new Point<>(labelValues, subject -> {
                double number = value.applyAsDouble(subject);
                return number > threshold ? number : Double.NaN;
            });
        }
    }

    /** Files that are read only for the points with these label values, or for all points if the list is empty. */
    public record Need(Extra files, List<String> labelValues) {
        boolean appliesTo(Family<?> family) {
            return labelValues.isEmpty()
                    || family.points.stream().anyMatch(point -> labelValues.containsAll(point.labelValues));
        }
    }

    /** Lists a subject's series, each with its own labels and its value. Two calls in one scrape must agree. */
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

    /** Returns the optional files that the family needs. Points that a profile has left out need none. */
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
        if (name.endsWith("_total")) {
            return Type.COUNTER;
        }
        return name.endsWith("_info") ? Type.INFO : Type.GAUGE;
    }

    /** Returns the name without {@code _total} or {@code _info}, the help, and the unit in which that name ends. */
    MetricMetadata metadata() {
        String base = name.replaceFirst("_(total|info)$", "");
        Unit bytesOrNone = base.endsWith("_bytes") ? Unit.BYTES : null;
        return new MetricMetadata(base, help, base.endsWith("_seconds") ? Unit.SECONDS : bytesOrNone);
    }
}
