package io.kubepods.dashboards;

import static io.kubepods.dashboards.Counters.BAR;
import static io.kubepods.dashboards.Counters.beforeBar;
import static io.kubepods.dashboards.Counters.inBar;

/** Queries for the OOM incidents in each bar of a graph. Each incident is in exactly one bar, with any scrape interval and any width of the bars. */
final class OomBars {
    /** A scrape and a recording rule may pass before Prometheus has an OOM. One that is older than this is only new to Prometheus. */
    private static final String RECENT = "(time() - $__interval_ms / 1000 - 300)";

    /** The node may have come or gone during the bar. */
    private static final String RECENT_RISE_ON_NODE =
            "max by (@node, cause) ((%1$s or %2$s) - (min_over_time(%1$s[5m] offset %3$s) or %4$s))"
                    .formatted(Ooms.OF_NODES, inBar(Ooms.OF_NODES), BAR, Ooms.over("min", Ooms.OF_NODES, BAR));

    private OomBars() {}

    /** By node and cause. */
    static String ofNodes() {
        String now = inBar(Ooms.OF_NODES);
        String before = beforeBar(Ooms.OF_NODES);
        String afterReset = now + " and " + before;
        String ofNewNode = now + " - " + Ooms.over("min", Ooms.OF_NODES, BAR);
        return "max by (@node, cause) (" + String.join(" or ", Counters.rise(now, before), afterReset, ofNewNode)
                + ") > 0";
    }

    /** By container and cause, including OOMs that belong to no container. */
    static String ofPods(Ooms source) {
        String now = source.both((counter, times) -> inBar(counter));
        String before = source.joined(source.both((counter, times) -> beforeBar(counter)));
        String lastOom = source.joined(source.both((counter, times) -> inBar(times) + " or " + times));
        String fresh = "((" + now + " unless " + before + ") and " + lastOom + " > " + RECENT + ")";
        String afterReset = now + " and " + before;
        // A new series may include old OOMs. It counts in full only if its node has just had as many.
        String ofNewSeries = fresh + " <= on (@node, cause) group_left () " + RECENT_RISE_ON_NODE;
        String counted = String.join(
                " or on (@container, cause) ",
                Counters.rise(now, before),
                afterReset,
                ofNewSeries,
                fresh + " > bool 0");
        return "max by (@container, cause) (" + counted
                + (source == Ooms.RECORDED ? " or on (@container, cause) " + withoutRules() : "") + ") > 0";
    }

    /** Counts the timestamps, which miss all but the last OOM between two scrapes. With the rules, they would come a bar before the counter. */
    private static String withoutRules() {
        return Ooms.RECORDED.both((counter, times) -> newTimes(times)) + " unless on (cluster) " + RulesNotice.RECORDED;
    }

    private static String newTimes(String times) {
        String joined = Ooms.RECORDED.joined(times);
        String first = Ooms.over("min", joined, BAR);
        return "%s + (%2$s > bool %3$s or %2$s > bool %4$s)"
                .formatted(Ooms.RECORDED.changes(times, BAR), first, beforeBar(joined), RECENT);
    }
}
