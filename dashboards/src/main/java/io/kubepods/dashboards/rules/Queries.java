package io.kubepods.dashboards.rules;

import io.kubepods.diagnosis.Alert;
import io.kubepods.measure.needs.Resource;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Builds the queries of the rules. The agent has already decided, so they only select its series and join replicas. */
public final class Queries {
    /** Without honor_labels, the label namespace is the agent's. */
    static final String HAS_OWN_NAMESPACE = ", exported_namespace=\"\"";

    /** Bridges a restart of the agent, and samples that arrive late. */
    public static final String SHORT = "5m";

    /** Bridges the gaps between replicas, and between the runs of a CronJob. */
    public static final String LONG = "30m";

    private static final String OF_REPLICA = "pod, instance, node, recommended, leak, muted_by";

    /** Scrapes that find their targets by annotation copy these from the agent's pod or Service. They change with an upgrade. */
    private static final String OF_AGENT =
            "kubernetes_node, kubernetes_pod_name, controller_revision_hash, pod_template_generation, helm_sh_chart, app_kubernetes_io_version";

    /** The OpenTelemetry Collector adds these for the agent's pod and its node. */
    private static final String OF_OTLP =
            "service_instance_id, service_version, server_address, net_host_name, host_name, k8s_node_name, k8s_pod_name, k8s_pod_uid, k8s_pod_ip, k8s_pod_start_time";

    /** Scrapes often copy these from the node. The chart can add more. */
    private static final String OF_NODE =
            "zone, availability_zone, cloud_availability_zone, topology_kubernetes_io_zone, instance_type, host_type, node_kubernetes_io_instance_type, kubernetes_io_hostname, kubernetes_io_arch";

    private Queries() {}

    static String is(Alert alert) {
        return "alert=\"" + alert.label() + "\"";
    }

    static String series(String matchers, String range) {
        return "last_over_time(kubepods_alert{" + matchers + "}[" + range + "])";
    }

    /** The gauge with the value to set, in the unit of {@link #unit}. */
    public static String toSet(Resource resource, String matchers, String range) {
        return (resource == Resource.CPU ? "round(1000 * %s)" : "ceil(%s / 2^20)")
                .formatted(gauge(resource, matchers, range));
    }

    static String gauge(Resource resource, String matchers, String range) {
        String unit = resource == Resource.CPU ? "cores" : "bytes";
        return "last_over_time(kubepods_alert_recommended_%s{%s}[%s])".formatted(unit, matchers, range);
    }

    public static String unit(Resource resource) {
        return resource == Resource.CPU ? "m" : "Mi";
    }

    /** Has the same series as {@link #series}, but their value is the one to set, or 0 if there is none. */
    static String toSetOrZero(Resource resource, String matchers, String range) {
        return toSet(resource, matchers, range) + "\nor 0 * " + series(matchers, range);
    }

    /** Lists the labels to drop, so that the user's own labels stay. */
    static String join(String operator, String query, String... moreDropped) {
        String dropped =
                Stream.concat(Stream.of(OF_REPLICA), Stream.of(moreDropped)).collect(Collectors.joining(", "));
        return "%s without (\n%s) (\n%s)"
                .formatted(
                        operator,
                        String.join(",\n", dropped, OF_AGENT, OF_OTLP, OF_NODE).indent(2),
                        query.indent(2));
    }
}
