package io.kubepods.agent.exposition;

import io.kubepods.throttling.TickHistogram;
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
import io.prometheus.metrics.model.snapshots.MetricMetadata;
import io.prometheus.metrics.model.snapshots.MetricSnapshot;
import java.lang.ref.SoftReference;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * All families of one kind of subject. A subject's labels are built once and kept until its name changes.
 *
 * <p>Used only by the thread that holds the sampler's lock.
 */
public final class Table<T> {
    private final List<Family<T>> families;
    private final List<TextFamily.Template> templates;
    private final Function<T, Labels> labelsOf;

    /** A soft reference, because it holds containers that may be deleted before the next scrape, and there may be no next scrape. */
    private SoftReference<Subjects<T>> latest = new SoftReference<>(null);

    private record Labelled<T>(T subject, Labels labels) {}

    /** The subjects of the latest scrape with their labels. */
    private static final class Subjects<T> {
        final List<T> source;
        final List<Labelled<T>> byName;
        /** One element for each info family, which has its own labels, and a last one for all other families. Created when needed. */
        final EncodedLabels[] @Nullable [] texts;

        Subjects(List<T> source, Function<T, Labels> labelsOf, int families) {
            this.source = source;
            byName = source.stream()
                    .map(subject -> new Labelled<>(subject, labelsOf.apply(subject)))
                    .sorted(Comparator.comparing(Labelled::labels))
                    .toList();
            texts = new EncodedLabels[families + 1][];
        }
    }

    public Table(List<Family<T>> families, Function<T, Labels> labelsOf) {
        this.families = families;
        this.templates = families.stream().map(TextFamily.Template::new).toList();
        this.labelsOf = labelsOf;
    }

    /** Returns an example event for a counter. */
    public interface Exemplars<T> {
        /** @param labelValue the value of the family's first label */
        @Nullable
        Exemplar of(T subject, String labelValue);
    }

    /** @param subjects must be a new list if any subject or name has changed */
    public void collect(List<T> subjects, Scrape scrape) {
        collect(subjects, null, scrape);
    }

    /** @param exemplars for counters with a label; null for none */
    public void collect(List<T> subjects, @Nullable Exemplars<T> exemplars, Scrape scrape) {
        Subjects<T> labelled = latest.get();
        if (labelled == null || labelled.source != subjects) {
            labelled = new Subjects<>(subjects, labelsOf, families.size());
            latest = new SoftReference<>(labelled);
        }
        for (int i = 0; i < families.size(); i++) {
            Family<T> family = families.get(i);
            MetricMetadata metadata = templates.get(i).metadata;
            Exemplars<T> own =
                    family.type() != Family.Type.COUNTER || family.labels().isEmpty() ? null : exemplars;
            if (!scrape.wants(metadata.getPrometheusName())) {
                continue;
            }
            if (!scrape.isText() || own != null) {
                scrape.add(snapshot(family, metadata, labelled.byName, own));
                continue;
            }
            TextFamily text = new TextFamily(templates.get(i), texts(i, labelled));
            addValues(family, labelled.byName, text);
            text.addTo(scrape);
        }
    }

    private static <T> void addValues(Family<T> family, List<Labelled<T>> byName, TextFamily text) {
        Function<T, @Nullable TickHistogram> histograms = family.histogram();
        List<Family.Point<T>> points = family.points();
        for (Labelled<T> each : byName) {
            T subject = each.subject;
            if (histograms != null) {
                Histograms.add(histograms.apply(subject), text);
            }
            for (int i = 0; i < points.size(); i++) {
                text.add(points.get(i).value().applyAsDouble(subject));
            }
        }
    }

    private EncodedLabels[] texts(int index, Subjects<T> labelled) {
        Family<T> family = families.get(index);
        int place = family.texts().isEmpty() ? families.size() : index;
        EncodedLabels[] texts = labelled.texts[place];
        if (texts == null) {
            texts = new EncodedLabels[labelled.byName.size()];
            for (int i = 0; i < texts.length; i++) {
                Labels labels = withTexts(family, labelled.byName.get(i));
                texts[i] = new EncodedLabels(labels, i == 0 ? null : texts[i - 1]);
            }
            labelled.texts[place] = texts;
        }
        return texts;
    }

    private static <T> Labels withTexts(Family<T> family, Labelled<T> subject) {
        Labels all = subject.labels;
        for (Family.Text<T> text : family.texts()) {
            String value = text.value().apply(subject.subject);
            all = value.isEmpty() ? all : all.add(text.label(), value);
        }
        return all;
    }

    private static <T> MetricSnapshot snapshot(
            Family<T> family, MetricMetadata metadata, List<Labelled<T>> subjects, @Nullable Exemplars<T> exemplars) {
        return switch (family.type()) {
            case COUNTER -> new CounterSnapshot(metadata, series(family, subjects, exemplars, Table::counter));
            case GAUGE -> new GaugeSnapshot(metadata, series(family, subjects, null, GaugeDataPointSnapshot::new));
            case INFO ->
                new InfoSnapshot(
                        metadata,
                        series(family, subjects, null, (value, labels, exemplar) -> new InfoDataPointSnapshot(labels)));
            case HISTOGRAM -> new HistogramSnapshot(metadata, histograms(family, subjects));
        };
    }

    private static CounterDataPointSnapshot counter(double value, Labels labels, @Nullable Exemplar exemplar) {
        return new CounterDataPointSnapshot(value, labels, exemplar, 0);
    }

    private interface Series<S> {
        S of(double value, Labels labels, @Nullable Exemplar exemplar);
    }

    /** Does not cache the labels, because those of all series would not fit into the heap. */
    private static <T, S> List<S> series(
            Family<T> family, List<Labelled<T>> subjects, @Nullable Exemplars<T> exemplars, Series<S> series) {
        List<S> all = new ArrayList<>(subjects.size() * family.points().size());
        for (Labelled<T> each : subjects) {
            T subject = each.subject;
            for (Family.Point<T> point : family.points()) {
                double value = point.value().applyAsDouble(subject);
                if (!Double.isNaN(value)) {
                    Labels labels = withTexts(family, each).merge(Labels.of(family.labels(), point.labelValues()));
                    Exemplar exemplar = exemplars == null
                            ? null
                            : exemplars.of(subject, point.labelValues().get(0));
                    all.add(series.of(value, labels, exemplar));
                }
            }
        }
        return all;
    }

    private static <T> List<HistogramDataPointSnapshot> histograms(Family<T> family, List<Labelled<T>> subjects) {
        List<HistogramDataPointSnapshot> all = new ArrayList<>();
        for (Labelled<T> each : subjects) {
            TickHistogram histogram = Objects.requireNonNull(family.histogram()).apply(each.subject);
            if (histogram != null) {
                all.add(Histograms.snapshot(histogram, each.labels));
            }
        }
        return all;
    }
}
