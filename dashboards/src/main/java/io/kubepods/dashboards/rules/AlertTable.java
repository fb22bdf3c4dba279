package io.kubepods.dashboards.rules;

import static io.kubepods.dashboards.rules.Queries.HAS_OWN_NAMESPACE;
import static io.kubepods.dashboards.rules.Queries.SHORT;
import static io.kubepods.dashboards.rules.Queries.is;
import static io.kubepods.dashboards.rules.Queries.join;
import static io.kubepods.dashboards.rules.Queries.series;
import static io.kubepods.measure.needs.Resource.CPU;
import static io.kubepods.measure.needs.Resource.MEMORY;

import io.kubepods.diagnosis.Alert;
import io.kubepods.diagnosis.FixWords;
import io.kubepods.diagnosis.Raise;
import io.kubepods.measure.needs.Resource;
import io.kubepods.model.kubelet.Owner;
import java.util.Set;
import java.util.stream.Stream;

/** All alerts with their words, either by workload or by pod. */
final class AlertTable {
    private static final String NODE = "{{ or $labels.node $labels.instance }}";
    private static final String OF_LIMIT = "{{ with $labels.limit }} of {{ . }}{{ end }}";
    private static final String PROBLEM_PAGE = "core/PROBLEMS.md#";
    private static final Set<Alert> WITH_CHECKLIST =
            Set.of(Alert.OOM, Alert.OOM_LOOP, Alert.THROTTLED, Alert.RESTARTS_WHILE_THROTTLED, Alert.CPU_CONTENTION);
    private static final String WHICH_LIMIT = "{{ if match \"^spec\" $labels.setting }}the pod's{{ else }}a{{ end }}";
    /** The fraction of the value is a hundredth of the delay. It is 0 if the container does not catch up. */
    private static final String DELAY_IN_FRACTION = """
            {{- $digits := printf "%.4f" $value }}{{ if match "0000$" $digits }} all the time
            {{- else if lt $value 1e9 }}, up to about {{ reReplaceAll `.*\\.0?(\\d+)(\\d\\d)` "$1.$2" $digits }} s at a time{{ end }}.""";

    private static final String SETTING = "{{ $labels.setting }}";

    private static final String IF_POD_LIMIT =
            "\n{{- if match \"^spec\" $labels.setting }} The command shows if the containers' own limits must rise too.{{ end }}";

    /** Selects the alerts whose limit can be an old one. Batch pods without a workload are left out, because they may have many limits at once. */
    private static final String WITH_A_LIMIT =
            "limit!=\"\", workload!=\"" + Owner.ANY_BATCH_POD + "\"" + HAS_OWN_NAMESPACE;

    private static final String IF_BATCH_PODS = "{{ if eq $labels.workload \"" + Owner.ANY_BATCH_POD + "\" }}";
    private static final String WANTED = ", muted_by=\"\"" + HAS_OWN_NAMESPACE;

    /** KIND/NAME without special characters, because people paste it into a shell. Knative's kind Service is left out, or the plugin would look for a core Service. */
    private static final String WORKLOAD_ARGUMENT =
            "{{ print $labels.workload_kind \"/\" $labels.workload | reReplaceAll \"^Service/|[^A-Za-z0-9_./-]\" \"\" }}";

    private final boolean byWorkload;

    /** How long a warning outlasts its series. */
    private final String hold;

    private final String owner;
    private final String subject;
    private final String explain;
    private final String explainEnded;
    private final String ifLeak;

    AlertTable(boolean byWorkload, String hold) {
        this.hold = hold;
        this.byWorkload = byWorkload;
        if (byWorkload) {
            owner = IF_BATCH_PODS
                    + "batch work in {{ $labels.namespace }}{{ else }}{{ $labels.workload_kind }} {{ $labels.namespace }}/{{ $labels.workload }}{{ end }}";
            subject = "{{ with $labels.container }}Container {{ . }} of {{ end }}" + owner;
            String ofWorkload = "{{ else }}explain " + WORKLOAD_ARGUMENT + "{{ end }} -n {{ $labels.namespace }}";
            explain = "Run: kubectl kubepods " + IF_BATCH_PODS + "explain" + ofWorkload;
            explainEnded = "Run: kubectl kubepods " + IF_BATCH_PODS + "incidents" + ofWorkload + " --since 1d";
            ifLeak = "{{- if match \"1$\" (printf \"%.1f\" $value) }}";
        } else {
            owner = "{{ $labels.namespace }}/{{ $labels.pod }}";
            subject = "{{ with $labels.container }}Container {{ . }} of{{ else }}Pod{{ end }} " + owner;
            explain = "Run: kubectl kubepods explain {{ $labels.pod }} -n {{ $labels.namespace }}";
            explainEnded = explain;
            ifLeak = "{{- if $labels.leak }}";
        }
    }

    Stream<Rule> main() {
        return Stream.of(ofKills(), ofNodeVictims(), ofOtherTerminations(), ofLimits(), ofNodes(), ofAgents())
                .flatMap(rules -> rules);
    }

    /** Links to the alert's checklist if it has one, and otherwise to its problem. */
    private Rule ofPod(Alert alert, String queryByWorkload) {
        Rule rule =
                new Rule(alert.ruleName(), byWorkload ? queryByWorkload : series(is(alert) + HAS_OWN_NAMESPACE, SHORT));
        boolean joinsProblems = byWorkload && alert == Alert.POD_DOWN;
        if (!WITH_CHECKLIST.contains(alert) && !joinsProblems) {
            rule.runbook(PROBLEM_PAGE + "{{ $labels.problem }}");
        }
        return rule.ofNamespace();
    }

    private Rule withoutValue(Alert alert) {
        return ofPod(alert, join("max", series(is(alert) + WANTED, hold), "setting"));
    }

    private ValueQuery higherLimit(Alert alert, Resource resource, String... dropped) {
        return new ValueQuery(resource, is(alert) + WANTED, hold, dropped).withoutOldLimits(WITH_A_LIMIT);
    }

    private String raise(Resource resource) {
        return raise(resource, Raise.When.NOW, SETTING, "");
    }

    /**
     * The sentence with the value to set. There is none if the fix has no number. By pod, the value is that from when the alert opened.
     *
     * @param more what follows the value
     */
    private String raise(Resource resource, Raise.When when, String setting, String more) {
        if (!byWorkload) {
            return "{{- with $labels.recommended }} The agent recommends {{ $labels.setting }}: {{ . }}.{{ end }}";
        }
        String noRoom =
                resource == CPU ? "{{- if gt $value 1e9 }} " + FixWords.ADD_REPLICAS + "\n{{- else if" : "{{- if";
        return "%s ge $value 1.0 }} %s %s to {{ printf \"%%.0f\" $value }}%s%s.%s{{ end }}"
                .formatted(
                        noRoom,
                        FixWords.lead(when),
                        setting,
                        Queries.unit(resource),
                        more,
                        setting.equals(SETTING) ? IF_POD_LIMIT : "");
    }

    private Stream<Rule> ofKills() {
        // The warning also selects loops, because the muted loop of a Job would otherwise have no alert.
        String kills = "alert=~\"oom|oom_loop\"" + HAS_OWN_NAMESPACE;
        String loops = is(Alert.OOM_LOOP) + WANTED;
        // The warning leaves out loops that have ended. Alertmanager holds it back during a loop, and would send it
        // after the cure.
        String endedLoops =
                series(loops, hold) + "\nunless ignoring (alert, recommended, leak) " + series(kills, SHORT);
        Rule anyKill = ofPod(
                Alert.OOM,
                new ValueQuery(MEMORY, kills, hold, "alert")
                        .unlessPodHas(endedLoops)
                        .withLeak()
                        .withoutOldLimits(WITH_A_LIMIT)
                        .text());
        if (byWorkload) {
            anyKill.label("alert", Alert.OOM.label());
        }
        String fix =
                ifLeak + " Its memory grows steadily, so look for a leak. A higher limit only gains time.{{ end }}\n"
                        + raise(MEMORY, Raise.When.NOW, SETTING, ", and the memory request with it");
        return Stream.of(
                anyKill.summary(subject + "{{ if eq $labels.problem \"killed\" }} probably{{ end }} ran out of memory.")
                        .description(
                                "{{ if eq $labels.cause \"unknown\" }}The agent does not know which limit was hit.",
                                "{{- else }}The kernel killed a process at " + WHICH_LIMIT + " memory limit" + OF_LIMIT
                                        + " ({{ $labels.cause }}).{{ end }}",
                                fix,
                                explainEnded),
                ofPod(
                                Alert.OOM_LOOP,
                                new ValueQuery(MEMORY, loops, SHORT)
                                        .withLeak()
                                        .withoutOldLimits(loops)
                                        .text())
                        .severity("critical")
                        .summary(subject + " keeps running out of memory.")
                        .description(
                                "It was killed " + (byWorkload ? "at least three" : "{{ $value }}") + " times at "
                                        + WHICH_LIMIT + " memory limit" + OF_LIMIT + " ({{ $labels.cause }}).",
                                fix,
                                explainEnded));
    }

    /** The agent mutes each of these series, so the alerts by workload need no rule for them. */
    private Stream<Rule> ofNodeVictims() {
        if (byWorkload) {
            return Stream.empty();
        }
        return Stream.of(withoutValue(Alert.NODE_OOM_VICTIM)
                .summary(subject + " was OOM-killed because its node was short of memory.")
                .description(
                        "It was within its own limits ({{ $labels.cause }}), so a higher limit does not help. Raise requests.memory to what the pods use.",
                        explain));
    }

    private Stream<Rule> ofOtherTerminations() {
        // Replicas can name different problems and settings for the same trouble, so only a CPU limit has a value here.
        String down = is(Alert.POD_DOWN) + WANTED;
        String downValues = Queries.toSet(CPU, down + ", setting=\"" + CPU.limitName + "\"", hold) + "\nor 0 * "
                + series(down, hold);
        return Stream.of(
                withoutValue(Alert.EVICTED)
                        .summary((byWorkload
                                        ? "A kubelet has evicted a pod of "
                                        : "The kubelet of " + NODE + " has evicted ")
                                + owner + ".")
                        .description(
                                "{{ if eq $labels.resource \"ephemeral-storage\" }}It exceeded a storage limit, or the node was short of disk space.",
                                "{{- else if eq $labels.resource \"memory\" \"inodes\" \"pids\" }}The node was short of {{ $labels.resource }}.{{ end }}",
                                "{{- with $labels.culprit }} The likely cause is {{ . }}.{{ end }}",
                                explainEnded),
                ofPod(Alert.POD_DOWN, join("max", downValues, "problem", "setting"))
                        .severity(byWorkload ? "warning" : "critical")
                        .summary(subject + " is down, or keeps failing.")
                        .description(
                                byWorkload ? "Other replicas may still work." : "The problem is {{ $labels.problem }}.",
                                raise(CPU, Raise.When.NOW, CPU.limitName, ""),
                                explainEnded),
                ofPod(
                                Alert.RESTARTS_WHILE_THROTTLED,
                                higherLimit(Alert.RESTARTS_WHILE_THROTTLED, CPU).text())
                        .summary(subject + " keeps restarting while it is throttled.")
                        .description(
                                "It was terminated " + (byWorkload ? "at least twice" : "{{ $value }} times")
                                        + ", probably because " + WHICH_LIMIT + " CPU limit" + OF_LIMIT
                                        + " makes a probe fail.",
                                raise(CPU),
                                explainEnded));
    }

    private Stream<Rule> ofLimits() {
        String delay = byWorkload
                ? DELAY_IN_FRACTION
                : "{{- if gt $value 0.0 }}, up to about {{ $value | humanizeDuration }} at a time{{ else }} all the time{{ end }}.";
        String timeToLimit = byWorkload ? "printf \"%.6f\" $value | reReplaceAll `.*\\.` \"\"" : "$value";
        return Stream.of(
                ofPod(
                                Alert.THROTTLED,
                                higherLimit(Alert.THROTTLED, CPU, "problem")
                                        .withFraction("max", "100")
                                        .text())
                        .summary("A CPU limit keeps delaying the work of " + owner + ".")
                        .description(
                                "Container {{ $labels.container }} waits for " + WHICH_LIMIT + " CPU limit" + OF_LIMIT,
                                delay,
                                raise(CPU),
                                "If no client waits, you can accept the delay instead.",
                                explain),
                ofPod(Alert.CPU_CONTENTION, new ValueQuery(CPU, is(Alert.CPU_CONTENTION) + WANTED, hold).text())
                        .summary(subject + " keeps waiting for the CPUs of " + (byWorkload ? "its node" : NODE) + ".")
                        .description(
                                "{{ if eq $labels.problem \"cpu_stolen\" }}The hypervisor takes them away.{{ else }}Other work uses them. A higher limit does not help.{{ end }}",
                                raise(CPU, Raise.When.NOW, SETTING, ". If the limit is below that, raise it too"),
                                explain),
                ofPod(Alert.RECLAIMING, higherLimit(Alert.RECLAIMING, MEMORY).text())
                        .summary(subject + " is slowed down by a memory limit.")
                        .description(
                                "It rereads its files or waits for memory at " + WHICH_LIMIT + " limit" + OF_LIMIT
                                        + ".",
                                raise(MEMORY),
                                explain),
                ofPod(
                                Alert.MEMORY_GROWS,
                                higherLimit(Alert.MEMORY_GROWS, MEMORY)
                                        .withFraction("min", "1e6")
                                        .text())
                        .summary("The memory of container {{ $labels.container }} of " + owner + " grows steadily.")
                        .description(
                                "At this rate, it reaches a limit in {{ " + timeToLimit
                                        + " | humanizeDuration }}. Look for a leak. A higher limit only delays the kill.",
                                raise(MEMORY, Raise.When.TO_GAIN_TIME, SETTING, ""),
                                explain),
                ofPod(
                                Alert.MEMORY_NEAR_LIMIT,
                                higherLimit(Alert.MEMORY_NEAR_LIMIT, MEMORY).text())
                        .summary(subject + " is close to a memory limit.")
                        .description(
                                "Its working set stays near " + WHICH_LIMIT + " limit" + OF_LIMIT
                                        + ", and the kernel can free hardly any of it.",
                                raise(MEMORY),
                                explain),
                ofPod(Alert.PROBLEM, new ValueQuery(MEMORY, is(Alert.PROBLEM) + WANTED, hold).text())
                        .summary(subject + " has the problem {{ $labels.problem }}.")
                        .description("The runbook says what that means.", raise(MEMORY), explain));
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
        String cpuAdvice = """
                {{- if eq $labels.cause "workload" }} At those moments, the workload uses far more CPU than it requests.
                %s
                {{- else if eq $labels.cause "container_runtime" }} At those moments, this part of Kubernetes uses much of the CPU time.
                Do not limit it. Find out why it is so busy, for example because many pods start.
                {{- else if eq $labels.cause "system_service" }} At those moments, this system service uses much of the CPU time.
                Unless pods depend on it, limit it, for example with CPUQuota of systemd.
                {{- else if eq $labels.cause "low_requests" }} Some waiting pods request less CPU than they need. Raise their requests.cpu.
                {{- else }} The node is full, so higher requests do not help. Add nodes, or run fewer pods.{{ end }}
                """.formatted(FixWords.limitForCulprit(valueOr(CPU, "half of its use")));
        String memoryAdvice = """
                {{- if eq $labels.cause "workload" }} The workload holds far more memory than it requests.
                %s
                {{- else if eq $labels.cause "container_runtime" }} This part of Kubernetes holds much of the memory. Do not limit it, but raise the kubelet's kubeReserved.
                {{- else if eq $labels.cause "system_service" }} This system service holds much of the memory. Limit it, or raise the kubelet's systemReserved.
                {{- else }} The node is full. Move pods to other nodes, and raise requests.memory to what the pods use.{{ end }}
                """.formatted(FixWords.requestForCulprit(valueOr(MEMORY, "its use")));
        return Stream.of(
                ofCrowdedNode(Alert.NODE_CPU_CONTENTION, "CPUs", CPU, cpuAdvice),
                ofCrowdedNode(Alert.NODE_MEMORY_STALL, "memory", MEMORY, memoryAdvice));
    }

    private String valueOr(Resource resource, String withoutValue) {
        String otherwise = byWorkload
                ? "{{ if and $labels.workload (gt $value 0.0) }}{{ printf \"%.0f\" $value }}" + Queries.unit(resource)
                        + "{{ else }}" + withoutValue + "{{ end }}"
                : withoutValue;
        return "{{ with $labels.recommended }}{{ . }}{{ else }}" + otherwise
                + "{{ end }}{{ with $labels.container }} for its container {{ . }}{{ end }}";
    }

    /** A workload that crowds several nodes is one alert. Any other cause belongs to its node. */
    private Rule ofCrowdedNode(Alert alert, String name, Resource resource, String advice) {
        String matchers = is(alert) + HAS_OWN_NAMESPACE;
        String query = series(matchers, SHORT);
        String node = NODE;
        String waiting = "{{ if eq $value 1.0 }}One pod waits.{{ else }}{{ $value }} pods wait.{{ end }}";
        String command = "Run: kubectl kubepods explain node/" + NODE;
        if (byWorkload) {
            String culprits = is(alert) + WANTED + ", workload!=\"\"";
            ValueQuery values = new ValueQuery(resource, culprits, hold, "setting");
            query = (resource == CPU ? values.lowest().withoutOldLimits(culprits) : values).text() + "\nor "
                    + series(is(alert) + WANTED + ", workload=\"\"", hold);
            waiting = "{{ if $labels.workload }}Other pods wait.{{ else }}" + waiting + "{{ end }}";
            node = "{{ or $labels.node $labels.instance \"its nodes\" }}";
            command = "{{ if $labels.workload }}" + explain + "\n{{- else }}" + command + "{{ end }}";
        }
        return new Rule(alert.ruleName(), query)
                .summary(
                        "{{ with $labels.culprit }}{{ . }} makes pods wait{{ else }}Pods keep waiting{{ end }} for the "
                                + name + " of " + node + ".")
                .description(waiting, advice, command);
    }
}
