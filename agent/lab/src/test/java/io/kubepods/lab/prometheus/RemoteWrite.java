package io.kubepods.lab.prometheus;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * Adds samples to a running Prometheus (Remote-Write 1.0). Unlike an import by promtool, it needs no restart, and it can mark the end of a
 * series as a scrape does.
 */
public final class RemoteWrite {
    public static final String FLAG = "--web.enable-remote-write-receiver";

    /** The NaN that ends a series (model/value/value.go). */
    private static final long STALE = 0x7ff0000000000002L;

    private static final int LENGTH_DELIMITED = 2;
    private static final int FIXED_64 = 1;
    private static final int SNAPPY_LONG_LITERAL = 63 << 2;
    private static final HttpClient CLIENT = HttpClient.newHttpClient();

    private final Map<Map<String, String>, NavigableMap<Long, Long>> series = new HashMap<>();
    private final long stepSeconds;

    /** @param stepSeconds a series ends if it has no sample this long after the last one */
    public RemoteWrite(long stepSeconds) {
        this.stepSeconds = stepSeconds;
    }

    /** Samples of one series must come in the order of their time. */
    public void add(Map<String, String> labels, long second, double value) {
        NavigableMap<Long, Long> samples = series.computeIfAbsent(labels, _ -> new TreeMap<>());
        samples.put(second, Double.doubleToLongBits(value));
        samples.put(second + stepSeconds, STALE);
    }

    /** Sends the samples up to this second to the Prometheus at this URL. */
    public void send(String url, long until) throws IOException, InterruptedException {
        if (series.isEmpty()) {
            return;
        }
        ByteArrayOutputStream message = new ByteArrayOutputStream();
        series.forEach((labels, samples) -> field(message, 1, timeSeries(labels, samples.headMap(until, true))));
        HttpRequest request = HttpRequest.newBuilder(URI.create(url + "/api/v1/write"))
                .header("Content-Type", "application/x-protobuf")
                .header("Content-Encoding", "snappy")
                .POST(BodyPublishers.ofByteArray(snappy(message.toByteArray())))
                .build();
        HttpResponse<String> response = CLIENT.send(request, BodyHandlers.ofString());
        assertEquals(204, response.statusCode(), response::body);
    }

    private static byte[] timeSeries(Map<String, String> labels, Map<Long, Long> samples) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        new TreeMap<>(labels).forEach((name, value) -> {
            ByteArrayOutputStream label = new ByteArrayOutputStream();
            field(label, 1, name.getBytes(UTF_8));
            field(label, 2, value.getBytes(UTF_8));
            field(out, 1, label.toByteArray());
        });
        samples.forEach((second, bits) -> {
            ByteArrayOutputStream sample = new ByteArrayOutputStream();
            sample.write((1 << 3) | FIXED_64);
            sample.writeBytes(littleEndian(Long.BYTES).putLong(bits).array());
            sample.write(2 << 3);
            varint(sample, second * 1_000);
            field(out, 2, sample.toByteArray());
        });
        return out.toByteArray();
    }

    private static void field(ByteArrayOutputStream out, int number, byte[] content) {
        out.write((number << 3) | LENGTH_DELIMITED);
        varint(out, content.length);
        out.writeBytes(content);
    }

    /** One literal, which is valid Snappy without any compression. */
    private static byte[] snappy(byte[] content) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        varint(out, content.length);
        out.write(SNAPPY_LONG_LITERAL);
        out.writeBytes(littleEndian(Integer.BYTES).putInt(content.length - 1).array());
        out.writeBytes(content);
        return out.toByteArray();
    }

    private static void varint(ByteArrayOutputStream out, long value) {
        long rest = value;
        for (; rest > 0x7f; rest >>>= 7) {
            out.write((int) rest | 0x80);
        }
        out.write((int) rest);
    }

    private static ByteBuffer littleEndian(int bytes) {
        return ByteBuffer.allocate(bytes).order(ByteOrder.LITTLE_ENDIAN);
    }
}
