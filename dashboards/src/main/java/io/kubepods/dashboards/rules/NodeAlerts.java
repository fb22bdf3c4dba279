package io.kubepods.dashboards.rules;

import static io.kubepods.dashboards.rules.Queries.SHORT;
import static io.kubepods.dashboards.rules.Queries.is;
import static io.kubepods.dashboards.rules.Queries.series;
import static io.kubepods.dashboards.rules.Queries.throughGaps;

import io.kubepods.diagnosis.problems.Alert;
import java.util.stream.Stream;

/** The alerting rules about nodes and agents, with the Go templates of their messages. */
final class NodeAlerts {
    static final String NODE = "{{ or $labels.node $labels.instance }}";
    static final String CULPRIT = "{{- with $labels.culprit }} {{ . }} took the most unrequested memory.{{ end }}";

    private static final String NODE_OOM_FIX = """
            {{- if eq $labels.outside_pods "system_service" }} It is outside all pods, so limit it, or raise the kubelet's systemReserved.
            {{- else if $labels.outside_pods }} The memory was outside all pods, as in the kernel, or a process took it and ended within seconds. Read the node's kernel log.
            {{- else }} Raise the pods' requests.memory to what they use.{{ end }}""";

    private NodeAlerts() {}

    private static Rule ofNode(Alert alert) {
        return ofNode(alert, series(is(alert), SHORT));
    }

    private static Rule ofNode(Alert alert, String query) {
        return new Rule(alert.ruleName(), query).dashboard(DashboardLinks.NODE + DashboardLinks.TIME_RANGE);
    }

    /** Returns the lines that name up to three pods hit by the node's OOM, and their number if there are more. */
    private static String victims() {
        String pods = "max by (namespace, pod) (%s)"
                .formatted(series(is(Alert.NODE_OOM_VICTIM) + ", cluster=%q, instance=%q", SHORT));
        return """
                {{- range printf `topk(3, %1$s)` %2$s | query }} It killed {{ .Labels.namespace }}/{{ .Labels.pod }}.{{ end }}
                {{- range printf `count(%1$s) > 3` %2$s | query }} In all, it hit {{ .Value }} pods.{{ end }}""".formatted(pods, "(index $labels \"cluster\") (index $labels \"instance\")");
    }

    static Stream<Rule> ofNodes() {
        String incidents = "Run: kubectl kubepods incidents -A --node " + NODE;
        return Stream.of(
                ofNode(Alert.NODE_OOM, throughGaps(series(is(Alert.NODE_OOM), SHORT)))
                        .comment(Queries.ABOUT_GAPS)
                        .severity("critical")
                        .summary("Node " + NODE + " killed processes of pods that were within their limits.")
                        .description(
                                "All pods together, or the node itself, had no memory left ({{ $labels.cause }}).",
                                victims(),
                                CULPRIT,
                                NODE_OOM_FIX,
                                incidents),
                ofNode(Alert.NODE_NEAR_EVICTION)
                        .summary("The kubelet of " + NODE + " will soon evict pods, because memory is short.")
                        .description(
                                "Less than 3 % of the node's memory is left before it does.",
                                "Run: kubectl kubepods top -A --node " + NODE + " --sort-by eviction"),
                ofNode(Alert.OOM_IN_UNKNOWN_POD)
                        .summary("An unknown pod on " + NODE + " ran out of memory.")
                        .description(
                                "The pod ended before the agent could read it, or the API server does not know it.",
                                incidents));
    }

    static Stream<Rule> ofAgents() {
        return Stream.of(
                ofNode(Alert.AGENT_IMPAIRED)
                        .dashboard(DashboardLinks.AGENTS)
                        .summary("The agent of " + NODE + " is impaired ({{ $labels.problem }}).")
                        .description("The runbook and the agent's log say what to do."),
                new Rule("KubepodsAgentDown", """
                        up{job=~"(.*/)?kubepods-exporter"} == 0
                        or up{app_kubernetes_io_name="kubepods-exporter"} == 0
                        or up{app_kubernetes_io_part_of="kubepods-exporter"} == 0
                        or up{kubepods_exporter_agent="true"} == 0""")
                        .comment(
                                "A job that finds its targets by annotation has any name, but copies the labels of the Service or the pod.")
                        .after("10m")
                        .summary("The agent of " + NODE + " cannot be scraped.")
                        .description("Its node has no other alerts until it is back."),
                new Rule("KubepodsAgentMissing", """
                        group by (cluster, namespace, node) (kube_pod_info{created_by_kind="DaemonSet", created_by_name=~"%1$s", pod_ip=""})
                        or group by (cluster, namespace) (
                          kube_daemonset_status_desired_number_scheduled{daemonset=~"%1$s"} > kube_daemonset_status_current_number_scheduled
                        )""".formatted(ChartMark.DAEMON_SET))
                        .comment(
                                "Needs kube-state-metrics. A pod without an address is no target, so it has no series of up.")
                        .after("15m")
                        .summary("{{ with $labels.node }}Node {{ . }}{{ else }}A node{{ end }} has no running agent.")
                        .description(
                                "The agent's pod has no address, or was not created. Read the Events in the namespace {{ $labels.namespace }}."),
                new Rule("KubepodsAgentWithoutAlerts", """
                        count by (cluster, namespace, job) (
                          (kubepods_agent_build_info unless on (cluster, job, instance) kubepods_agent_dropped_total{list="alert_series"})
                          or kubepods_agent_alerts_disabled
                        )""")
                        .comment("Each agent that knows kubepods_alert has this counter, in every profile.")
                        .after("10m")
                        .summary(
                                "{{ if eq $value 1.0 }}One node gets{{ else }}{{ $value }} nodes get{{ end }} no alerts, because the agent does not serve kubepods_alert.")
                        .description(
                                "Its image is older than these rules, or it runs with --metrics.disable=problems. Upgrade it to an image with a new tag, or remove that flag."),
                new Rule(
                                "KubepodsLabelsOverridden",
                                "group by (cluster, namespace, job) (kubepods_pod_info{exported_namespace!=\"\"} or kubepods_alert{exported_namespace!=\"\"})")
                        .summary(
                                "The alerts about pods are off, because the scrape of the job {{ $labels.job }} replaces their namespace.")
                        .description(
                                "Set honor_labels. If your Prometheus has overrideHonorLabels, drop the target label namespace, as the runbook shows. On OpenShift, use the platform's monitoring instead of that for user workloads."));
    }
}
