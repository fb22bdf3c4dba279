package io.kubepods.dashboards;

import static io.kubepods.dashboards.Counters.BAR;
import static io.kubepods.dashboards.Counters.beforeBar;
import static io.kubepods.dashboards.Counters.inBar;
import static io.kubepods.dashboards.Counters.over;

/** Queries for the OOM incidents in each bar of a graph. Each incident is in exactly one bar, with any scrape interval and any width of the bars. */
final class OomBars {
    private static final String RECENT = "(time() - " + Counters.RECENT_SECONDS + ")";

    /** The node may have come or gone during the bar. */
    private static final String RECENT_RISE_ON_NODE =
            "max by (@node, cause) ((%1$s or %2$s) - (min_over_time(%1$s[5m] offset %3$s) or %4$s))"
                    .formatted(Ooms.OF_NODES, inBar(Ooms.OF_NODES), BAR, over("min", Ooms.OF_NODES, BAR));

    private OomBars() {}

    /** By node and cause. */
    static String ofNodes() {
        String now = inBar(Ooms.OF_NODES);
        String before = beforeBar(Ooms.OF_NODES);
        String ofNewNode = now + " - " + over("min", Ooms.OF_NODES, BAR);
        return "max by (@node, cause) ("
                + String.join(" or ", Counters.rise(now, before), Counters.afterReset(now, before), ofNewNode)
                + ") > 0";
    }

    /** By container and cause, including OOMs that belong to no container. */
    static String ofPods(Ooms source) {
        String now = source.both((counter, times) -> inBar(counter));
        String before = source.joined(source.both((counter, times) -> beforeBar(counter)));
        String lastOom = source.joined(source.both((counter, times) -> inBar(times) + " or " + times));
        String fresh = "((" + now + " unless " + before + ") and " + lastOom + " > " + RECENT + ")";
        // A new series may include old OOMs. It counts in full only if its node has just had as many.
        String ofNewSeries = fresh + " <= on (@node, cause) group_left () " + RECENT_RISE_ON_NODE;
        String counted = String.join(
                " or on (@container, cause) ",
                Counters.rise(now, before),
                Counters.afterReset(now, before),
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
        String first = over("min", joined, BAR);
        return "%s + (%2$s > bool %3$s or %2$s > bool %4$s)"
                .formatted(Ooms.RECORDED.changes(times, BAR), first, beforeBar(joined), RECENT);
    }
}
