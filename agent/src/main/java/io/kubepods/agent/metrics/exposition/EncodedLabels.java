package io.kubepods.agent.metrics.exposition;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.prometheus.metrics.model.snapshots.Labels;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.Arrays;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/** Labels of a subject or of a point, encoded once and sorted by name: {@code namespace="shop",pod="cart-0",}. */
public final class EncodedLabels {
    static final EncodedLabels NONE = of(Labels.EMPTY);

    private final String[] names;
    private final byte[] bytes;
    private final int[] ends; // of each label
    private @Nullable EncodedLabels protobuf;

    private EncodedLabels(String[] names, IntFunction<byte[]> label) {
        this.names = names;
        ends = new int[names.length];
        ByteArrayOutputStream all = new ByteArrayOutputStream();
        for (int i = 0; i < names.length; i++) {
            all.writeBytes(label.apply(i));
            ends[i] = all.size();
        }
        bytes = all.toByteArray();
    }

    public static EncodedLabels of(Labels labels) {
        return of(labels, null);
    }

    /** @param before other labels; their array of names is shared if it is equal */
    static EncodedLabels of(Labels labels, @Nullable EncodedLabels before) {
        String[] names = new String[labels.size()];
        Arrays.setAll(names, labels::getName);
        return new EncodedLabels(
                before != null && Arrays.equals(before.names, names) ? before.names : names,
                i -> text(names[i], labels.getValue(i)));
    }

    /** The label {@code le} of a histogram's bucket in the text formats. The library writes it last. */
    static EncodedLabels bucket(double bound) {
        String value = Double.isInfinite(bound) ? "+Inf" : Double.toString(bound);
        return new EncodedLabels(new String[] {"\uffff"}, _ -> text("le", value));
    }

    private static byte[] text(String name, String value) {
        String escaped = value.replace("\\", "\\\\").replace("\"", "\\\"").replace("\n", "\\n");
        return (name + "=\"" + escaped + "\",").getBytes(UTF_8);
    }

    /** The same labels as fields of a protobuf message. They are made from the text, so that no strings need to be kept. */
    EncodedLabels protobuf() {
        EncodedLabels known = protobuf;
        if (known == null) {
            known = new EncodedLabels(names, i -> ProtobufFamily.label(names[i], value(i)));
            protobuf = known;
        }
        return known;
    }

    private String value(int index) {
        int from = begin(index) + names[index].length() + "=\"".length();
        return new String(bytes, from, ends[index] - "\",".length() - from, UTF_8).translateEscapes();
    }

    private int begin(int index) {
        return index == 0 ? 0 : ends[index - 1];
    }

    /** In bytes. */
    int length() {
        return bytes.length;
    }

    /** Writes the labels, merged with those of a point in the same encoding. */
    void append(OutputBuffer buffer, EncodedLabels point) throws IOException {
        int next = 0;
        for (int i = 0; i < point.names.length; i++) {
            int before = next;
            while (next < names.length && names[next].compareTo(point.names[i]) < 0) {
                next++;
            }
            append(buffer, before, next);
            point.append(buffer, i, i + 1);
        }
        append(buffer, next, names.length);
    }

    private void append(OutputBuffer buffer, int from, int to) throws IOException {
        if (from < to) {
            buffer.write(bytes, begin(from), ends[to - 1] - begin(from));
        }
    }
}
