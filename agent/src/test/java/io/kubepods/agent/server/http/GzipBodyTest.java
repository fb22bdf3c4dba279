package io.kubepods.agent.server.http;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.Random;
import java.util.zip.GZIPInputStream;
import java.util.zip.Inflater;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class GzipBodyTest {
    private static final int HEADER_AND_TRAILER = 18;

    /** Lengths around the limits of the blocks that are compressed separately. */
    @ParameterizedTest
    @ValueSource(ints = {1_400, 64_999, 65_000, 65_001, 130_000, 1_000_000})
    void isOneStreamOfAllThatWasWritten(int length) throws Exception {
        byte[] text = text(length, length);
        byte[] compressed = compressed(text, new Random(length));

        assertArrayEquals(text, new GZIPInputStream(new ByteArrayInputStream(compressed)).readAllBytes());
        Inflater first = new Inflater(true); // some clients ignore a second gzip member
        first.setInput(compressed, 10, compressed.length - 10);
        assertEquals(length, first.inflate(new byte[length + 1]));
        assertEquals(compressed.length, first.getTotalIn() + HEADER_AND_TRAILER);
        first.end();
    }

    @Test
    void refusesABodyThatIsTooLong() throws Exception {
        try (GzipBody out = new GzipBody(new ByteArrayOutputStream(), 10_000)) {
            out.write(text(10_000, 1));
            assertEquals(
                    "The response is longer than 10000 bytes.",
                    assertThrows(IOException.class, () -> out.write(1)).getMessage());
        }
    }

    private static byte[] text(int length, int seed) {
        byte[] text = new byte[length];
        Random random = new Random(seed);
        for (int i = 0; i < length; i++) {
            text[i] = (byte) (i % 1_000 < 900 ? i % 90 : random.nextInt());
        }
        return text;
    }

    /** Writes the text in pieces of random length. */
    private static byte[] compressed(byte[] text, Random random) throws IOException {
        ByteArrayOutputStream to = new ByteArrayOutputStream();
        try (GzipBody out = new GzipBody(to, text.length)) {
            for (int at = 0; at < text.length; ) {
                int count = Math.min(text.length - at, random.nextInt(100_000));
                out.write(text, at, count);
                at += count;
            }
        }
        return to.toByteArray();
    }
}
