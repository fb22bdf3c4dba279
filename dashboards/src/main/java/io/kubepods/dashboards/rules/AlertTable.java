package io.kubepods.dashboards.rules;

import static io.kubepods.dashboards.rules.Queries.HAS_OWN_NAMESPACE;
import static io.kubepods.dashboards.rules.Queries.LONG;
import static io.kubepods.dashboards.rules.Queries.SHORT;
import static io.kubepods.dashboards.rules.Queries.is;
import static io.kubepods.dashboards.rules.Queries.join;
import static io.kubepods.dashboards.rules.Queries.recommendedMebibytes;
import static io.kubepods.dashboards.rules.Queries.series;

import io.kubepods.diagnosis.Alert;
import java.util.function.BinaryOperator;
import java.util.stream.Stream;

/** All alerts with their words, either by workload or by pod. */
final class AlertTable {
    private static final String NODE = "{{ or $labels.node $labels.instance }}";
    private static final String OF_LIMIT = "{{ with $labels.limit }} of {{ . }}{{ end }}";
    private static final String PROBLEM_PAGE = "core/PROBLEMS.md#";
    private static final String WANTED = ", muted_by=\"\"" + HAS_OWN_NAMESPACE;

    /** A tenant can give a workload any name, and people paste this into a shell. The plugin would take Knative's Service for Kubernetes' own. */
    private static final String WORKLOAD_ARGUMENT =
            "{{ print $labels.workload_kind \"/\" $labels.workload | reReplaceAll \"^Service/|[^A-Za-z0-9_./-]\" \"\" }}";

    private final boolean byWorkload;
    private final String owner;
    private final String subject;
    private final String explain;
    private final String explainEnded;
    private final String recommended;
    private final String recommendedMemory;
    private final String afterKill;

    AlertTable(boolean byWorkload) {
        this.byWorkload = byWorkload;
        if (byWorkload) {
            owner = "{{ $labels.workload_kind }} {{ $labels.namespace }}/{{ $labels.workload }}";
            subject = "{{ with $labels.container }}Container {{ . }} of {{ end }}" + owner;
            explain = "Run: kubectl kubepods explain " + WORKLOAD_ARGUMENT + " -n {{ $labels.namespace }}";
            explainEnded = explain + " --since 1d";
            recommended = "";
            recommendedMemory =
                    "{{- if gt $value 0.0 }} Unless it has a leak, raise the limit to {{ printf \"%.0f\" $value }}Mi.{{ end }}";
            afterKill = recommendedMemory;
        } else {
            owner = "{{ $labels.namespace }}/{{ $labels.pod }}";
            subject = "{{ with $labels.container }}Container {{ . }} of{{ else }}Pod{{ end }} " + owner;
            explain = "Run: kubectl kubepods explain {{ $labels.pod }} -n {{ $labels.namespace }}";
            explainEnded = explain;
            recommended =
                    "{{- with $labels.recommended }} The agent recommends {{ $labels.setting }}: {{ . }}.{{ end }}";
            recommendedMemory = recommended;
            afterKill =
                    "{{- if $labels.leak }} Its memory grows steadily, so look for a leak. A higher limit only gains time.{{ end }}\n"
                            + recommended;
        }
    }

    Stream<Rule> main() {
        return Stream.of(ofKills(), ofNodeVictims(), ofOtherTerminations(), ofLimits(), ofNodes(), ofAgents())
                .flatMap(rules -> rules);
    }

    private Rule ofPod(Alert alert, String queryByWorkload) {
        return ofPod(alert, queryByWorkload, PROBLEM_PAGE + "{{ $labels.problem }}");
    }

    private Rule ofPod(Alert alert, String queryByWorkload, String runbookByWorkload) {
        return byWorkload
                ? new Rule(alert.ruleName(), queryByWorkload).runbook(runbookByWorkload)
                : new Rule(alert.ruleName(), series(is(alert) + HAS_OWN_NAMESPACE, SHORT))
                        .runbook(PROBLEM_PAGE + "{{ $labels.problem }}");
    }

    private Rule withHighestValue(Alert alert) {
        return ofPod(alert, join("max", series(is(alert) + WANTED, LONG)));
    }

    /** For an alert whose replicas can name different problems for the same trouble. */
    private Rule withAnyProblem(Alert alert, String runbook) {
        return ofPod(alert, join("max", series(is(alert) + WANTED, LONG), "problem"), runbook);
    }

    private Rule withHighestLimit(Alert alert, String range) {
        return ofPod(alert, join("max", recommendedMebibytes(is(alert) + WANTED, range)));
    }

    private Stream<Rule> ofKills() {
        // The loop of a Job gets only this warning. Its agent may have opened no other alert.
        Rule anyKill = ofPod(
                Alert.OOM,
                join("max", recommendedMebibytes("alert=~\"oom|oom_loop\"" + HAS_OWN_NAMESPACE, LONG), "alert"));
        if (byWorkload) {
            anyKill.label("alert", Alert.OOM.label());
        }
        return Stream.of(
                anyKill.summary(subject + "{{ if eq $labels.problem \"killed\" }} probably{{ end }} ran out of memory.")
                        .description(
                                "{{ if eq $labels.cause \"unknown\" }}The agent does not know which limit was hit.",
                                "{{- else }}The kernel killed a process at a memory limit" + OF_LIMIT
                                        + " ({{ $labels.cause }}).{{ end }}",
                                afterKill,
                                explainEnded),
                withHighestLimit(Alert.OOM_LOOP, SHORT)
                        .severity("critical")
                        .summary(subject + " keeps running out of memory.")
                        .description(
                                "It was killed " + (byWorkload ? "at least three" : "{{ $value }}")
                                        + " times at a memory limit" + OF_LIMIT + " ({{ $labels.cause }}).",
                                afterKill,
                                explainEnded));
    }

    /** By workload, the node's alert is enough. */
    private Stream<Rule> ofNodeVictims() {
        if (byWorkload) {
            return Stream.empty();
        }
        return Stream.of(withHighestValue(Alert.NODE_OOM_VICTIM)
                .summary(subject + " was OOM-killed because its node was short of memory.")
                .description(
                        "It was within its own limits ({{ $labels.cause }}), so a higher limit does not help. Raise requests.memory to what the pods use.",
                        explain));
    }

    private Stream<Rule> ofOtherTerminations() {
        return Stream.of(
                withHighestValue(Alert.EVICTED)
                        .summary((byWorkload
                                        ? "A kubelet has evicted a pod of "
                                        : "The kubelet of " + NODE + " has evicted ")
                                + owner + ".")
                        .description(
                                "{{ if eq $labels.resource \"ephemeral-storage\" }}It exceeded a storage limit, or the node was short of disk space.",
                                "{{- else if eq $labels.resource \"memory\" \"inodes\" \"pids\" }}The node was short of {{ $labels.resource }}.{{ end }}",
                                explainEnded),
                withAnyProblem(Alert.POD_DOWN, "deploy/rules/README.md#kubepodspoddown")
                        .severity(byWorkload ? "warning" : "critical")
                        .summary(subject + " is down, or keeps failing.")
                        .description(
                                byWorkload ? "Other replicas may still work." : "The problem is {{ $labels.problem }}.",
                                recommended,
                                explainEnded),
                withHighestValue(Alert.RESTARTS_WHILE_THROTTLED)
                        .summary(subject + " keeps restarting while it is throttled.")
                        .description(
                                "It was terminated {{ $value }} times. Its CPU limit probably makes a probe fail.",
                                recommended,
                                explainEnded));
    }

    private Stream<Rule> ofLimits() {
        return Stream.of(
                withAnyProblem(Alert.THROTTLED, PROBLEM_PAGE + "throttled")
                        .summary("A CPU limit keeps delaying the work of " + owner + ".")
                        .description(
                                "Container {{ $labels.container }} waits for a CPU limit" + OF_LIMIT,
                                "{{- if gt $value 0.0 }}, up to about {{ $value | humanizeDuration }} at a time{{ else }} all the time{{ end }}.",
                                recommended,
                                "Raise the limit, or accept the delay if no client waits.",
                                explain),
                withHighestValue(Alert.CPU_CONTENTION)
                        .summary(subject + " keeps waiting for the CPUs of " + (byWorkload ? "its node" : NODE) + ".")
                        .description(
                                "{{ if eq $labels.problem \"cpu_stolen\" }}The hypervisor takes them away.{{ else }}Other work uses them. A higher limit does not help.{{ end }}",
                                recommended,
                                explain),
                withHighestLimit(Alert.RECLAIMING, LONG)
                        .summary(subject + " is slowed down by a memory limit.")
                        .description(
                                "It rereads its files or waits for memory at a limit" + OF_LIMIT + ".",
                                recommendedMemory,
                                explain),
                ofPod(Alert.MEMORY_GROWS, join("min", series(is(Alert.MEMORY_GROWS) + WANTED, LONG)))
                        .summary("The memory of container {{ $labels.container }} of " + owner + " grows steadily.")
                        .description(
                                "At this rate, it reaches a limit in {{ $value | humanizeDuration }}. Look for a leak. A higher limit only delays the kill.",
                                explain),
                withHighestLimit(Alert.MEMORY_NEAR_LIMIT, LONG)
                        .summary(subject + " is close to a memory limit.")
                        .description(
                                "Its working set stays near the limit" + OF_LIMIT
                                        + ", and the kernel can free hardly any of it.",
                                recommendedMemory,
                                explain),
                withHighestValue(Alert.PROBLEM)
                        .summary(subject + " has the problem {{ $labels.problem }}.")
                        .description("The runbook says what that means.", recommended, explain));
    }

    private static Rule ofNode(Alert alert) {
        return new Rule(alert.ruleName(), series(is(alert), SHORT));
    }

    private static Stream<Rule> ofNodes() {
        String incidents = "Run: kubectl kubepods incidents -A --node " + NODE;
        return Stream.of(
                ofNode(Alert.NODE_OOM)
                        .severity("critical")
                        .summary("Node " + NODE + " killed processes of pods that were within their limits.")
                        .description(
                                "All pods together, or the node itself, had no memory left ({{ $labels.cause }}).",
                                "{{- with $labels.culprit }} The likely cause is {{ . }}.{{ end }}",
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

    private static Stream<Rule> ofAgents() {
        return Stream.of(
                ofNode(Alert.AGENT_IMPAIRED)
                        .summary("The agent of " + NODE + " is impaired ({{ $labels.problem }}).")
                        .description(
                                "It may miss problems or OOM kills. The runbook and the agent's log say what to do."),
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
                        group by (cluster, namespace, node) (kube_pod_info{created_by_kind="DaemonSet", created_by_name=~".*kubepods-exporter.*", pod_ip=""})
                        or group by (cluster, namespace) (
                          kube_daemonset_status_desired_number_scheduled{daemonset=~".*kubepods-exporter.*"} > kube_daemonset_status_current_number_scheduled
                        )""")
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
                                "Set honor_labels. On OpenShift, use the platform's monitoring instead of that for user workloads."));
    }

    Stream<Rule> ofNeighbours() {
        return Stream.of(
                ofCrowdedNode(Alert.NODE_CPU_CONTENTION, "CPUs", Queries::recommendedMillicores, """
                        {{- if eq $labels.cause "workload" }} At those moments, the {{ $labels.workload_kind }} {{ $labels.culprit }} uses far more CPU than it requests.
                        If its work can wait, set %s,
                        and add the annotation kubepods-exporter/accept: throttled. Otherwise raise requests.cpu of the waiting pods.
                        {{- else if eq $labels.cause "system_service" }} At those moments, this system service uses much of the CPU time. Limit it, for example with CPUQuota of systemd.
                        {{- else if eq $labels.cause "low_requests" }} Some waiting pods request less CPU than they use, or none. Set their requests.cpu higher.
                        {{- else }} The node is too full. Move pods to other nodes, or raise requests.cpu of the waiting pods.{{ end }}
                        """.formatted(
                                settingOr("limits.cpu: %.0fm", "a lower CPU limit"))),
                ofCrowdedNode(Alert.NODE_MEMORY_STALL, "memory", Queries::recommendedMebibytes, """
                        {{- if eq $labels.cause "workload" }} The {{ $labels.workload_kind }} {{ $labels.culprit }} holds far more memory than it requests. Look for a leak.
                        If it needs that much, set %s,
                        so that it gets a node with enough room.
                        {{- else if eq $labels.cause "system_service" }} This system service holds much of the memory. Limit it, or raise the kubelet's systemReserved.
                        {{- else }} The node is too full. Move pods to other nodes, and raise requests.memory to what the pods use.{{ end }}
                        """.formatted(
                                settingOr("requests.memory: %.0fMi", "a higher request"))));
    }

    private String settingOr(String format, String withoutValue) {
        String otherwise = byWorkload
                ? "{{ if and $labels.workload (gt $value 0.0) }}{{ printf \"" + format + "\" $value }}{{ else }}"
                        + withoutValue + "{{ end }}"
                : withoutValue;
        return "{{ with $labels.recommended }}{{ $labels.setting }}: {{ . }}{{ else }}" + otherwise
                + "{{ end }}{{ with $labels.container }} for its container {{ . }}{{ end }}";
    }

    /** A workload that crowds several nodes is one alert. Any other cause belongs to its node. */
    private Rule ofCrowdedNode(Alert alert, String resource, BinaryOperator<String> recommendation, String advice) {
        String matchers = is(alert) + HAS_OWN_NAMESPACE;
        String query = series(matchers, SHORT);
        String node = NODE;
        String waiting = "{{ if eq $value 1.0 }}One pod waits.{{ else }}{{ $value }} pods wait.{{ end }}";
        String command = "Run: kubectl kubepods explain node/" + NODE;
        if (byWorkload) {
            query = join("max", recommendation.apply(matchers + ", workload!=\"\"", LONG)) + "\nor "
                    + series(matchers + ", workload=\"\"", LONG);
            waiting = "{{ if $labels.workload }}Other pods wait.{{ else }}" + waiting + "{{ end }}";
            node = "{{ or $labels.node $labels.instance \"its nodes\" }}";
            command = "{{ if $labels.workload }}" + explain + "\n{{- else }}" + command + "{{ end }}";
        }
        return new Rule(alert.ruleName(), query)
                .summary(
                        "{{ with $labels.culprit }}{{ . }} makes pods wait{{ else }}Pods keep waiting{{ end }} for the "
                                + resource + " of " + node + ".")
                .description(waiting, advice, command);
    }
}
