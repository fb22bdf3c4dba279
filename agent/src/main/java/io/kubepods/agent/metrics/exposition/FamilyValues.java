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
 * <p>The values form a grid with a row for each subject and a column for each point. A sparse family has a row for each series.
 */
final class FamilyValues {
    private static final Reference<double[]> NONE = new SoftReference<>(null);
    private static final double[] WRITTEN = {};

    /** Arrays have room for a multiple of this many rows, so that they still fit after pods have come and gone. */
    private static final int ROWS_PER_STEP = 32;

    /** The parts of a family that are the same in every scrape. */
    static final class Template {
        /** Without {@code _total} and {@code _info}. */
        final String name;

        private final EncodedLabels[] columns;
        private final TextFamily text;
        private final ProtobufFamily protobuf;
        /** The array of an earlier scrape, for reuse. The garbage collector takes it if the heap is small. */
        private final AtomicReference<Reference<double[]>> spare = new AtomicReference<>(NONE);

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

        /** Returns an array with any content. */
        private double[] takeArray(int rows) {
            int length = (rows / ROWS_PER_STEP + 1) * ROWS_PER_STEP * columns.length;
            double[] values = spare.getAndSet(NONE).get();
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
    private int count;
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
        values[count++] = value;
        hasValues |= !Double.isNaN(value);
    }

    /** Sets the exemplar of the value that was added last. */
    void setExemplar(Exemplar exemplar) {
        if (exemplars == null) {
            exemplars = new Exemplar[values.length];
        }
        exemplars[count - 1] = exemplar;
    }

    /** Sets what protobuf has instead of the row that was added last. */
    void setHistogram(ProtobufMessage histogram) {
        if (histograms == null) {
            histograms = new ProtobufMessage[subjects.length];
        }
        histograms[(count - 1) / columns] = histogram;
    }

    /** Adds this family to a scrape, unless no subject has a value. */
    void addTo(Scrape scrape) {
        if (hasValues) {
            scrape.add(this);
        } else {
            freeArray();
        }
    }

    private void freeArray() {
        template.spare.set(new SoftReference<>(values));
        values = WRITTEN;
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

    EncodedLabels point(int row, int column) {
        return sparsePoints == null ? template.columns[column] : sparsePoints[row];
    }

    /** NaN means no series. */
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

    /** Can be called only once. */
    void write(OutputBuffer buffer, Format format) throws IOException {
        if (values.length == 0) {
            throw new IllegalStateException(name() + " has already been written");
        }
        if (format == Format.PROTOBUF) {
            template.protobuf.write(this, buffer);
        } else {
            template.text.write(this, buffer, format == Format.OPEN_METRICS);
        }
        freeArray();
    }
}
