package io.kubepods.dashboards;

/** Queries for counters that are right with any scrape interval, even if Grafana's data source assumes another one. */
final class Counters {
    /** The time between two bars of a graph. */
    static final String BAR = "$__interval";

    /** A bar, and the five minutes that a scrape and a recording rule may take. What began earlier is only new to Prometheus. */
    static final String RECENT_SECONDS = "($__interval_ms / 1000 + 300)";

    private static final String UPTIME = "process_uptime_seconds{@}";

    private Counters() {}

    /** If Prometheus scrapes less often than Grafana assumes, the range may have only one sample. The last two samples then give the rate. */
    static String rate(String counter) {
        return "(rate(%1$s[$__rate_interval]) or irate(%1$s[3m]) and %1$s)".formatted(counter);
    }

    /** The rise of an agent's counter since the bar before. A new series counts from 0, unless it may have risen during a gap in the scrapes. */
    static String riseInBar(String counter) {
        String now = inBar(counter);
        String afterGap = "(%s > %s unless %s)".formatted(inBar(UPTIME), RECENT_SECONDS, beforeBar(UPTIME));
        return "(%s or (%s unless on (@node) %s) or %2$s - %s)"
                .formatted(rise(now, beforeBar(counter)), now, afterGap, over("min", counter, BAR));
    }

    /** Has no result for a series that is new, or was reset. Unlike those of {@code increase()}, the rises of adjacent ranges add up. */
    static String rise(String now, String before) {
        return now + " - " + before + " >= 0";
    }

    /** Follows {@link #rise}: a series that has no rise, but is not new, was reset and counts from 0. */
    static String afterReset(String now, String before) {
        return now + " and " + before;
    }

    static String over(String function, String selector, String range) {
        return function + "_over_time(" + selector + "[" + range + "])";
    }

    static String inBar(String series) {
        return over("last", series, BAR);
    }

    /** Bridges failed scrapes for five minutes. */
    static String beforeBar(String series) {
        return "last_over_time(" + series + "[5m] offset " + BAR + ")";
    }
}
