package io.kubepods.dashboards;

import static io.kubepods.dashboards.Counters.over;

import java.util.function.BinaryOperator;

/**
 * Queries for the number of OOM incidents in a time range. A counter may have no 0 before its first OOM, and the timestamps miss all but the
 * last OOM between two scrapes, so the higher of both counts. Without an OOM there is no result.
 */
enum Ooms {
    SCRAPED("kubepods_container_oom_incidents_total", "kubepods_pod_unattributed_oom_incidents_total"),
    /** Reads no zeros, which are too many in a whole cluster. Without the recording rules, only the timestamps count. */
    RECORDED(
            "namespace_pod_container:kubepods_oom_incidents:nonzero",
            "namespace_pod:kubepods_unattributed_oom_incidents:nonzero");

    static final String OF_NODES = "kubepods_slice_oom_incidents_total{@, slice=\"kubepods\"}";
    private static final String TIMES_OF_NODES = "kubepods_slice_oom_last_timestamp_seconds{@, slice=\"kubepods\"}";

    private final String ofContainers;
    private final String ofPods;

    Ooms(String ofContainers, String ofPods) {
        this.ofContainers = ofContainers + "{@}";
        this.ofPods = ofPods + "{@}";
    }

    /** By container and cause, including OOMs that belong to no container. */
    String inPods(String range) {
        String ofNewSeries = both((counter, times) -> ofNewSeries(counter, times, range)) + ifSeenFromZero(range);
        String counted = "(" + ofNewSeries + " or " + both((counter, times) -> rise(counter, range)) + ")";
        if (this == RECORDED) {
            // A recorded counter rises later than its timestamp. The OOM must not count again in the next bar.
            counted += " and " + both((counter, times) -> over("max", joined(times), range)) + " > " + start(range);
        }
        return higher(counted, both((counter, times) -> newTimes(times, range)), "@container");
    }

    /** @param query takes a counter and its timestamps: those of containers, and those of pods */
    String both(BinaryOperator<String> query) {
        return "(" + query.apply(ofContainers, "kubepods_container_oom_last_timestamp_seconds{@}") + " or "
                + query.apply(ofPods, "kubepods_pod_unattributed_oom_last_timestamp_seconds{@}") + ")";
    }

    static String inNodes(String range) {
        return higher(rise(OF_NODES, range), SCRAPED.newTimes(TIMES_OF_NODES, range), "@node");
    }

    private String ofNewSeries(String counter, String times, String range) {
        return over("last", counter, range) + " and " + over("min", joined(times), range) + " > " + start(range)
                + " unless last_over_time(" + joined(times) + "[5m] offset " + range + ")";
    }

    /** A series may only be new to Prometheus. It is really new if its node was scraped before, or has had as many OOMs since. */
    private String ifSeenFromZero(String range) {
        return switch (this) {
            case SCRAPED -> " and on (@node) kubepods_node_info{@} offset " + range;
            case RECORDED ->
                " <= on (@node, cause) group_left () max by (@node, cause) (" + rise(OF_NODES, range) + ")";
        };
    }

    private String newTimes(String times, String range) {
        return changes(times, range) + " + (" + over("min", joined(times), range) + " > bool " + start(range) + ")";
    }

    /** VictoriaMetrics counts the first sample of a series as a change. */
    String changes(String times, String range) {
        return "changes(" + times + "[" + range + "]) * (" + over("max", joined(times), range) + " > bool "
                + over("min", joined(times), range) + ")";
    }

    private static String higher(String counted, String newTimes, String labels) {
        return "max by (" + labels + ", cause) (" + counted + " or label_replace(" + newTimes
                + ", \"from\", \"times\", \"\", \"\")) > 0";
    }

    /**
     * For a selector that is joined with another one, which already selects the namespaces. Each copy of a long list of namespaces counts
     * against VictoriaMetrics' limit of 16 KiB for a query.
     */
    String joined(String selector) {
        return this == RECORDED ? selector.replace("{@}", "{cluster=~\"$cluster\"}") : selector;
    }

    /** Unlike {@code increase()}, it does not extrapolate. OOMs before a reset are left to the timestamps. */
    private static String rise(String counter, String range) {
        return over("last", counter, range) + " - " + over("min", counter, range);
    }

    /** Before Prometheus 2.54, a duration cannot be subtracted from time(). */
    private static String start(String range) {
        return "scalar(max_over_time(vector(time())[2s:1s] offset " + range + "))";
    }
}
