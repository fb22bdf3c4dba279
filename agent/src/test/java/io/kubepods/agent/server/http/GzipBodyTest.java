package io.kubepods.agent.server.http;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.Random;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class GzipBodyTest {

    @Test
    void refusesABodyThatIsTooLong() throws Exception {
        try (GzipBody out = new GzipBody(new ByteArrayOutputStream(), 10_000)) {
            out.write(new byte[10_000]);
            assertEquals(
                    "The response is longer than 10000 bytes.",
                    assertThrows(IOException.class, () -> out.write(1)).getMessage());
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 16_384, 100_000})
    void aLongBodyStaysTheSame(int step) throws Exception {
        byte[] body = new byte[300_000];
        new Random(1).nextBytes(body);
        ByteArrayOutputStream compressed = new ByteArrayOutputStream();
        try (GzipBody out = new GzipBody(compressed, body.length)) {
            for (int at = 0; at < body.length; at += step) {
                out.write(body, at, Math.min(step, body.length - at));
            }
        }
        assertArrayEquals(body, new GZIPInputStream(new ByteArrayInputStream(compressed.toByteArray())).readAllBytes());
    }
}
