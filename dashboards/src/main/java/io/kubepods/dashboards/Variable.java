package io.kubepods.dashboards;

/**
 * A variable, which users select at the top of a dashboard.
 *
 * @param query Grafana's {@code label_values} or {@code query_result}
 * @param several true if several values can be selected
 * @param all true if there is a choice "All", which includes series without the label
 */
public record Variable(String name, String label, String title, String query, boolean several, boolean all) {
    private static final String OF_CLUSTER = "{cluster=~\"$cluster\"}";
    private static final String OF_NAMESPACE = "{cluster=~\"$cluster\", namespace=~\"$namespace\"}";

    /** "All" is {@code .*}, which also matches series without a cluster label. */
    static final Variable CLUSTER =
            new Variable("cluster", "cluster", "Cluster", "label_values(kubepods_node_info, cluster)", true, true);

    static final Variable NODES = new Variable(
            "node", "instance", "Node", "label_values(kubepods_node_info" + OF_CLUSTER + ", instance)", true, true);

    static final Variable NAMESPACES =
            new Variable("namespace", "namespace", "Namespace", ofAnyPod("namespace", OF_CLUSTER, "30m"), true, true);

    static final Variable PODS = new Variable("pod", "pod", "Pod", ofAnyPod("pod", OF_NAMESPACE, "2m"), true, true);

    /** For long time ranges, because it reads no samples. */
    static Variable namespacesOf(String metric) {
        String query = "label_values(" + metric + OF_CLUSTER + ", namespace)";
        return new Variable("namespace", "namespace", "Namespace", query, true, true);
    }

    /**
     * Includes pods that have ended before their first scrape. Their series last for an hour. {@code label_values} would need a pattern for
     * the metric's name, which Google's managed Prometheus refuses.
     */
    private static String ofAnyPod(String label, String matchers, String step) {
        String pods = "group by (%s) (%s)"
                .formatted(
                        label,
                        String.join(
                                " or ",
                                "kubepods_pod_memory_working_set_bytes" + matchers,
                                "kubepods_container_oom_last_timestamp_seconds" + matchers,
                                "kubepods_pod_unattributed_oom_last_timestamp_seconds" + matchers,
                                "kubepods_container_termination_last_timestamp_seconds" + matchers));
        return "query_result(" + pods + " or last_over_time(" + pods + "[$__range:" + step + "]))";
    }

    /** The PromQL inside {@link #query}. */
    public String expression() {
        return query.replaceFirst("^label_values\\((.*), \\w+\\)$|^query_result\\((.*)\\)$", "$1$2");
    }

    /** Finds the value in each line of a {@code query_result}. */
    String regex() {
        return query.startsWith("query_result") ? "/" + label + "=\"([^\"]+)\"/" : "";
    }

    Variable oneOf() {
        return new Variable(name, label, title, query, false, false);
    }

    Variable someOf() {
        return new Variable(name, label, title, query, true, false);
    }

    boolean isOfPods() {
        return name.equals("namespace") || name.equals("pod");
    }

    String matcher() {
        return label + "=~\"$" + name + "\"";
    }
}
