package io.kubepods.plugin.advise;

import static io.kubepods.agent.kubernetes.kube.KubernetesJson.text;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.kubepods.plugin.fetch.Agents;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Reads days of needs with the queries of queries.txt. Through the API server, a query is part of the URL of a GET, and a proxy such as nginx
 * refuses more than 8 KiB by default. So the length of a query must not grow with names.
 */
final class NeedHistory {
    static final String CLUSTERS = "group by (cluster) (last_over_time(workload:kubepods_pods:count[1h]))";

    /** A longer name is left out of the queries. They then also return the other workloads of its namespace, which are skipped. */
    private static final int LONGEST_WORKLOAD = 63;

    private NeedHistory() {}

    /**
     * Returns the label cluster under which the store has these pods, or null if it has none of them. The history of another cluster would give
     * wrong values.
     */
    static @Nullable String clusterOf(List<String> podUids, Prometheus.Store store)
            throws IOException, InterruptedException {
        String uids = podUids.stream().limit(20).collect(Collectors.joining("|"));
        List<String> ofPods =
                clusters(store, "group by (cluster) (last_over_time(kubepods_pod_info{uid=~\"" + uids + "\"}[1h]))");
        if (ofPods.size() == 1) {
            return ofPods.getFirst();
        }
        List<String> all = clusters(store, CLUSTERS);
        if (!all.stream().allMatch(String::isEmpty)) {
            throw new IOException("Cannot tell which cluster of Prometheus this is. It has \""
                    + String.join("\", \"", all) + "\". Choose one with --prometheus-cluster.");
        }
        return null;
    }

    private static List<String> clusters(Prometheus.Store store, String query)
            throws IOException, InterruptedException {
        return store.query(query)
                .valueStream()
                .map(series -> text(series.path("metric"), "cluster"))
                .sorted()
                .toList();
    }

    /** Runs all queries, and adds the results to the workloads. Returns why the history is partial, if that shows. */
    static Optional<String> read(
            Prometheus.Store store,
            String cluster,
            Duration range,
            List<WorkloadNeeds> workloads,
            List<Agents.Member> agents,
            Instant now)
            throws IOException, InterruptedException {
        Map<List<String>, RecordedNeeds> byName = workloads.stream()
                .collect(Collectors.toMap(
                        each -> List.of(each.namespace, each.workload.kind(), each.workload.name()),
                        RecordedNeeds::new));
        String scope = matcher("cluster", cluster) + "," + selector(workloads);
        Completeness completeness = new Completeness(agents, matcher("cluster", cluster), scope, range, now);

        for (Map.Entry<String, String> query : queries().entrySet()) {
            String expression =
                    query.getValue().replace("$range", range.toSeconds() + "s").replace("$scope", scope);
            for (JsonNode series : completeness.query(store, expression)) {
                JsonNode labels = series.path("metric");
                RecordedNeeds workload = byName.get(
                        List.of(text(labels, "namespace"), text(labels, "workload_kind"), text(labels, "workload")));
                JsonNode sample = series.at("/value/1");
                double value =
                        sample.asString("").equals("+Inf") ? Double.POSITIVE_INFINITY : sample.asDouble(Double.NaN);
                if (workload != null && !Double.isNaN(value)) {
                    workload.add(query.getKey(), labels, value);
                }
            }
        }
        byName.values().forEach(RecordedNeeds::decide);
        return completeness.problem();
    }

    /** Returns the matchers for one workload, one namespace or all namespaces, whichever covers these workloads. */
    private static String selector(List<WorkloadNeeds> workloads) {
        WorkloadNeeds first = workloads.getFirst();
        if (!workloads.stream().allMatch(each -> each.namespace.equals(first.namespace))) {
            return "namespace!=\"\"";
        }
        String name = first.workload.name();
        boolean isByName = workloads.size() == 1 && name.length() <= LONGEST_WORKLOAD;
        return matcher("namespace", first.namespace) + (isByName ? "," + matcher("workload", name) : "");
    }

    /** Returns a PromQL matcher. A quoted string of JSON is also valid in PromQL. */
    private static String matcher(String label, String value) {
        return label + "=" + JsonMapper.shared().writeValueAsString(value);
    }

    /** The queries by name, each on one line, with $scope and $range still in them. */
    static Map<String, String> queries() throws IOException {
        String file;
        try (InputStream in = Objects.requireNonNull(NeedHistory.class.getResourceAsStream("queries.txt"))) {
            file = new String(in.readAllBytes(), UTF_8)
                    .replaceAll("(?m)^#.*", "")
                    .replaceAll("\\R +", " ");
        }
        String forCpu = file.replace("$resource", "cpu").replace("$unit", "cores");
        String forMemory = file.replace("$resource", "memory").replace("$unit", "bytes");
        Map<String, String> queries = new LinkedHashMap<>();
        (forCpu + forMemory)
                .lines()
                .filter(line -> !line.isEmpty())
                .map(line -> line.split(" ", 2))
                .forEach(entry -> queries.put(entry[0], entry[1]));
        return queries;
    }
}
