package io.kubepods.agent.metrics.exposition;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.prometheus.metrics.model.snapshots.Exemplar;
import io.prometheus.metrics.model.snapshots.MetricMetadata;
import java.io.IOException;
import java.util.Arrays;
import java.util.Locale;

/** Writes a family in the text formats. The text is the same as the Prometheus library's, and takes a tenth of the time. */
final class TextFamily {
    /** How a value is written. */
    private enum Notation {
        DECIMAL,
        WHOLE,
        /**
         * Milliseconds since 1970 as seconds. The Prometheus text format has no {@code _created} series.
         * Counters have none in OpenMetrics either, because Prometheus would store it as a second series.
         */
        CREATED
    }

    /** The series' name and the notation for one column of {@link FamilyValues}. */
    @SuppressWarnings("ArrayRecordComponent") // columns are not compared
    private record Column(byte[] name, Notation notation) {
        Column(String name, Notation notation) {
            this(name.getBytes(UTF_8), notation);
        }

        boolean isInFormat(boolean isOpenMetrics) {
            return notation != Notation.CREATED || isOpenMetrics;
        }
    }

    private final byte[] textHeader;
    private final byte[] openMetricsHeader;
    private final Column[] columns;

    TextFamily(Family<?> family, int columnCount) {
        MetricMetadata metadata = family.metadata();
        String name = family.name();
        boolean isInfo = family.type() == Family.Type.INFO;
        String type = isInfo ? "gauge" : family.type().name().toLowerCase(Locale.ROOT);
        String help = family.help().replace("\\", "\\\\").replace("\n", "\\n");
        textHeader = ("# HELP " + name + ' ' + help + "\n# TYPE " + name + ' ' + type + '\n').getBytes(UTF_8);
        String base = isInfo ? name : metadata.getPrometheusName();
        String unit = metadata.getUnit() == null ? "" : "# UNIT " + base + ' ' + metadata.getUnit() + '\n';
        openMetricsHeader = ("# TYPE " + base + ' ' + type + '\n' + unit + "# HELP " + base + ' '
                        + help.replace("\"", "\\\"") + '\n')
                .getBytes(UTF_8);
        columns = new Column[columnCount];
        if (family.type() == Family.Type.HISTOGRAM) {
            Arrays.fill(columns, new Column(name + "_bucket", Notation.WHOLE));
            columns[columnCount - 3] = new Column(name + "_count", Notation.WHOLE);
            columns[columnCount - 2] = new Column(name + "_sum", Notation.DECIMAL);
            columns[columnCount - 1] = new Column(name + "_created", Notation.CREATED);
        } else {
            Arrays.fill(columns, new Column(name, isInfo ? Notation.WHOLE : Notation.DECIMAL));
        }
    }

    void write(FamilyValues values, OutputBuffer buffer, boolean isOpenMetrics) throws IOException {
        buffer.append(isOpenMetrics ? openMetricsHeader : textHeader);
        for (int row = 0; row < values.rows(); row++) {
            for (int i = 0; i < columns.length; i++) {
                if (!Double.isNaN(values.value(row, i)) && columns[i].isInFormat(isOpenMetrics)) {
                    writeLine(values, row, i, buffer);
                }
            }
        }
    }

    private void writeLine(FamilyValues values, int row, int column, OutputBuffer buffer) throws IOException {
        buffer.append(columns[column].name);
        writeLabels(values.subject(row), values.point(row, column), buffer);
        double value = values.value(row, column);
        switch (columns[column].notation) {
            case DECIMAL -> buffer.append(value);
            case WHOLE -> buffer.appendWhole((long) value);
            case CREATED -> buffer.appendSeconds((long) value);
        }
        Exemplar exemplar = values.exemplar(row, column);
        if (exemplar != null) {
            buffer.append(" # ");
            writeLabels(EncodedLabels.of(exemplar.getLabels()), EncodedLabels.NONE, buffer);
            buffer.append(exemplar.getValue());
            buffer.append(' ');
            buffer.appendSeconds(exemplar.getTimestampMillis());
        }
        buffer.append('\n');
    }

    /** Writes both sets of labels in one pair of braces, if there are any labels, and then a space. */
    private static void writeLabels(EncodedLabels subject, EncodedLabels point, OutputBuffer buffer)
            throws IOException {
        if (subject.lengthBytes() + point.lengthBytes() > 0) {
            buffer.append('{');
            subject.append(buffer, point);
            buffer.removeLast(1); // the comma after the last label
            buffer.append('}');
        }
        buffer.append(' ');
    }
}
