package io.kubepods.agent.server.access;

import java.io.IOException;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A token bucket: allows a burst of requests, and then one in each interval. Used by the server's loop. */
final class RateLimit {
    private static final Map<String, TimeUnit> UNITS = Map.of(
            "", TimeUnit.NANOSECONDS,
            "ms", TimeUnit.MILLISECONDS,
            "s", TimeUnit.SECONDS,
            "m", TimeUnit.MINUTES,
            "h", TimeUnit.HOURS);

    private final double interval;
    private final double burst;
    private double tokens;
    private long countedAt;

    /** @param config the section {@code rate_limit}; without an interval, there is no limit */
    RateLimit(ConfigNode config) throws IOException {
        config.only("burst interval");
        interval = number(config.get("interval"), "ms|s|m|h");
        burst = number(config.get("burst"), "");
        tokens = burst;
    }

    /** Returns durations in nanoseconds. */
    private static double number(ConfigNode place, String units) throws IOException {
        Matcher value = Pattern.compile("(\\d{1,9})(" + units + "|)").matcher(place.isEmpty() ? "0" : place.value());
        TimeUnit unit = value.matches() ? UNITS.get(value.group(2)) : null;
        if (unit == null) {
            throw place.wrong("expected a whole number" + (units.isEmpty() ? "" : " and its unit, " + units)
                    + ", but found " + place.value());
        }
        return unit.toNanos(Long.parseLong(value.group(1)));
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
