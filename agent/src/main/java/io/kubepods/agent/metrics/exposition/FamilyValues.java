package io.kubepods.agent.metrics.exposition;

import io.prometheus.metrics.model.snapshots.Exemplar;
import io.prometheus.metrics.model.snapshots.Labels;
import java.io.IOException;
import java.lang.ref.Reference;
import java.lang.ref.SoftReference;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * A family's values in one scrape. They are copied under the sampler's lock, and written after it is released. Labels are encoded once, so
 * a scrape creates no object per series.
 *
 * <p>The values form a grid. Each subject, such as a pod, has a row. Each point, which is one of a subject's series,
 * has a column. In a sparse family, whose points differ between subjects, each series has its own row.
 */
final class FamilyValues {
    private static final Reference<double[]> NO_SPARE = new SoftReference<>(null);
    private static final double[] RELEASED = {}; // replaces an array that was given back for reuse

    /** Arrays have room for a multiple of this many rows, so that they still fit after pods have come and gone. */
    private static final int ROWS_PER_STEP = 32;

    /** The parts of a family that are the same in every scrape. */
    static final class Template {
        /** The family's name without {@code _total} or {@code _info}. */
        final String name;

        private final EncodedLabels[] columns; // the labels of each column
        private final TextFamily text;
        private final ProtobufFamily protobuf;
        /** The array of an earlier scrape, for reuse. The garbage collector takes it if the heap is small. */
        private final AtomicReference<Reference<double[]>> spare = new AtomicReference<>(NO_SPARE);

        Template(Family<?> family) {
            name = family.metadata().getPrometheusName();
            if (family.histogram() != null) {
                columns = Histograms.columns();
            } else if (family.sparse() != null) {
                columns = new EncodedLabels[] {EncodedLabels.NONE};
            } else {
                columns = family.points().stream()
                        .map(point -> EncodedLabels.of(Labels.of(family.labels(), point.labelValues())))
                        .toArray(EncodedLabels[]::new);
            }
            text = new TextFamily(family, columns.length);
            protobuf = new ProtobufFamily(family);
        }

        /** Returns an array for this many rows: the spare one if its size fits, or a new one. It is not cleared. */
        private double[] takeArray(int rows) {
            int length = (rows / ROWS_PER_STEP + 1) * ROWS_PER_STEP * columns.length;
            double[] values = spare.getAndSet(NO_SPARE).get();
            return values != null && values.length >= length && values.length <= 2 * length
                    ? values
                    : new double[length];
        }
    }

    private final Template template;
    private final EncodedLabels[] subjects;
    private final EncodedLabels @Nullable [] sparsePoints;
    private final int columns;
    private double[] values;
    private @Nullable Exemplar @Nullable [] exemplars;
    private @Nullable ProtobufMessage @Nullable [] histograms;
    private int addedValues;
    private boolean hasValues;

    /**
     * @param subjects the subject's labels for each row
     * @param sparsePoints the other labels for each row; null unless the family is sparse
     */
    FamilyValues(Template template, EncodedLabels[] subjects, EncodedLabels @Nullable [] sparsePoints) {
        this.template = template;
        columns = template.columns.length;
        this.subjects = subjects;
        this.sparsePoints = sparsePoints;
        values = template.takeArray(subjects.length);
    }

    /** Adds the next value, row by row. */
    void add(double value) {
        values[addedValues++] = value;
        hasValues |= !Double.isNaN(value);
    }

    /** Sets the exemplar of the value that was added last. */
    void setExemplar(Exemplar exemplar) {
        if (exemplars == null) {
            exemplars = new Exemplar[values.length];
        }
        exemplars[addedValues - 1] = exemplar;
    }

    /** Sets the histogram that the protobuf format writes instead of the values of the row that was added last. */
    void setHistogram(ProtobufMessage histogram) {
        if (histograms == null) {
            histograms = new ProtobufMessage[subjects.length];
        }
        histograms[(addedValues - 1) / columns] = histogram;
    }

    /** Adds this family to a scrape, unless no subject has a value. */
    void addTo(Scrape scrape) {
        if (hasValues) {
            scrape.add(this);
        } else {
            releaseArray();
        }
    }

    private void releaseArray() {
        template.spare.set(new SoftReference<>(values));
        values = RELEASED;
    }

    String name() {
        return template.name;
    }

    int rows() {
        return subjects.length;
    }

    int columns() {
        return columns;
    }

    EncodedLabels subject(int row) {
        return subjects[row];
    }

    /** Returns the labels that this cell has besides those of its {@link #subject}. */
    EncodedLabels point(int row, int column) {
        return sparsePoints == null ? template.columns[column] : sparsePoints[row];
    }

    /** Returns the value in this cell; NaN if there is no series. */
    double value(int row, int column) {
        return values[row * columns + column];
    }

    @Nullable
    Exemplar exemplar(int row, int column) {
        return exemplars == null ? null : exemplars[row * columns + column];
    }

    @Nullable
    ProtobufMessage histogram(int row) {
        return histograms == null ? null : histograms[row];
    }

    /** Writes the family in this format, and gives its array back for reuse. Can be called only once. */
    void write(OutputBuffer buffer, Format format) throws IOException {
        if (values.length == 0) {
            throw new IllegalStateException(name() + " has already been written");
        }
        if (format == Format.PROTOBUF) {
            template.protobuf.write(this, buffer);
        } else {
            template.text.write(this, buffer, format == Format.OPEN_METRICS);
        }
        releaseArray();
    }
}
