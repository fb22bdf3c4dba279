package io.kubepods.agent.metrics;

import static java.util.Objects.requireNonNullElse;

import io.kubepods.agent.kubernetes.pods.QuantityReader;
import io.kubepods.agent.metrics.exposition.Families;
import io.kubepods.agent.metrics.exposition.Family;
import io.kubepods.alert.AlertLabels;
import io.kubepods.alert.OpenAlert;
import io.kubepods.diagnosis.Alert;
import io.kubepods.measure.needs.Resource;
import io.prometheus.metrics.model.snapshots.Labels;
import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import tools.jackson.databind.node.StringNode;

/**
 * The open alerts.
 *
 * <pre>
 * kubepods_alert{alert="oom_loop",cause="container_limit",container="api",limit="256Mi",namespace="shop",pod="api-0",problem="oom_killed",recommended="368Mi",setting="limits.memory",workload="api",workload_kind="StatefulSet"} 4.0
 * kubepods_alert{alert="node_near_eviction"} 1.0
 * </pre>
 */
final class AlertFamilies {
    private AlertFamilies() {}

    /** @param podLabels keys of pods' labels, by the name of the metric's label */
    static List<Family<OpenAlert>> of(Map<String, String> podLabels) {
        Families<OpenAlert> all = new Families<>();
        all.add("kubepods_alert", OpenAlert::value)
                .help(
                        "Has a series while a problem deserves a message. Its labels stay the same for that time. The value is the number of"
                                + " terminations or of waiting pods, the seconds of a delay by a CPU limit (0 if the container does not catch up), or the seconds until growing memory reaches a limit; otherwise 1.");
        addLabels(all, podLabels);
        all.add("kubepods_alert_recommended_bytes", AlertFamilies::recommendedBytes)
                .help(
                        "The label recommended of kubepods_alert as a number, if it is a memory limit or the request of a culprit. Rules take the highest of all replicas.");
        addLabels(all, podLabels);
        all.add("kubepods_alert_recommended_cores", AlertFamilies::recommendedCores)
                .help("The label recommended of kubepods_alert as a number, if it is the CPU limit of a culprit.");
        addLabels(all, podLabels);
        return all.toList();
    }

    private static double recommendedBytes(OpenAlert alert) {
        boolean isWanted =
                is(Alert.NODE_MEMORY_STALL, alert) || alert.labels().setting().endsWith(Resource.MEMORY.limitName);
        return isWanted ? recommended(alert) : Double.NaN;
    }

    private static double recommendedCores(OpenAlert alert) {
        return is(Alert.NODE_CPU_CONTENTION, alert) ? recommended(alert) : Double.NaN;
    }

    private static double recommended(OpenAlert alert) {
        BigDecimal amount =
                QuantityReader.amount(StringNode.valueOf(alert.labels().recommended()));
        return amount == null ? Double.NaN : amount.doubleValue();
    }

    private static void addLabels(Families<OpenAlert> all, Map<String, String> podLabels) {
        all.text("alert", each -> each.labels().alert())
                .text("problem", each -> each.labels().problem())
                .text(
                        "cause",
                        each -> is(Alert.EVICTED, each) ? "" : each.labels().cause())
                .text(
                        "resource",
                        each -> is(Alert.EVICTED, each) ? each.labels().cause() : "")
                .text("limit", each -> each.labels().limit())
                .text("setting", each -> each.labels().setting())
                .text("recommended", each -> each.labels().recommended())
                .text("leak", each -> each.labels().isLeak() ? "true" : "")
                .text("culprit", each -> requireNonNullElse(each.labels().culprit(), ""))
                .text("muted_by", each -> requireNonNullElse(each.labels().mutedBy(), ""))
                .text("workload_kind", each -> each.labels().workload().kind())
                .text("workload", each -> each.labels().workload().name());
        podLabels.forEach(
                (name, key) -> all.text(name, each -> each.labels().podLabels().getOrDefault(key, "")));
    }

    private static boolean is(Alert kind, OpenAlert alert) {
        return alert.labels().alert().equals(kind.label());
    }

    static Labels labels(OpenAlert alert) {
        AlertLabels labels = alert.labels();
        if (labels.namespace().isEmpty()) {
            return Labels.EMPTY;
        }
        Labels namespace = Labels.of("namespace", labels.namespace());
        Labels pod = labels.pod().isEmpty() ? namespace : namespace.add("pod", labels.pod());
        return labels.container().isEmpty() ? pod : pod.add("container", labels.container());
    }
}
