package io.kubepods.dashboards;

import static io.kubepods.dashboards.GrafanaJson.object;
import static io.kubepods.dashboards.Mapping.text;

/** A panel that says whether the recording rules exist. Missing rules would otherwise look like a healthy cluster. */
final class RulesNotice {
    private static final String RECORDED = "namespace:kubepods_memory_working_set_bytes:sum{cluster=~\"$cluster\"}";

    private RulesNotice() {}

    /** Returns the panel. {@code needs} is a sentence that says which other panels need the rules. */
    static Stat of(String needs) {
        // The result is 2 if the series also existed before the time range, 1 if it only exists now, and otherwise 0.
        String query = "group(%1$s) + group(last_over_time(%1$s[1h] offset $__range))\nor group(%1$s) or vector(0)";
        Tile state = Tile.of("", Unit.NUMBER, query.formatted(RECORDED))
                .texts(object(
                        "0", text(Tile.RED, "Missing. See the description"),
                        "1", text(Tile.ORANGE, "Younger than the time range"),
                        "2", text("Installed")));
        return Stat.of(
                        "Recording rules",
                        needs
                                + " The chart installs them if the cluster has the Prometheus Operator. [The manual](https://github.com/kubepods/kubepods-exporter/blob/main/docs/reference/metrics.md#recorded-series)"
                                + " says how to compute their history.",
                        state)
                .ifEmpty(EmptyText.LEAN);
    }
}
