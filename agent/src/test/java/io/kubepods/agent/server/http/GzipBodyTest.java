package io.kubepods.agent.server.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import org.junit.jupiter.api.Test;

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
}
