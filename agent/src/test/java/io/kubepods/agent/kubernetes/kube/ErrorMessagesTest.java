package io.kubepods.agent.kubernetes.kube;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import org.junit.jupiter.api.Test;

class ErrorMessagesTest {
    @Test
    void removesControlCharactersAndShortens() {
        assertEquals(
                "Unrecognized token 'U [2J'",
                ErrorMessages.of(new IOException("Unrecognized token 'U\0\033[2J'.\n at line 1")));
        assertEquals(301, ErrorMessages.of(new IOException("x".repeat(10_000))).length());
    }
}
