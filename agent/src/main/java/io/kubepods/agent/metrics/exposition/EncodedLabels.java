package io.kubepods.agent.metrics.exposition;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.prometheus.metrics.model.snapshots.Labels;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.Arrays;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/** Labels that are sorted by name, and encoded once for many scrapes: {@code namespace="shop",pod="cart-0",}. */
public final class EncodedLabels {
    static final EncodedLabels NONE = of(Labels.EMPTY);

    private final String[] names;
    private final byte[] bytes;
    private final int[] endOffsets; // where each label ends in bytes
    private @Nullable EncodedLabels protobuf; // null until a scrape asks for protobuf

    private EncodedLabels(String[] names, IntFunction<byte[]> encodeLabel) {
        this.names = names;
        endOffsets = new int[names.length];
        ByteArrayOutputStream all = new ByteArrayOutputStream();
        for (int i = 0; i < names.length; i++) {
            all.writeBytes(encodeLabel.apply(i));
            endOffsets[i] = all.size();
        }
        bytes = all.toByteArray();
    }

    public static EncodedLabels of(Labels labels) {
        return of(labels, null);
    }

    /** Encodes labels as text. To save memory, the result shares the names of {@code similar} if they are equal. */
    static EncodedLabels of(Labels labels, @Nullable EncodedLabels similar) {
        String[] names = new String[labels.size()];
        Arrays.setAll(names, labels::getName);
        return new EncodedLabels(
                similar != null && Arrays.equals(similar.names, names) ? similar.names : names,
                i -> encodeAsText(names[i], labels.getValue(i)));
    }

    /** Returns a bucket's label {@code le} for the text formats. It sorts last, as in the Prometheus library. */
    static EncodedLabels bucket(double bound) {
        String value = Double.isInfinite(bound) ? "+Inf" : Double.toString(bound);
        return new EncodedLabels(new String[] {"\uffff"}, _ -> encodeAsText("le", value));
    }

    private static byte[] encodeAsText(String name, String value) {
        String escaped = value.replace("\\", "\\\\").replace("\"", "\\\"").replace("\n", "\\n");
        return (name + "=\"" + escaped + "\",").getBytes(UTF_8);
    }

    /** Returns these labels as protobuf fields. They are made from the text, so that no strings need to be kept. */
    EncodedLabels protobuf() {
        EncodedLabels cached = protobuf;
        if (cached == null) {
            cached = new EncodedLabels(names, i -> ProtobufFamily.label(names[i], decodeValue(i)));
            protobuf = cached;
        }
        return cached;
    }

    private String decodeValue(int index) {
        int from = startOffset(index) + names[index].length() + "=\"".length();
        return new String(bytes, from, endOffsets[index] - "\",".length() - from, UTF_8).translateEscapes();
    }

    private int startOffset(int index) {
        return index == 0 ? 0 : endOffsets[index - 1];
    }

    int lengthBytes() {
        return bytes.length;
    }

    /** Writes these labels and the others, merged in the order of their names. Both must have the same encoding. */
    void append(OutputBuffer buffer, EncodedLabels others) throws IOException {
        int nextOwn = 0;
        for (int i = 0; i < others.names.length; i++) {
            int firstOwn = nextOwn;
            while (nextOwn < names.length && names[nextOwn].compareTo(others.names[i]) < 0) {
                nextOwn++;
            }
            appendRange(buffer, firstOwn, nextOwn);
            others.appendRange(buffer, i, i + 1);
        }
        appendRange(buffer, nextOwn, names.length);
    }

    private void appendRange(OutputBuffer buffer, int fromLabel, int toLabel) throws IOException {
        if (fromLabel < toLabel) {
            buffer.write(bytes, startOffset(fromLabel), endOffsets[toLabel - 1] - startOffset(fromLabel));
        }
    }
}
