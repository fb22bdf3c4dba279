package io.kubepods.agent.support;

import static io.kubepods.agent.support.Exposition.check;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.kubepods.agent.support.Exposition.Sample;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.CharacterCodingException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * A strict parser of Prometheus' protobuf format ({@code io.prometheus.client.MetricFamily}, delimited). Unknown fields, wrong types,
 * wrongly repeated fields, timestamps and duplicate samples are errors. Samples get the names of the text format, so that both can be
 * compared.
 */
public final class ProtobufExposition {
    private static final int VARINT = 0;
    private static final int FIXED64 = 1;
    private static final int BYTES = 2;
    private static final List<String> TYPES = List.of("counter", "gauge", "summary", "untyped", "histogram");

    /** One message: its fields in order, by number. */
    private record Message(Map<Integer, List<Object>> fields) {
        /** @param types the wire type of each field by number, and whether it is repeated */
        static Message of(ByteBuffer bytes, Map<Integer, Integer> types) {
            Map<Integer, List<Object>> fields = new HashMap<>();
            while (bytes.hasRemaining()) {
                long tag = varint(bytes);
                int number = (int) (tag >>> 3);
                int declared = types.getOrDefault(number, UNKNOWN);
                int type = (int) (tag & 7);
                check((declared & 7) == type, "field " + number + " of wire type " + type);
                List<Object> values = fields.computeIfAbsent(number, _ -> new ArrayList<>());
                check((declared & REPEATED) != 0 || values.isEmpty(), "field " + number + " twice");
                values.add(
                        switch (type) {
                            case VARINT -> varint(bytes);
                            case FIXED64 -> bytes.getDouble();
                            default -> slice(bytes);
                        });
            }
            return new Message(fields);
        }

        List<Object> all(int number) {
            return fields.getOrDefault(number, List.of());
        }

        String text(int number) {
            return all(number).isEmpty() ? "" : string((ByteBuffer) all(number).getFirst());
        }

        double number(int number) {
            return all(number).isEmpty() ? 0 : (Double) all(number).getFirst();
        }

        long integer(int number) {
            return all(number).isEmpty() ? 0 : (Long) all(number).getFirst();
        }

        List<ByteBuffer> messages(int number) {
            return all(number).stream().map(value -> (ByteBuffer) value).toList();
        }
    }

    private static final int REPEATED = 8;
    private static final int UNKNOWN = 7; // not a wire type
    private static final Map<Integer, Integer> FAMILY =
            Map.of(1, BYTES, 2, BYTES, 3, VARINT, 4, BYTES | REPEATED, 5, BYTES);
    private static final Map<Integer, Integer> METRIC =
            Map.of(1, BYTES | REPEATED, 2, BYTES, 3, BYTES, 4, BYTES, 5, BYTES, 7, BYTES);
    private static final Map<Integer, Integer> LABEL = Map.of(1, BYTES, 2, BYTES);
    private static final Map<Integer, Integer> VALUE = Map.of(1, FIXED64);
    private static final Map<Integer, Integer> COUNTER = Map.of(1, FIXED64, 2, BYTES, 3, BYTES);
    private static final Map<Integer, Integer> SUMMARY = Map.of(1, VARINT, 2, FIXED64, 3, BYTES | REPEATED, 4, BYTES);
    private static final Map<Integer, Integer> QUANTILE = Map.of(1, FIXED64, 2, FIXED64);
    private static final Map<Integer, Integer> HISTOGRAM = Map.ofEntries(
            Map.entry(1, VARINT),
            Map.entry(2, FIXED64),
            Map.entry(3, BYTES | REPEATED),
            Map.entry(5, VARINT),
            Map.entry(6, FIXED64),
            Map.entry(7, VARINT),
            Map.entry(12, BYTES | REPEATED),
            Map.entry(13, VARINT | REPEATED),
            Map.entry(15, BYTES));
    private static final Map<Integer, Integer> BUCKET = Map.of(1, VARINT, 2, FIXED64, 3, BYTES);
    private static final Map<Integer, Integer> SPAN = Map.of(1, VARINT, 2, VARINT);

    private final List<Sample> samples = new ArrayList<>();
    private final Set<String> series = new HashSet<>();
    private int nativeHistograms;

    private ProtobufExposition() {}

    /** @throws RuntimeException if the message does not match the schema */
    public static ProtobufExposition parse(byte[] body) {
        ProtobufExposition exposition = new ProtobufExposition();
        Set<String> families = new HashSet<>();
        ByteBuffer bytes = ByteBuffer.wrap(body).order(ByteOrder.LITTLE_ENDIAN);
        while (bytes.hasRemaining()) {
            Message family = Message.of(slice(bytes), FAMILY);
            String name = family.text(1);
            check(name.matches("[a-zA-Z_:][a-zA-Z0-9_:]*") && families.add(name), name);
            String type = TYPES.get((int) family.integer(3));
            check(!family.text(2).isEmpty(), name + " has no help");
            check(type.equals("counter") == name.endsWith("_total"), name + " is a " + type);
            for (ByteBuffer metric : family.messages(4)) {
                exposition.metric(name, type, Message.of(metric, METRIC));
            }
        }
        return exposition;
    }

    public List<Sample> samples() {
        return List.copyOf(samples);
    }

    /** The number of histograms with native buckets. */
    public int nativeHistograms() {
        return nativeHistograms;
    }

    private void metric(String name, String type, Message metric) {
        Map<String, String> labels = new TreeMap<>();
        for (ByteBuffer bytes : metric.messages(1)) {
            Message label = Message.of(bytes, LABEL);
            check(labels.put(label.text(1), label.text(2)) == null, name + " has a label twice");
        }
        check(metric.fields().size() == (labels.isEmpty() ? 1 : 2), name + " is of several types");
        switch (type) {
            case "gauge" ->
                add(
                        name,
                        labels,
                        Message.of(metric.messages(2).getFirst(), VALUE).number(1));
            case "counter" ->
                add(
                        name,
                        labels,
                        Message.of(metric.messages(3).getFirst(), COUNTER).number(1));
            case "summary" ->
                summary(name, labels, Message.of(metric.messages(4).getFirst(), SUMMARY));
            case "histogram" ->
                histogram(name, labels, Message.of(metric.messages(7).getFirst(), HISTOGRAM));
            default ->
                add(
                        name,
                        labels,
                        Message.of(metric.messages(5).getFirst(), VALUE).number(1));
        }
    }

    private void summary(String name, Map<String, String> labels, Message summary) {
        for (ByteBuffer bytes : summary.messages(3)) {
            Message quantile = Message.of(bytes, QUANTILE);
            add(name, with(labels, "quantile", quantile.number(1)), quantile.number(2));
        }
        add(name + "_count", labels, (double) summary.integer(1));
        add(name + "_sum", labels, summary.number(2));
    }

    private void histogram(String name, Map<String, String> labels, Message histogram) {
        double before = Double.NEGATIVE_INFINITY;
        long count = 0;
        for (ByteBuffer bytes : histogram.messages(3)) {
            Message bucket = Message.of(bytes, BUCKET);
            check(bucket.number(2) > before && bucket.integer(1) >= count, name + " has buckets that do not rise");
            before = bucket.number(2);
            count = bucket.integer(1);
            add(name + "_bucket", with(labels, "le", before), (double) count);
        }
        add(name + "_count", labels, (double) histogram.integer(1));
        add(name + "_sum", labels, histogram.number(2));
        if (!histogram.messages(12).isEmpty()) {
            nativeHistograms++;
            long lengths = 0;
            for (ByteBuffer span : histogram.messages(12)) {
                lengths += Message.of(span, SPAN).integer(2);
            }
            long in = 0;
            long all = histogram.integer(7);
            for (Object delta : histogram.all(13)) {
                long zigzag = (Long) delta;
                in += (zigzag >>> 1) ^ -(zigzag & 1);
                check(in >= 0, name + " has a negative native bucket");
                all += in;
            }
            check(lengths == histogram.all(13).size(), name + " has spans of other lengths than buckets");
            check(all == histogram.integer(1), name + " counts other than its native buckets together");
        }
    }

    private static Map<String, String> with(Map<String, String> labels, String name, double bound) {
        Map<String, String> more = new TreeMap<>(labels);
        more.put(name, Double.isInfinite(bound) ? "+Inf" : String.valueOf(bound));
        return more;
    }

    private void add(String name, Map<String, String> labels, double value) {
        check(series.add(name + labels), "a duplicate: " + name + labels);
        samples.add(new Sample(name, labels, value));
    }

    private static long varint(ByteBuffer bytes) {
        long value = 0;
        for (int shift = 0; shift < 64; shift += 7) {
            byte b = bytes.get();
            value |= (long) (b & 0x7f) << shift;
            if (b >= 0) {
                return value;
            }
        }
        throw new IllegalArgumentException("a varint that does not end");
    }

    private static ByteBuffer slice(ByteBuffer bytes) {
        int length = (int) varint(bytes);
        ByteBuffer slice = bytes.slice(bytes.position(), length).order(ByteOrder.LITTLE_ENDIAN);
        bytes.position(bytes.position() + length);
        return slice;
    }

    private static String string(ByteBuffer bytes) {
        try {
            return UTF_8.newDecoder().decode(bytes.duplicate()).toString();
        } catch (CharacterCodingException e) {
            throw new IllegalArgumentException("no UTF-8", e);
        }
    }
}
