package io.kubepods.agent.kubernetes.kube;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RetriesTest {
    @ParameterizedTest
    @CsvSource({"429, 1000, 10", "503, 3, 3", "404, 1000, 0"})
    void endAtTheTimeoutOrAfterTenRetries(int status, int timeoutMillis, int expected) throws InterruptedException {
        Retries retries = new Retries(Duration.ofMillis(timeoutMillis));
        ApiException failure = new ApiException(status, "", Duration.ofMillis(1));
        int count = 0;
        while (retries.waitAfter(failure)) {
            count++;
        }
        assertEquals(expected, count);
    }
}
