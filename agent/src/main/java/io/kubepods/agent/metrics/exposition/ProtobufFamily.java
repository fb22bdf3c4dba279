package io.kubepods.agent.metrics.exposition;

import static io.kubepods.agent.metrics.exposition.ProtobufMessage.nestedLength;

import io.prometheus.metrics.model.snapshots.Exemplar;
import io.prometheus.metrics.model.snapshots.Label;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * Writes a family as a {@code MetricFamily} of io/prometheus/client/metrics.proto (prometheus/client_model 0.6). A message begins with its
 * length. A first pass over the values adds it up, so that the message is never in memory.
 */
final class ProtobufFamily {
    // Field numbers in metrics.proto.
    private static final int FAMILY_NAME = 1;
    private static final int FAMILY_HELP = 2;
    private static final int FAMILY_TYPE = 3;
    private static final int FAMILY_METRIC = 4;
    private static final int LABEL = 1; // in Metric and Exemplar
    private static final int LABEL_NAME = 1;
    private static final int LABEL_VALUE = 2;
    private static final int VALUE = 1; // in Gauge and Counter
    private static final int COUNTER_EXEMPLAR = 2;
    private static final int EXEMPLAR_VALUE = 2;
    private static final int EXEMPLAR_TIME = 3;

    /** The length of a Gauge, or of a Counter without an exemplar. */
    private static final int VALUE_BYTES = 1 + Double.BYTES;

    /** A MetricType, and the field of Metric that has such a value. */
    private enum Type {
        COUNTER(0, 3),
        GAUGE(1, 2),
        HISTOGRAM(4, 7);

        final int number;
        final int field;

        Type(int number, int field) {
            this.number = number;
            this.field = field;
        }
    }

    private final Family<?> family;
    private final Type type;

    ProtobufFamily(Family<?> family) {
        this.family = family;
        type = switch (family.type()) {
            case COUNTER -> Type.COUNTER;
            case GAUGE, INFO -> Type.GAUGE;
            case HISTOGRAM -> Type.HISTOGRAM;
        };
    }

    /** Returns one label, encoded as a field of a Metric. */
    static byte[] label(String name, String value) {
        return new ProtobufMessage().message(LABEL, labelPair(name, value)).toBytes();
    }

    private static ProtobufMessage labelPair(String name, String value) {
        return new ProtobufMessage().string(LABEL_NAME, name).string(LABEL_VALUE, value);
    }

    void write(FamilyValues values, OutputBuffer buffer) throws IOException {
        ProtobufMessage header = new ProtobufMessage()
                .string(FAMILY_NAME, family.name())
                .string(FAMILY_HELP, family.help())
                .unsigned(FAMILY_TYPE, type.number);
        int columns = type == Type.HISTOGRAM ? 1 : values.columns();
        long length = header.length();
        for (int row = 0; row < values.rows(); row++) {
            for (int i = 0; i < columns; i++) {
                if (!Double.isNaN(values.value(row, i))) {
                    EncodedLabels subject = values.subject(row).protobuf();
                    EncodedLabels point = pointLabels(values, row, i);
                    length += nestedLength(metricLength(subject, point, complexValue(values, row, i)));
                }
            }
        }
        ProtobufMessage scratch = new ProtobufMessage();
        scratch.varint(length).fields(header).writeTo(buffer);
        for (int row = 0; row < values.rows(); row++) {
            for (int i = 0; i < columns; i++) {
                if (!Double.isNaN(values.value(row, i))) {
                    writeMetric(values, row, i, scratch, buffer);
                }
            }
        }
    }

    /** Writes one series as a Metric: its length, its labels and its value. Overwrites {@code scratch}. */
    private void writeMetric(FamilyValues values, int row, int column, ProtobufMessage scratch, OutputBuffer buffer)
            throws IOException {
        EncodedLabels subject = values.subject(row).protobuf();
        EncodedLabels point = pointLabels(values, row, column);
        ProtobufMessage complex = complexValue(values, row, column);
        scratch.clear()
                .prefix(FAMILY_METRIC, metricLength(subject, point, complex))
                .writeTo(buffer);
        subject.append(buffer, point);
        if (complex == null) {
            scratch.clear().prefix(type.field, VALUE_BYTES).decimal(VALUE, values.value(row, column));
        } else {
            scratch.clear().message(type.field, complex);
        }
        scratch.writeTo(buffer);
    }

    private static int metricLength(EncodedLabels subject, EncodedLabels point, @Nullable ProtobufMessage complex) {
        int valueBytes = complex == null ? VALUE_BYTES : complex.length();
        return subject.lengthBytes() + point.lengthBytes() + nestedLength(valueBytes);
    }

    /** Returns a series' labels besides those of its subject. A histogram is one Metric, without {@code le}. */
    private EncodedLabels pointLabels(FamilyValues values, int row, int column) {
        return type == Type.HISTOGRAM
                ? EncodedLabels.NONE
                : values.point(row, column).protobuf();
    }

    /** Returns a Histogram, or a Counter with its exemplar; null for a plain number. */
    private static @Nullable ProtobufMessage complexValue(FamilyValues values, int row, int column) {
        Exemplar exemplar = values.exemplar(row, column);
        if (exemplar == null) {
            return values.histogram(row);
        }
        ProtobufMessage nested = new ProtobufMessage();
        for (Label label : exemplar.getLabels()) {
            nested.message(LABEL, labelPair(label.getName(), label.getValue()));
        }
        nested.decimal(EXEMPLAR_VALUE, exemplar.getValue()).timestamp(EXEMPLAR_TIME, exemplar.getTimestampMillis());
        return new ProtobufMessage().decimal(VALUE, values.value(row, column)).message(COUNTER_EXEMPLAR, nested);
    }
}
