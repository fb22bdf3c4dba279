package io.kubepods.agent.kubernetes.kube;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.io.IOException;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RetriesTest {
    @ParameterizedTest
    @CsvSource({"429, 1000, 10", "503, 3, 3", "404, 1000, 0"})
    void endAtTheTimeoutOrAfterTenRetries(int status, int timeoutMillis, int expected) throws InterruptedException {
        Retries retries = new Retries(Duration.ofMillis(timeoutMillis));
        ApiException failure = new ApiException(status, "", Duration.ofMillis(1));
        int count = 0;
        while (retries.waitAfter(failure, Duration.ZERO)) {
            count++;
        }
        assertEquals(expected, count);
    }

    @Test
    void aTimeoutIsNotRepeatedEvenIfItsCauseIsAClosedConnection() throws InterruptedException {
        Duration timeout = Duration.ofSeconds(2);
        ApiException failure =
                new ApiException(ApiException.Reason.CONNECTION, "", new IOException("connection closed locally"));

        assertFalse(new Retries(timeout).waitAfter(failure, timeout));
    }
}
