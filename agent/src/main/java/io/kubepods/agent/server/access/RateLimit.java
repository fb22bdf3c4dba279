package io.kubepods.agent.server.access;

import io.kubepods.model.kubelet.DurationText;
import java.io.IOException;

/** A token bucket: allows a burst of requests, and then one in each interval. Used by the server's loop. */
final class RateLimit {

    private final double interval;
    private final double burst;
    private double tokens;
    private long countedAt;

    /** @param config the section {@code rate_limit}; without an interval, there is no limit */
    RateLimit(ConfigNode config) throws IOException {
        config.only("burst interval");
        ConfigNode every = config.get("interval");
        ConfigNode most = config.get("burst");
        interval = every.value().matches("\\d{0,18}")
                ? Long.parseLong("0" + every.value()) // Go reads a plain number as nanoseconds
                : 1e9
                        * DurationText.seconds(every.text())
                                .orElseThrow(
                                        () -> every.wrong("expected a duration such as 1s, but found " + every.text()));
        if (!most.value().matches("\\d{0,9}")) {
            throw most.wrong("expected a whole number, but found " + most.text());
        }
        burst = Long.parseLong("0" + most.text());
        tokens = burst;
    }

    /** Takes a token, if there is one. */
    boolean allows(long now) {
        if (interval > 0) {
            tokens = Math.min(burst, tokens + Math.max(0, now - countedAt) / interval);
            countedAt = now;
            if (tokens < 1) {
                return false;
            }
            tokens--;
        }
        return true;
    }
}
