package io.kubepods.dashboards.rules;

import io.kubepods.diagnosis.Alert;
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

    private static final String OF_REPLICA = "pod, instance, node, setting, recommended, leak, muted_by";

    /** Scrapes that find their targets by annotation copy these from the agent's pod or Service. They change with an upgrade. */
    private static final String OF_AGENT =
            "kubernetes_node, kubernetes_pod_name, controller_revision_hash, pod_template_generation, helm_sh_chart, app_kubernetes_io_version";

    private Queries() {}

    static String is(Alert alert) {
        return "alert=\"" + alert.label() + "\"";
    }

    static String series(String matchers, String range) {
        return "last_over_time(kubepods_alert{" + matchers + "}[" + range + "])";
    }

    /** Has the same series, but their value is the recommended memory in MiB, or 0 if there is none. */
    static String recommendedMebibytes(String matchers, String range) {
        return "ceil(last_over_time(kubepods_alert_recommended_bytes{%s}[%s]) / 2^20)\nor 0 * %s"
                .formatted(matchers, range, series(matchers, range));
    }

    /** Like {@link #recommendedMebibytes}, for CPU. */
    static String recommendedMillicores(String matchers, String range) {
        return "1000 * last_over_time(kubepods_alert_recommended_cores{%s}[%s])\nor 0 * %s"
                .formatted(matchers, range, series(matchers, range));
    }

    /** Lists the labels to drop, so that the user's own labels stay. */
    static String join(String operator, String query, String... moreDropped) {
        String dropped =
                Stream.concat(Stream.of(OF_REPLICA), Stream.of(moreDropped)).collect(Collectors.joining(", "));
        return "%s without (\n  %s,\n  %s\n) (\n%s)".formatted(operator, dropped, OF_AGENT, query.indent(2));
    }
}
