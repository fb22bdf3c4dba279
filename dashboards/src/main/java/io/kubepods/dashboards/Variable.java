package io.kubepods.dashboards;

/**
 * A variable, which users select at the top of a dashboard.
 *
 * @param query Grafana's {@code label_values} or {@code query_result}
 * @param several true if several values can be selected
 * @param all true if there is a choice "All"
 */
public record Variable(String name, String label, String title, String query, boolean several, boolean all) {
    private static final String OF_CLUSTER = "{cluster=~\"$cluster\"}";
    private static final String OF_NAMESPACE = "{cluster=~\"$cluster\", namespace=~\"$namespace\"}";

    /** "All" is {@code .*}, which also matches series without a cluster label. */
    static final Variable CLUSTER =
            new Variable("cluster", "cluster", "Cluster", "label_values(kubepods_node_info, cluster)", true, true);

    static final Variable NODES = new Variable(
            "node", "instance", "Node", "label_values(kubepods_node_info" + OF_CLUSTER + ", instance)", true, true);

    static final Variable NAMESPACES = new Variable(
            "namespace", "namespace", "Namespace", values("namespace", anyPod(OF_CLUSTER), "30m"), true, true);

    /** Only narrows the choice of {@link #PODS}, because most series have no workload. */
    static final Variable WORKLOADS = new Variable(
            "workload", "workload", "Workload", values("workload", owners(OF_NAMESPACE), "10m"), false, true);

    /** A pod whose workload is unknown stands for itself, as in {@link ProblemsByWorkload}. */
    static final Variable PODS = new Variable(
            "pod",
            "pod",
            "Pod",
            values("pod", owners(inWorkload("workload")) + " or " + ended(inWorkload("pod")), "2m"),
            true,
            true);

    /** For long time ranges, because it reads no samples. */
    static Variable namespacesOf(String metric) {
        String query = "label_values(" + metric + OF_CLUSTER + ", namespace)";
        return new Variable("namespace", "namespace", "Namespace", query, true, true);
    }

    private static String inWorkload(String label) {
        return OF_NAMESPACE.replace("}", ", " + label + "=~\"$workload\"}");
    }

    private static String owners(String matchers) {
        return "kubepods_pod_info" + matchers + " or kubepods_pod_terminated_info" + matchers;
    }

    private static String anyPod(String matchers) {
        return "kubepods_pod_memory_working_set_bytes" + matchers + " or " + ended(matchers);
    }

    /** Includes pods that have ended before their first scrape. Their series last for an hour. */
    private static String ended(String matchers) {
        return String.join(
                " or ",
                "kubepods_container_oom_last_timestamp_seconds" + matchers,
                "kubepods_pod_unattributed_oom_last_timestamp_seconds" + matchers,
                "kubepods_container_termination_last_timestamp_seconds" + matchers);
    }

    /** {@code label_values} would need a pattern for the metric's name, which Google's managed Prometheus refuses. */
    private static String values(String label, String series, String step) {
        String pods = "group by (" + label + ") (" + series + ")";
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

    /** True if "All" matches any value. For pods, it means those that the selected workload has. */
    boolean allIsAnything() {
        return all && !equals(PODS);
    }

    boolean isOfPods() {
        return name.equals("namespace") || name.equals("pod");
    }

    String matcher() {
        return label + "=~\"$" + name + "\"";
    }
}
