package io.kubepods.lab.prometheus;

import java.util.Comparator;
import java.util.Map;
import java.util.stream.LongStream;
import tools.jackson.databind.JsonNode;

/**
 * The intervals that Grafana gives the queries of a panel, in seconds. The formulas are those of {@code getMaxDataPoints} in @grafana/scenes,
 * {@code calculateInterval} in @grafana/data, and {@code calculateRateInterval} and {@code AlignTimeRange} in pkg/promlib/models/query.go.
 */
record GrafanaIntervals(long range, long step, long rateInterval) {
    /** The width of a laptop's screen. */
    private static final int PIXELS = 1_400;

    private static final long[] ROUND_STEPS = {
        1, 2, 5, 10, 15, 20, 30, 60, 120, 300, 600, 900, 1_200, 1_800, 3_600, 7_200, 10_800
    };

    /** @param scrapeInterval the setting of Grafana's data source, which may differ from that of Prometheus */
    static GrafanaIntervals of(JsonNode panel, long range, long scrapeInterval) {
        int width = PIXELS * panel.at("/gridPos/w").asInt(24) / 24;
        double exact = (double) range / panel.path("maxDataPoints").asInt(width);
        long round = LongStream.of(ROUND_STEPS)
                .boxed()
                .min(Comparator.comparingDouble(step -> Math.abs(step - exact)))
                .orElseThrow();
        String least = panel.path(panel.has("step") ? "step" : "interval").asString(scrapeInterval + "s");
        long step = Math.max(round, ShippedQueries.seconds(least));
        return new GrafanaIntervals(range, step, Math.max(step + scrapeInterval, 4 * scrapeInterval));
    }

    /** The path and parameters of a target's request. Both ends of a graph are rounded down to the step. */
    String request(JsonNode target, long end) {
        return target.path("instant").asBoolean(false)
                ? "query?time=" + end
                : "query_range?step=" + step + "&start=" + (end - range) / step * step + "&end=" + end / step * step;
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
