package io.kubepods.lab.prometheus;

import java.util.Comparator;
import java.util.Map;
import java.util.stream.LongStream;
import tools.jackson.databind.JsonNode;

/**
 * The intervals that Grafana gives the queries of a panel, in seconds. The formulas are those of {@code calculateInterval} in @grafana/data, and of
 * {@code calculateRateInterval} in its data source for Prometheus.
 */
record GrafanaIntervals(long range, long step, long rateInterval) {
    /** The pixels of a graph on half of a screen. */
    private static final int POINTS = 900;

    private static final long[] ROUND_STEPS = {
        1, 2, 5, 10, 15, 20, 30, 60, 120, 300, 600, 900, 1_200, 1_800, 3_600, 7_200, 10_800
    };

    /** @param scrapeInterval the setting of Grafana's data source, which may differ from that of Prometheus */
    static GrafanaIntervals of(JsonNode panel, long range, long scrapeInterval) {
        double exact = (double) range / panel.path("maxDataPoints").asInt(POINTS);
        long round = LongStream.of(ROUND_STEPS)
                .boxed()
                .min(Comparator.comparingDouble(step -> Math.abs(step - exact)))
                .orElseThrow();
        String least = panel.path(panel.has("step") ? "step" : "interval").asString(scrapeInterval + "s");
        long step = Math.max(round, ShippedQueries.seconds(least));
        return new GrafanaIntervals(range, step, Math.max(step + scrapeInterval, 4 * scrapeInterval));
    }

    Map<String, String> variables() {
        return Map.of(
                "__range",
                range + "s",
                "__interval",
                step + "s",
                "__interval_ms",
                step + "000",
                "__rate_interval",
                rateInterval + "s");
    }
}
