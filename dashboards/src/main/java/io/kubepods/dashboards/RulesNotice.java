package io.kubepods.dashboards;

import static io.kubepods.dashboards.GrafanaJson.object;

/** Stands beside panels that read recorded series. Without it, missing rules would look like a cluster without problems. */
final class RulesNotice {
    /** A series that the rules of earlier versions lack. */
    private static final String RECORDED = "namespace:kubepods_memory_working_set_bytes:sum{cluster=~\"$cluster\"}";

    private RulesNotice() {}

    /** @param needs a sentence that says which panels need the rules */
    static Stat of(String needs) {
        return Stat.of(
                        "Recording rules",
                        Unit.NUMBER,
                        needs
                                + " The chart installs them with `prometheusRule.enabled=true`. [The manual](https://github.com/kubepods/kubepods-exporter/blob/main/deploy/rules/README.md#recorded-series)"
                                + " says how to compute their history.",
                        "group(%1$s) + group(last_over_time(%1$s[1h] offset $__range))\nor group(%1$s) or vector(0)"
                                .formatted(RECORDED))
                .ifEmpty(EmptyText.LEAN)
                .texts(object(
                        "0", Stat.text("red", "Missing or old. See the description"),
                        "1", Stat.text("orange", "Younger than the time range"),
                        "2", Stat.text("text", "Installed")));
    }
}
