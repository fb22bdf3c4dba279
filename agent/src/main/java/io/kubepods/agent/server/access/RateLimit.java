package io.kubepods.agent.server.access;

import io.kubepods.model.kubelet.DurationText;
import java.io.IOException;

/**
 * A token bucket: allows a burst of requests, and then one in each interval. With a burst of 3 and an interval of 1s,
 * three requests pass at once, and then one each second. Used by the server's event loop.
 */
final class RateLimit {
    private final double intervalNanos;
    private final double burst;
    private double tokens;
    private long refilledAtNanos;

    /** Reads the section {@code rate_limit} of the web config file. Without an interval, there is no limit. */
    RateLimit(ConfigNode config) throws IOException {
        config.only("burst interval");
        ConfigNode interval = config.get("interval");
        ConfigNode burstNode = config.get("burst");
        if (interval.value().matches("\\d{0,18}")) {
            intervalNanos = (double) Long.parseLong("0" + interval.value()); // Go reads a plain number as nanoseconds
        } else {
            double seconds = DurationText.seconds(interval.text())
                    .orElseThrow(() -> interval.wrong("expected a duration such as 1s, but found " + interval.text()));
            intervalNanos = 1e9 * seconds;
        }
        if (!burstNode.value().matches("\\d{0,9}")) {
            throw burstNode.wrong("expected a whole number, but found " + burstNode.text());
        }
        burst = Long.parseLong("0" + burstNode.text());
        tokens = burst;
    }

    /** Takes a token and returns true, or returns false if none is left. {@code now} is in nanoseconds. */
    boolean allows(long now) {
        if (intervalNanos > 0) {
            tokens = Math.min(burst, tokens + Math.max(0, now - refilledAtNanos) / intervalNanos);
            refilledAtNanos = now;
            if (tokens < 1) {
                return false;
            }
            tokens--;
        }
        return true;
    }
}
