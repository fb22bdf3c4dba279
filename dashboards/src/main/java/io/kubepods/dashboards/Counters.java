package io.kubepods.dashboards;

/** Queries for counters that are right with any scrape interval, even if Grafana's data source assumes another one. */
final class Counters {
    /** The time between two bars of a graph. */
    static final String BAR = "$__interval";

    private Counters() {}

    /** If Prometheus scrapes less often than Grafana assumes, the range may have only one sample. The last two samples then give the rate. */
    static String rate(String counter) {
        return "(rate(%1$s[$__rate_interval]) or irate(%1$s[3m]) and %1$s)".formatted(counter);
    }

    /** The rise since the bar before. A new series counts from 0. */
    static String riseInBar(String counter) {
        return "(" + rise(inBar(counter), beforeBar(counter)) + " or " + inBar(counter) + ")";
    }

    /** Has no result for a series that is new, or was reset. Unlike those of {@code increase()}, the rises of adjacent ranges add up. */
    static String rise(String now, String before) {
        return now + " - " + before + " >= 0";
    }

    static String inBar(String series) {
        return "last_over_time(" + series + "[" + BAR + "])";
    }

    /** Bridges failed scrapes for five minutes. */
    static String beforeBar(String series) {
        return "last_over_time(" + series + "[5m] offset " + BAR + ")";
    }
}
