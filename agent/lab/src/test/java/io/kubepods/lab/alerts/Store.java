package io.kubepods.lab.alerts;

import java.util.function.UnaryOperator;

/** How a store of metrics differs from a plain Prometheus. */
enum Store {
    PROMETHEUS(30, true, rules -> rules),

    /** It has no staleness markers, and its ruler does not see the samples of the last minute yet. */
    HOSTED(60, false, rules -> rules.replace("[5m])", "[4m] offset 1m)").replace("[30m])", "[29m] offset 1m)")),

    /** Thanos Ruler can add a label to alerts. */
    ADDS_LABEL(30, true, rules -> rules.replace("labels: {", "labels: {ruler: a, "));

    final int scrapeSeconds;
    final boolean marksStale;

    @SuppressWarnings("ImmutableEnumChecker") // the functions have no state
    final UnaryOperator<String> changeRules;

    Store(int scrapeSeconds, boolean marksStale, UnaryOperator<String> changeRules) {
        this.scrapeSeconds = scrapeSeconds;
        this.marksStale = marksStale;
        this.changeRules = changeRules;
    }
}
