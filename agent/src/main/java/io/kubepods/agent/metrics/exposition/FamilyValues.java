package io.kubepods.agent.metrics.exposition;

import io.kubepods.agent.server.http.GzipBody;
import io.prometheus.metrics.model.snapshots.Exemplar;
import io.prometheus.metrics.model.snapshots.Labels;
import java.io.IOException;
import java.lang.ref.Reference;
import java.lang.ref.SoftReference;
import java.util.Arrays;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;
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

    private static final long HASH_SEED = ThreadLocalRandom.current().nextLong();

    /** Shorter families are not repeated. They compress better together with their neighbours. */
    private static final int MIN_REPEATED = 256;

    /** Arrays have room for a multiple of this many rows, so that they still fit after pods have come and gone. */
    private static final int ROWS_PER_STEP = 32;

    /**
     * What was written last. Between two scrapes, most families do not change, so that their compressed form can be repeated.
     *
     * @param hash of the values. Keeping the values would take a new array in each scrape
     * @param parts has a format after the values were the same in two scrapes
     */
    @SuppressWarnings("ArrayRecordComponent") // not compared
    private record Latest(
            EncodedLabels[] subjects,
            EncodedLabels @Nullable [] sparsePoints,
            long hash,
            Map<Format, Reference<GzipBody.Part>> parts) {}

    /** The parts of a family that are the same in every scrape. */
    static final class Template {
        /** Without {@code _total} and {@code _info}. */
        final String name;

        private final EncodedLabels[] columns;
        private final TextFamily text;
        private final ProtobufFamily protobuf;
        /** The array of an earlier scrape, for reuse. The garbage collector takes it if the heap is small. */
        private final AtomicReference<Reference<double[]>> spare = new AtomicReference<>(NONE);

        private volatile Reference<Latest> latest = new SoftReference<>(null);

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

    /** Sets what protobuf has instead of the row that was added last. It must change only if that row changes. */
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
        GzipBody body = buffer.compressed();
        // An exemplar can change without its counter, because the kernel log may be read later.
        Latest same = body == null || exemplars != null || count < MIN_REPEATED ? null : updateLatest();
        if (same != null && body != null) {
            repeat(same, buffer, body, format);
        } else {
            encode(buffer, format);
        }
        freeArray();
    }

    /** Returns what was written last if this is the same. Otherwise remembers this, and returns null. */
    private @Nullable Latest updateLatest() {
        long hash = hash();
        Latest before = template.latest.get();
        if (before != null
                && before.hash == hash
                && Arrays.equals(before.subjects, subjects)
                && Arrays.equals(before.sparsePoints, sparsePoints)) {
            return before;
        }
        template.latest = new SoftReference<>(new Latest(subjects, sparsePoints, hash, new ConcurrentHashMap<>()));
        return null;
    }

    /** Each step is reversible, so one changed value always changes the result. Several do, except once in 2^64. */
    private long hash() {
        long hash = HASH_SEED;
        for (int i = 0; i < count; i++) {
            hash ^= Double.doubleToRawLongBits(values[i]);
            hash = (hash ^ (hash >>> 32)) * 0x9E37_79B9_7F4A_7C15L;
            hash = (hash ^ (hash >>> 29)) * 0xBF58_476D_1CE4_E5B9L;
        }
        return hash;
    }

    private void repeat(Latest latest, OutputBuffer buffer, GzipBody body, Format format) throws IOException {
        buffer.end();
        Reference<GzipBody.Part> known = latest.parts.get(format);
        GzipBody.Part part = known == null ? null : known.get();
        if (part != null) {
            body.repeat(part);
        } else {
            body.beginPart();
            encode(buffer, format);
            buffer.end();
            latest.parts.put(format, new SoftReference<>(body.endPart()));
        }
    }

    private void encode(OutputBuffer buffer, Format format) throws IOException {
        if (format == Format.PROTOBUF) {
            template.protobuf.write(this, buffer);
        } else {
            template.text.write(this, buffer, format == Format.OPEN_METRICS);
        }
    }
}
