package io.kubepods.dashboards;

/**
 * Queries for the number of OOM events in a time range. {@code increase()} misses an OOM before the first scrape of its series, and the
 * timestamps miss all but the last OOM between two scrapes, so the higher of both counts.
 */
final class Ooms {
    private Ooms() {}

    /** By container and cause, including OOMs that belong to no container. */
    static String inPods(String range) {
        return inContainers(range) + " or " + count("kubepods_pod_unattributed", "@", "@pod", range);
    }

    static String inContainers(String range) {
        return count("kubepods_container", "@", "@container", range);
    }

    static String inNodes(String range) {
        return count("kubepods_slice", "@, slice=\"kubepods\"", "@node", range);
    }

    private static String count(String prefix, String matchers, String labels, String range) {
        String selector = "{" + matchers + "}[" + range + "]";
        String times = prefix + "_oom_last_timestamp_seconds" + selector;
        // Before Prometheus 2.54, a duration cannot be subtracted from time().
        String start = "scalar(max_over_time(vector(time())[2s:1s] offset " + range + "))";
        String newTimes = "changes(" + times + ") + (min_over_time(" + times + ") > bool " + start + ")";
        return "max by (" + labels + ", cause) (increase(" + prefix + "_oom_incidents_total" + selector + ")"
                + " or label_replace(" + newTimes + ", \"from\", \"times\", \"\", \"\"))";
    }
}
