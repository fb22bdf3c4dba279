package io.kubepods.lab.kernel;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * Compares a scrape with the files that the guest read before and after it. Unchanged values must be equal, others must lie in between. No
 * series of a container, pod or slice may be missing or unexpected.
 */
final class KernelLabComparison {
    private static final String OURS = "kubepods_(container|pod|slice)_.*";

    /** Metrics from the pods file, not from a kernel file. */
    private static final String OF_THE_API = "kubepods_(container_(info|start_time_seconds)"
            + "|pod_(info|eviction_rank|(cpu_request|cpu_spec_limit)_cores|memory_(request|spec_limit)_bytes))\\{.*";

    /** Metrics about the last minute, delays, the last OOM and advice, which no file contains. */
    private static final String OF_THE_WINDOW =
            "kubepods_(container|pod)_(cpu_(throttle|contention|delayed)|memory_(working_set|unreclaimable)_max)_.*|kubepods_\\w+_oom_last_.*|kubepods_\\w+_recommend.*";

    /** Before Linux 6.6 the agent estimates this value from two files: see StalledTimeTest. */
    private static final String STALLED = "kubepods_container_cpu_stalled_seconds_total{";

    /** Metrics that depend on specs and on several files: see KernelLabAuditLiveTest. */
    private static final String OF_THE_AUDIT = "kubepods_(container|pod|slice)_(drift|finding|oom_rank|problem)\\{.*";

    /** The machine's memory changes because of the programs that read it. */
    private static final String OF_THE_MACHINE = "container_memory_.*(?<!_total)\\{.*id=\"/\",.*";

    private static final double MACHINE_SLACK = 2 << 20;

    private KernelLabComparison() {}

    /** Returns the differences, one in each line. */
    static List<String> complaints(
            KernelLabExposition exposition, Map<String, Double> before, Map<String, Double> after) {
        return complaints(
                exposition,
                series -> series.matches(OURS)
                        && !series.matches(OF_THE_API)
                        && !series.matches(OF_THE_WINDOW)
                        && !series.matches(OF_THE_AUDIT),
                before,
                after);
    }

    /** Times, /proc and the API. KernelLabNetworkLiveTest compares the network. */
    private static final String NOT_OF_CGROUP_FILES =
            "(container_(last_seen|network_\\w+|processes|start_time_seconds|ulimits_soft)|machine_\\w+)\\{.*";

    /** Like {@code differences}, for /metrics/cadvisor. */
    static List<String> cadvisorComplaints(
            KernelLabExposition exposition, Map<String, Double> before, Map<String, Double> after) {
        return complaints(exposition, series -> !series.matches(NOT_OF_CGROUP_FILES), before, after);
    }

    private static List<String> complaints(
            KernelLabExposition exposition,
            Predicate<String> isOfFiles,
            Map<String, Double> before,
            Map<String, Double> after) {
        List<String> complaints = new ArrayList<>(exposition.complaints());
        Map<String, Double> exported = new TreeMap<>(exposition.values());
        exported.keySet().removeIf(series -> !isOfFiles.test(series));
        TreeSet<String> all = new TreeSet<>(exported.keySet());
        all.addAll(before.keySet());
        all.addAll(after.keySet());
        for (String series : all) {
            Double value = exported.get(series);
            Double low = before.get(series);
            Double high = after.get(series);
            if (low == null && high == null && series.startsWith(STALLED)) {
                continue;
            }
            if (low == null || high == null) {
                complaints.add("no file says: " + series + " " + value);
            } else if (value == null) {
                complaints.add("is missing: " + series + ", whose file says " + low + " before and " + high + " after");
            } else if (!isBetween(value, low, high, series.matches(OF_THE_MACHINE) ? MACHINE_SLACK : 0)) {
                complaints.add("is not what the file says, " + low + " before and " + high + " after: " + series + " "
                        + value);
            }
        }
        return complaints;
    }

    /** Allows a few units in the last place, because the division by a million is done in another order. */
    private static boolean isBetween(double value, double before, double after, double more) {
        double slack = more + 4 * Math.ulp(Math.max(before, after));
        return value >= Math.min(before, after) - slack && value <= Math.max(before, after) + slack;
    }
}
