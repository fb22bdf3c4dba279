package io.kubepods.lab.prometheus;

import static io.kubepods.lab.prometheus.XorChunk.signed;
import static io.kubepods.lab.prometheus.XorChunk.unsigned;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedOutputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.function.LongToDoubleFunction;
import java.util.zip.CRC32C;

/**
 * Writes a block of Prometheus' database (tsdb/docs/format, 2.42). Many series can share their samples, so billions of them are written in
 * seconds. promtool would have to parse each one.
 */
final class TsdbBlock implements AutoCloseable {
    private static final String ULID = "01000000000000000000000000";
    private static final int CHUNK_SAMPLES = 120;
    /** Prometheus ends a chunk after this time even if it is not full. */
    private static final int CHUNK_SECONDS = 7_200;

    private static final int SYMBOLS_OFFSET = 5;
    private static final int SERIES_ALIGNMENT = 16;
    private static final byte XOR = 1;

    private final Path directory;
    private final DataOutputStream index;
    private final DataOutputStream chunks;
    private final int seriesOffset;
    private final Map<String, Integer> symbols = new HashMap<>();
    /** The ids of series by label name and value. */
    private final Map<String, Map<String, ByteArrayOutputStream>> postings = new HashMap<>();

    private long earliest = Long.MAX_VALUE;
    private long latest;

    /** @param words all names and values of labels */
    TsdbBlock(Path data, SortedSet<String> words) throws IOException {
        directory = data.resolve(ULID);
        chunks = open(Files.createDirectories(directory.resolve("chunks")).resolve("000001"));
        chunks.writeLong(0x85BD40DD_01000000L);
        index = open(directory.resolve("index"));
        index.writeInt(0xBAAAD700);
        index.write(2);
        ByteArrayOutputStream table = new ByteArrayOutputStream();
        for (String word : words) {
            symbols.put(word, symbols.size());
            text(table, word);
        }
        section(words.size(), table);
        seriesOffset = index.size();
    }

    /** Writes the samples after {@code from} until {@code to}, in seconds, and returns their description for {@link #series}. */
    byte[] samples(long from, long to, long step, LongToDoubleFunction valueAt) throws IOException {
        long count = (to - from + step - 1) / step;
        long inChunk = Math.min(CHUNK_SAMPLES, CHUNK_SECONDS / step);
        ByteArrayOutputStream list = new ByteArrayOutputStream();
        unsigned(list, (count + inChunk - 1) / inChunk);
        long previous = 0;
        for (long left = count; left > 0; left -= inChunk) {
            long first = to - (left - 1) * step;
            double[] values = new double[(int) Math.min(left, inChunk)];
            Arrays.setAll(values, i -> valueAt.applyAsDouble(first + i * step));
            long duration = (values.length - 1) * step * 1_000;
            if (left == count) {
                signed(list, first * 1_000);
                unsigned(list, duration);
                unsigned(list, chunks.size());
            } else {
                unsigned(list, step * 1_000);
                unsigned(list, duration);
                signed(list, chunks.size() - previous);
            }
            previous = chunks.size();
            byte[] chunk = XorChunk.of(first * 1_000, step * 1_000, values);
            length(chunks, chunk.length);
            checked(
                    chunks,
                    ByteBuffer.allocate(1 + chunk.length).put(XOR).put(chunk).array());
        }
        earliest = Math.min(earliest, from);
        latest = Math.max(latest, to);
        return list.toByteArray();
    }

    /**
     * Adds a series. Series must come in the order of their labels.
     *
     * @param labels names and values in turn, sorted by name
     */
    void series(String[] labels, byte[] samples) throws IOException {
        index.write(new byte[Math.floorMod(-index.size(), SERIES_ALIGNMENT)]);
        byte[] id = ByteBuffer.allocate(Integer.BYTES)
                .putInt(index.size() / SERIES_ALIGNMENT)
                .array();
        ByteArrayOutputStream entry = new ByteArrayOutputStream();
        unsigned(entry, labels.length / 2);
        for (String word : labels) {
            unsigned(entry, Objects.requireNonNull(symbols.get(word), word));
        }
        entry.writeBytes(samples);
        length(index, entry.size());
        checked(index, entry.toByteArray());
        post("", "", id); // the list of all series
        for (int i = 0; i < labels.length; i += 2) {
            post(labels[i], labels[i + 1], id);
        }
    }

    private void post(String name, String value, byte[] id) {
        postings.computeIfAbsent(name, _ -> new HashMap<>())
                .computeIfAbsent(value, _ -> new ByteArrayOutputStream())
                .writeBytes(id);
    }

    @Override
    public void close() throws IOException {
        try (index;
                chunks) {
            writePostings();
        }
        if (index.size() == Integer.MAX_VALUE) {
            throw new IOException("The index exceeds 2 GiB.");
        }
        Files.writeString(directory.resolve("meta.json"), """
                {"version": 1, "ulid": "%s", "minTime": %d, "maxTime": %d}
                """.formatted(ULID, earliest * 1_000, latest * 1_000 + 1));
    }

    private void writePostings() throws IOException {
        int postingsOffset = index.size();
        ByteArrayOutputStream table = new ByteArrayOutputStream();
        for (var name : new TreeMap<>(postings).entrySet()) {
            for (var value : new TreeMap<>(name.getValue()).entrySet()) {
                table.write(2);
                text(table, name.getKey());
                text(table, value.getKey());
                unsigned(table, index.size());
                section(value.getValue().size() / Integer.BYTES, value.getValue());
            }
        }
        int tableOffset = index.size();
        section(postings.values().stream().mapToInt(Map::size).sum(), table);
        ByteBuffer contents = ByteBuffer.allocate(6 * Long.BYTES);
        contents.asLongBuffer().put(new long[] {SYMBOLS_OFFSET, seriesOffset, 0, 0, postingsOffset, tableOffset});
        checked(index, contents.array());
    }

    private void section(int count, ByteArrayOutputStream entries) throws IOException {
        int length = Integer.BYTES + entries.size();
        index.writeInt(length);
        checked(
                index,
                ByteBuffer.allocate(length)
                        .putInt(count)
                        .put(entries.toByteArray())
                        .array());
    }

    private static void length(DataOutputStream out, int length) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        unsigned(bytes, length);
        bytes.writeTo(out);
    }

    private static void checked(DataOutputStream out, byte[] bytes) throws IOException {
        CRC32C checksum = new CRC32C();
        checksum.update(bytes);
        out.write(bytes);
        out.writeInt((int) checksum.getValue());
    }

    private static void text(ByteArrayOutputStream out, String text) {
        byte[] bytes = text.getBytes(UTF_8);
        unsigned(out, bytes.length);
        out.writeBytes(bytes);
    }

    private static DataOutputStream open(Path file) throws IOException {
        return new DataOutputStream(new BufferedOutputStream(Files.newOutputStream(file), 1 << 20));
    }
}
