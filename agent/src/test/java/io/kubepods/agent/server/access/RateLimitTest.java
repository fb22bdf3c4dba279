package io.kubepods.agent.server.access;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RateLimitTest {
    @ParameterizedTest
    @CsvSource({"9, 0", "10, 1", "25, 2", "3600, 3"})
    void idleTimeAllowsAtMostOneBurst(int idleSeconds, int allowed) throws IOException {
        RateLimit limit = new RateLimit(ConfigNode.parse("web.yaml", "{interval: 10s, burst: 3}"));
        assertEquals(3, allowedOfTen(limit, 0));
        assertEquals(allowed, allowedOfTen(limit, idleSeconds));
    }

    private static int allowedOfTen(RateLimit limit, int second) {
        int allowed = 0;
        for (int i = 0; i < 10; i++) {
            if (limit.allows(TimeUnit.SECONDS.toNanos(second))) {
                allowed++;
            }
        }
        return allowed;
    }
}
