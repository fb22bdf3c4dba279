package io.kubepods.agent.plugin.workloads;

import static io.kubepods.agent.kube.KubernetesJson.text;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.kubepods.advice.Resource;
import io.kubepods.agent.plugin.cluster.Agents;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Reads days of needs with the queries of the dashboard "Recommended resources". They give a lower value only if it is safe. */
final class NeedHistory {
    static final String CLUSTERS = "group by (cluster) (last_over_time(workload:kubepods_pods:count[1h]))";

    private NeedHistory() {}

    /**
     * Returns the label cluster under which the store has these pods, or null if it has none of them. The history of another cluster would give
     * wrong values.
     */
    static @Nullable String clusterOf(List<String> podUids, Prometheus.Store store)
            throws IOException, InterruptedException {
        String uids = podUids.stream().limit(20).collect(Collectors.joining("|"));
        List<String> own =
                clusters(store, "group by (cluster) (last_over_time(kubepods_pod_info{uid=~\"" + uids + "\"}[1h]))");
        if (own.size() == 1) {
            return own.get(0);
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

    /** Returns why the store has only a part of the history, if its answers show that. */
    static Optional<String> read(
            Prometheus.Store store,
            String cluster,
            Duration range,
            List<WorkloadNeeds> workloads,
            List<Agents.Member> agents)
            throws IOException, InterruptedException {
        Map<List<String>, WorkloadNeeds> byName = workloads.stream()
                .collect(Collectors.toMap(
                        each -> List.of(each.namespace, each.workload.kind(), each.workload.name()), each -> each));
        WorkloadNeeds first = workloads.get(0);
        boolean isOneNamespace = workloads.stream().allMatch(each -> each.namespace.equals(first.namespace));
        String scope = (isOneNamespace ? matcher("namespace", first.namespace) : "namespace!=\"\"")
                + (workloads.size() == 1 ? ", " + matcher("workload", first.workload.name()) : "");
        Completeness completeness = new Completeness(agents, matcher("cluster", cluster), scope, range);

        for (String line : queries()) {
            String[] column = line.split(" ", 2);
            String query = column[1]
                    .replace("$__range", range.toSeconds() + "s")
                    .replace("cluster=~\"$cluster\"", matcher("cluster", cluster))
                    .replace("namespace=~\"$namespace\"", scope);
            for (JsonNode series : completeness.query(store, query)) {
                JsonNode labels = series.path("metric");

                WorkloadNeeds workload = byName.get(
                        List.of(text(labels, "namespace"), text(labels, "workload_kind"), text(labels, "workload")));
                double value = series.at("/value/1").asDouble(0);
                if (workload != null && value > 0 && Double.isFinite(value)) {
                    add(workload, column[0], labels, value);
                }
            }
        }
        return completeness.problem();
    }

    private static void add(WorkloadNeeds workload, String column, JsonNode labels, double value) {
        WorkloadNeeds.Container container = workload.container(text(labels, "container"));
        switch (column) {
            case "last:pods" -> workload.podsInHistory = Math.round(value);
            case "Observed" -> container.observedInHistory = Duration.ofSeconds(Math.round(value));
            case "day:cpu" -> container.observedForADay.add(Resource.CPU);
            case "day:memory" -> container.observedForADay.add(Resource.MEMORY);
            case "day:limits.memory" -> container.memoryLimitOfDay = Math.round(value);
            case "Withheld" -> container.withheld.put(text(labels, "setting"), Why.withheld(text(labels, "reason")));
            default ->
                (column.startsWith("last:") ? container.lastRecorded : container.history)
                        .put(column.replace("last:", ""), Math.round(column.endsWith("cpu") ? 1e3 * value : value));
        }
    }

    /** A string of JSON is also one of PromQL. */
    private static String matcher(String label, String value) {
        return label + "=" + JsonMapper.shared().writeValueAsString(value);
    }

    private static List<String> queries() throws IOException {
        try (InputStream in = Objects.requireNonNull(NeedHistory.class.getResourceAsStream("queries.txt"))) {
            return new String(in.readAllBytes(), UTF_8)
                    .lines()
                    .filter(line -> !line.startsWith("#"))
                    .toList();
        }
    }
}
