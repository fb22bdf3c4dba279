# The alerts of workloads.rules.yaml, but one for each pod. Load only one of the two files. README.md describes each.
# The agent decides when a problem deserves a message, and exports kubepods_alert for that long.
# Generated from AlertTable.java by ./mvnw test -pl dashboards -am -Dgolden.update
groups:
- name: kubepods-exporter.portable
  rules:
  - alert: KubepodsOom
    expr: last_over_time(kubepods_alert{alert="oom", exported_namespace=""}[5m])
    labels: {severity: warning}
    annotations:
      summary: '{{ with $labels.container }}Container {{ . }} of{{ else }}Pod{{ end }} {{ $labels.namespace }}/{{ $labels.pod }}{{ if eq $labels.problem "killed" }} probably{{ end }} ran out of memory.'
      description: >-
        {{ if eq $labels.cause "unknown" }}The agent does not know which limit was hit.
        {{- else }}The kernel killed a process at {{ if match "^spec" (index $labels "setting") }}the pod's{{ else }}a{{ end }} memory limit{{ with $labels.limit }} of {{ . }}{{ end }} ({{ $labels.cause }}).{{ end }}
        {{- if $labels.leak }} Its memory was still growing.{{ end }}
        {{- if $labels.option }} Set {{ $labels.option }}.
        {{- else if $labels.recommended }} Raise {{ $labels.setting }}{{ with $labels.also }} and {{ . }}{{ end }} to {{ $labels.recommended }}
        {{- with $labels.to_old_limit }}, and {{ . }} to {{ $labels.limit }} if the nodes have room{{ end }}.{{ with $labels.also_option }} With the new limit, also set {{ . }}.{{ end }}
        {{- if match "^spec" (index $labels "setting") }} The command shows whether more limits must rise.{{ end }}
        {{- else if $labels.no_room }} The node is too small for a higher memory limit. Use larger nodes, or let the program use less.{{ end }}
        Run: kubectl kubepods explain {{ $labels.pod }} -n {{ $labels.namespace }}
      runbook_url: https://github.com/kubepods/kubepods-exporter/blob/main/deploy/rules/README.md#kubepodsoom

  - alert: KubepodsOomLoop
    expr: last_over_time(kubepods_alert{alert="oom_loop", exported_namespace=""}[5m])
    labels: {severity: critical}
    annotations:
      summary: '{{ with $labels.container }}Container {{ . }} of{{ else }}Pod{{ end }} {{ $labels.namespace }}/{{ $labels.pod }} keeps running out of memory.'
      description: >-
        It was killed {{ $value }} times at {{ if match "^spec" (index $labels "setting") }}the pod's{{ else }}a{{ end }} memory limit{{ with $labels.limit }} of {{ . }}{{ end }} ({{ $labels.cause }}).
        {{- if $labels.leak }} Its memory was still growing.{{ end }}
        {{- if $labels.option }} Set {{ $labels.option }}.
        {{- else if $labels.recommended }} Raise {{ $labels.setting }}{{ with $labels.also }} and {{ . }}{{ end }} to {{ $labels.recommended }}
        {{- with $labels.to_old_limit }}, and {{ . }} to {{ $labels.limit }} if the nodes have room{{ end }}.{{ with $labels.also_option }} With the new limit, also set {{ . }}.{{ end }}
        {{- if match "^spec" (index $labels "setting") }} The command shows whether more limits must rise.{{ end }}
        {{- else if $labels.no_room }} The node is too small for a higher memory limit. Use larger nodes, or let the program use less.{{ end }}
        Run: kubectl kubepods explain {{ $labels.pod }} -n {{ $labels.namespace }}
      runbook_url: https://github.com/kubepods/kubepods-exporter/blob/main/deploy/rules/README.md#kubepodsoomloop

  - alert: KubepodsNodeOomVictim
    expr: last_over_time(kubepods_alert{alert="node_oom_victim", exported_namespace=""}[5m])
    labels: {severity: warning}
    annotations:
      summary: '{{ with $labels.container }}Container {{ . }} of{{ else }}Pod{{ end }} {{ $labels.namespace }}/{{ $labels.pod }} was OOM-killed because its node was short of memory.'
      description: >-
        It was within its own limits ({{ $labels.cause }}), so a higher limit does not help. Raise requests.memory to what the pods use.
        Run: kubectl kubepods explain {{ $labels.pod }} -n {{ $labels.namespace }}
      runbook_url: https://github.com/kubepods/kubepods-exporter/blob/main/core/PROBLEMS.md#{{ $labels.problem }}

  - alert: KubepodsPodEvicted
    expr: last_over_time(kubepods_alert{alert="evicted", exported_namespace=""}[5m])
    labels: {severity: warning}
    annotations:
      summary: 'The kubelet of {{ or $labels.node $labels.instance }} has evicted {{ $labels.namespace }}/{{ $labels.pod }}.'
      description: >-
        {{ if eq $labels.resource "ephemeral-storage" }}It exceeded a storage limit, or the node was short of disk space.
        {{- else if eq $labels.resource "memory" "inodes" "pids" }}The node was short of {{ $labels.resource }}.{{ end }}
        {{- with $labels.culprit }} {{ . }} took the most unrequested memory.{{ end }}
        Run: kubectl kubepods explain {{ $labels.pod }} -n {{ $labels.namespace }}
      runbook_url: https://github.com/kubepods/kubepods-exporter/blob/main/core/PROBLEMS.md#{{ $labels.problem }}

  - alert: KubepodsPodDown
    expr: last_over_time(kubepods_alert{alert="pod_down", exported_namespace=""}[5m])
    labels: {severity: critical}
    annotations:
      summary: '{{ with $labels.container }}Container {{ . }} of{{ else }}Pod{{ end }} {{ $labels.namespace }}/{{ $labels.pod }} is down, or keeps failing.'
      description: >-
        {{ with $labels.cause }}Its status showed {{ . }}. {{ end }}The problem is {{ $labels.problem }}.
        {{- if eq $labels.setting "requests.cpu" }} It waited for CPUs that other work used.
        {{- else if eq $labels.setting "limits.cpu" }} It was throttled.{{ end }}
        {{- if $labels.option }} Set {{ $labels.option }}.
        {{- else if $labels.recommended }} Raise {{ $labels.setting }}{{ with $labels.also }} and {{ . }}{{ end }} to {{ $labels.recommended }}.
        {{- else if $labels.request }} Raise {{ $labels.setting }}.{{ end }}
        {{- if match "requests.cpu" (print $labels.setting $labels.also) }} If an autoscaler scales it by CPU utilization, lower that target too, or you get fewer replicas.{{ end }}
        Run: kubectl kubepods explain {{ $labels.pod }} -n {{ $labels.namespace }}
      runbook_url: https://github.com/kubepods/kubepods-exporter/blob/main/core/PROBLEMS.md#{{ $labels.problem }}

  - alert: KubepodsRestartsWhileThrottled
    expr: last_over_time(kubepods_alert{alert="restarts_while_throttled", exported_namespace=""}[5m])
    labels: {severity: warning}
    annotations:
      summary: '{{ with $labels.container }}Container {{ . }} of{{ else }}Pod{{ end }} {{ $labels.namespace }}/{{ $labels.pod }} keeps restarting while it is throttled.'
      description: >-
        It was terminated {{ $value }} times while {{ if match "^spec" (index $labels "setting") }}the pod's{{ else }}a{{ end }} CPU limit{{ with $labels.limit }} of {{ . }}{{ end }} throttled it.
        {{- if $labels.option }} Set {{ $labels.option }}.
        {{- else if $labels.recommended }} Raise {{ $labels.setting }}{{ with $labels.also }} and {{ . }}{{ end }} to {{ $labels.recommended }}.{{ with $labels.also_option }} With the new limit, also set {{ . }}.{{ end }}
        {{- if match "^spec" (index $labels "setting") }} The command shows whether more limits must rise.{{ end }}
        {{- if match "requests" (print $labels.also) }} The new request reserves that much CPU. If an autoscaler scales it by CPU utilization, lower that target too, or you get fewer replicas.{{ end }}{{ end }}
        Run: kubectl kubepods explain {{ $labels.pod }} -n {{ $labels.namespace }}
      runbook_url: https://github.com/kubepods/kubepods-exporter/blob/main/deploy/rules/README.md#kubepodsrestartswhilethrottled

  - alert: KubepodsThrottledTooLong
    expr: last_over_time(kubepods_alert{alert="throttled", exported_namespace=""}[5m])
    labels: {severity: warning}
    annotations:
      summary: 'A CPU limit keeps delaying the work of {{ $labels.namespace }}/{{ $labels.pod }}.'
      description: >-
        Container {{ $labels.container }} waits for {{ if match "^spec" (index $labels "setting") }}the pod's{{ else }}a{{ end }} CPU limit{{ with $labels.limit }} of {{ . }}{{ end }}.
        {{ if gt $value 0.0 }}Each delay lasts up to about {{ printf "%.2g" $value }} s.{{ else }}It never catches up.{{ end }}
        {{- if $labels.option }} Set {{ $labels.option }}.
        {{- else if $labels.recommended }} Raise {{ $labels.setting }}{{ with $labels.also }} and {{ . }}{{ end }} to {{ $labels.recommended }}.{{ with $labels.also_option }} With the new limit, also set {{ . }}.{{ end }}
        {{- if match "^spec" (index $labels "setting") }} The command shows whether more limits must rise.{{ end }}
        {{- if match "requests" (print $labels.also) }} The new request reserves that much CPU. If an autoscaler scales it by CPU utilization, lower that target too, or you get fewer replicas.{{ end }}{{ end }}
        If no client waits, the runbook says how to accept the delay.
        Run: kubectl kubepods explain {{ $labels.pod }} -n {{ $labels.namespace }}
      runbook_url: https://github.com/kubepods/kubepods-exporter/blob/main/deploy/rules/README.md#kubepodsthrottledtoolong

  - alert: KubepodsCpuContention
    expr: last_over_time(kubepods_alert{alert="cpu_contention", exported_namespace=""}[5m])
    labels: {severity: warning}
    annotations:
      summary: '{{ with $labels.container }}Container {{ . }} of{{ else }}Pod{{ end }} {{ $labels.namespace }}/{{ $labels.pod }} keeps waiting for the CPUs of {{ or $labels.node $labels.instance }}.'
      description: >-
        {{ if eq $labels.problem "cpu_stolen" }}The hypervisor takes them away.
        {{- else }}Other work uses them{{ with $labels.request }}, and the container's CPU request is {{ . }}{{ end }}. A higher limit alone does not help.{{ end }}
        {{- if $labels.recommended }} Raise {{ $labels.setting }}{{ with $labels.also }} and {{ . }}{{ end }} to {{ $labels.recommended }}.
        {{- if not $labels.also }} If it has a CPU limit, keep that above the request.{{ end }}
        If an autoscaler scales it by CPU utilization, lower that target too, or you get fewer replicas.{{ end }}
        Run: kubectl kubepods explain {{ $labels.pod }} -n {{ $labels.namespace }}
      runbook_url: https://github.com/kubepods/kubepods-exporter/blob/main/deploy/rules/README.md#kubepodscpucontention

  - alert: KubepodsReclaiming
    expr: last_over_time(kubepods_alert{alert="reclaiming", exported_namespace=""}[5m])
    labels: {severity: warning}
    annotations:
      summary: '{{ with $labels.container }}Container {{ . }} of{{ else }}Pod{{ end }} {{ $labels.namespace }}/{{ $labels.pod }} is slowed down by a memory limit.'
      description: >-
        It rereads its files or waits for memory at {{ if match "^spec" (index $labels "setting") }}the pod's{{ else }}a{{ end }} limit{{ with $labels.limit }} of {{ . }}{{ end }}.
        {{- if $labels.option }} Set {{ $labels.option }}.
        {{- else if $labels.recommended }} Raise {{ $labels.setting }}{{ with $labels.also }} and {{ . }}{{ end }} to {{ $labels.recommended }}.{{ with $labels.also_option }} With the new limit, also set {{ . }}.{{ end }}
        {{- if match "^spec" (index $labels "setting") }} The command shows whether more limits must rise.{{ end }}
        {{- else if $labels.no_room }} The node is too small for a higher memory limit. Use larger nodes, or let the program use less.{{ end }}
        Run: kubectl kubepods explain {{ $labels.pod }} -n {{ $labels.namespace }}
      runbook_url: https://github.com/kubepods/kubepods-exporter/blob/main/core/PROBLEMS.md#{{ $labels.problem }}

  - alert: KubepodsMemoryGrows
    expr: last_over_time(kubepods_alert{alert="memory_grows", exported_namespace=""}[5m])
    labels: {severity: warning}
    annotations:
      summary: 'The memory of container {{ $labels.container }} of {{ $labels.namespace }}/{{ $labels.pod }} grows steadily.'
      description: >-
        It has not levelled off.
        At this rate, the memory reaches a limit in {{ $value | humanizeDuration }}.
        {{- if $labels.option }} Set {{ $labels.option }}.
        {{- else if $labels.recommended }} To gain time, raise {{ $labels.setting }}{{ with $labels.also }} and {{ . }}{{ end }} to {{ $labels.recommended }}.{{ with $labels.also_option }} With the new limit, also set {{ . }}.{{ end }}
        {{- if match "^spec" (index $labels "setting") }} The command shows whether more limits must rise.{{ end }}
        {{- else if $labels.no_room }} The node is too small for a higher memory limit. Use larger nodes, or let the program use less.{{ end }}
        Run: kubectl kubepods explain {{ $labels.pod }} -n {{ $labels.namespace }}
      runbook_url: https://github.com/kubepods/kubepods-exporter/blob/main/core/PROBLEMS.md#{{ $labels.problem }}

  - alert: KubepodsMemoryNearLimit
    expr: last_over_time(kubepods_alert{alert="memory_near_limit", exported_namespace=""}[5m])
    labels: {severity: warning}
    annotations:
      summary: '{{ with $labels.container }}Container {{ . }} of{{ else }}Pod{{ end }} {{ $labels.namespace }}/{{ $labels.pod }} is close to a memory limit.'
      description: >-
        Its working set stays near {{ if match "^spec" (index $labels "setting") }}the pod's{{ else }}a{{ end }} limit{{ with $labels.limit }} of {{ . }}{{ end }}, and the kernel can free hardly any of it.
        {{- if $labels.option }} Set {{ $labels.option }}.
        {{- else if $labels.recommended }} Raise {{ $labels.setting }}{{ with $labels.also }} and {{ . }}{{ end }} to {{ $labels.recommended }}.{{ with $labels.also_option }} With the new limit, also set {{ . }}.{{ end }}
        {{- if match "^spec" (index $labels "setting") }} The command shows whether more limits must rise.{{ end }}
        {{- else if $labels.no_room }} The node is too small for a higher memory limit. Use larger nodes, or let the program use less.{{ end }}
        Run: kubectl kubepods explain {{ $labels.pod }} -n {{ $labels.namespace }}
      runbook_url: https://github.com/kubepods/kubepods-exporter/blob/main/core/PROBLEMS.md#{{ $labels.problem }}

  - alert: KubepodsProblem
    expr: last_over_time(kubepods_alert{alert="problem", exported_namespace=""}[5m])
    labels: {severity: warning}
    annotations:
      summary: '{{ with $labels.container }}Container {{ . }} of{{ else }}Pod{{ end }} {{ $labels.namespace }}/{{ $labels.pod }} has the problem {{ $labels.problem }}.'
      description: >-
        The runbook says what that means.
        {{- if $labels.option }} Set {{ $labels.option }}.
        {{- else if $labels.recommended }} Raise {{ $labels.setting }}{{ with $labels.also }} and {{ . }}{{ end }} to {{ $labels.recommended }}.{{ with $labels.also_option }} With the new limit, also set {{ . }}.{{ end }}
        {{- if match "^spec" (index $labels "setting") }} The command shows whether more limits must rise.{{ end }}
        {{- else if $labels.no_room }} The node is too small for a higher memory limit. Use larger nodes, or let the program use less.{{ end }}
        Run: kubectl kubepods explain {{ $labels.pod }} -n {{ $labels.namespace }}
      runbook_url: https://github.com/kubepods/kubepods-exporter/blob/main/core/PROBLEMS.md#{{ $labels.problem }}

  - alert: KubepodsNodeOom
    expr: last_over_time(kubepods_alert{alert="node_oom"}[5m])
    labels: {severity: critical}
    annotations:
      summary: 'Node {{ or $labels.node $labels.instance }} killed processes of pods that were within their limits.'
      description: >-
        All pods together, or the node itself, had no memory left ({{ $labels.cause }}).
        {{- with $labels.culprit }} {{ . }} took the most unrequested memory.{{ end }}
        Raise the pods' requests.memory to what they use.
        Run: kubectl kubepods incidents -A --node {{ or $labels.node $labels.instance }}
      runbook_url: https://github.com/kubepods/kubepods-exporter/blob/main/deploy/rules/README.md#kubepodsnodeoom

  - alert: KubepodsNodeNearEviction
    expr: last_over_time(kubepods_alert{alert="node_near_eviction"}[5m])
    labels: {severity: warning}
    annotations:
      summary: 'The kubelet of {{ or $labels.node $labels.instance }} will soon evict pods, because memory is short.'
      description: >-
        Less than 3 % of the node's memory is left before it does.
        Run: kubectl kubepods top -A --node {{ or $labels.node $labels.instance }} --sort-by eviction
      runbook_url: https://github.com/kubepods/kubepods-exporter/blob/main/deploy/rules/README.md#kubepodsnodeneareviction

  - alert: KubepodsOomInUnknownPod
    expr: last_over_time(kubepods_alert{alert="oom_in_unknown_pod"}[5m])
    labels: {severity: warning}
    annotations:
      summary: 'An unknown pod on {{ or $labels.node $labels.instance }} ran out of memory.'
      description: >-
        The pod ended before the agent could read it, or the API server does not know it.
        Run: kubectl kubepods incidents -A --node {{ or $labels.node $labels.instance }}
      runbook_url: https://github.com/kubepods/kubepods-exporter/blob/main/deploy/rules/README.md#kubepodsoominunknownpod

  - alert: KubepodsAgentImpaired
    expr: last_over_time(kubepods_alert{alert="agent_impaired"}[5m])
    labels: {severity: warning}
    annotations:
      summary: 'The agent of {{ or $labels.node $labels.instance }} is impaired ({{ $labels.problem }}).'
      description: >-
        The runbook and the agent's log say what to do.
      runbook_url: https://github.com/kubepods/kubepods-exporter/blob/main/deploy/rules/README.md#kubepodsagentimpaired

  # A job that finds its targets by annotation has any name, but copies the labels of the Service or the pod.
  - alert: KubepodsAgentDown
    expr: |
      up{job=~"(.*/)?kubepods-exporter"} == 0
      or up{app_kubernetes_io_name="kubepods-exporter"} == 0
      or up{app_kubernetes_io_part_of="kubepods-exporter"} == 0
      or up{kubepods_exporter_agent="true"} == 0
    for: 10m
    labels: {severity: warning}
    annotations:
      summary: 'The agent of {{ or $labels.node $labels.instance }} cannot be scraped.'
      description: >-
        Its node has no other alerts until it is back.
      runbook_url: https://github.com/kubepods/kubepods-exporter/blob/main/deploy/rules/README.md#kubepodsagentdown

  # Needs kube-state-metrics. A pod without an address is no target, so it has no series of up.
  - alert: KubepodsAgentMissing
    expr: |
      group by (cluster, namespace, node) (kube_pod_info{created_by_kind="DaemonSet", created_by_name=~".*kubepods-exporter.*", pod_ip=""})
      or group by (cluster, namespace) (
        kube_daemonset_status_desired_number_scheduled{daemonset=~".*kubepods-exporter.*"} > kube_daemonset_status_current_number_scheduled
      )
    for: 15m
    labels: {severity: warning}
    annotations:
      summary: '{{ with $labels.node }}Node {{ . }}{{ else }}A node{{ end }} has no running agent.'
      description: >-
        The agent's pod has no address, or was not created. Read the Events in the namespace {{ $labels.namespace }}.
      runbook_url: https://github.com/kubepods/kubepods-exporter/blob/main/deploy/rules/README.md#kubepodsagentmissing

  # Each agent that knows kubepods_alert has this counter, in every profile.
  - alert: KubepodsAgentWithoutAlerts
    expr: |
      count by (cluster, namespace, job) (
        (kubepods_agent_build_info unless on (cluster, job, instance) kubepods_agent_dropped_total{list="alert_series"})
        or kubepods_agent_alerts_disabled
      )
    for: 10m
    labels: {severity: warning}
    annotations:
      summary: '{{ if eq $value 1.0 }}One node gets{{ else }}{{ $value }} nodes get{{ end }} no alerts, because the agent does not serve kubepods_alert.'
      description: >-
        Its image is older than these rules, or it runs with --metrics.disable=problems. Upgrade it to an image with a new tag, or remove that flag.
      runbook_url: https://github.com/kubepods/kubepods-exporter/blob/main/deploy/rules/README.md#kubepodsagentwithoutalerts

  - alert: KubepodsLabelsOverridden
    expr: group by (cluster, namespace, job) (kubepods_pod_info{exported_namespace!=""} or kubepods_alert{exported_namespace!=""})
    labels: {severity: warning}
    annotations:
      summary: 'The alerts about pods are off, because the scrape of the job {{ $labels.job }} replaces their namespace.'
      description: >-
        Set honor_labels. On OpenShift, use the platform's monitoring instead of that for user workloads.
      runbook_url: https://github.com/kubepods/kubepods-exporter/blob/main/deploy/rules/README.md#kubepodslabelsoverridden

# Some hosted services allow only 20 rules in a group.
- name: kubepods-exporter.portable.neighbours
  rules:
  - alert: KubepodsNodeCpuContention
    expr: last_over_time(kubepods_alert{alert="node_cpu_contention", exported_namespace=""}[5m])
    labels: {severity: warning}
    annotations:
      summary: '{{ with $labels.culprit }}{{ . }} makes pods wait{{ else }}Pods keep waiting{{ end }} for the CPUs of {{ or $labels.node $labels.instance }}.'
      description: >-
        {{ if eq $value 1.0 }}One pod waits.{{ else }}{{ $value }} pods wait.{{ end }}
        {{- if eq $labels.cause "workload" }} {{ $labels.culprit }} uses far more CPU than it requests.
        If its work can wait, set limits.cpu to {{ if $labels.recommended }}{{ $labels.recommended }}{{ else }}half of its use{{ end }}{{ with $labels.container }} for its container {{ . }}{{ end }}, and add the annotation kubepods-exporter/accept: throttled to the pod template. Keep its request, or set a small one if it has none. If it serves clients, read the runbook.
        {{- else if eq $labels.cause "container_runtime" }} This part of Kubernetes uses much of the CPU time. Do not limit it, but find out why it is so busy.
        {{- else if eq $labels.cause "system_service" }} This system service uses much of the CPU time. Unless pods depend on it, limit it.
        {{- else if eq $labels.cause "low_requests" }} Some waiting pods request less CPU than they need. Raise their requests.cpu.
        {{- else }} Add nodes, or run fewer pods.{{ end }}
        Run: kubectl kubepods explain node/{{ or $labels.node $labels.instance }}
      runbook_url: https://github.com/kubepods/kubepods-exporter/blob/main/deploy/rules/README.md#kubepodsnodecpucontention

  - alert: KubepodsNodeMemoryStall
    expr: last_over_time(kubepods_alert{alert="node_memory_stall", exported_namespace=""}[5m])
    labels: {severity: warning}
    annotations:
      summary: '{{ with $labels.culprit }}{{ . }} makes pods wait{{ else }}Pods keep waiting{{ end }} for the memory of {{ or $labels.node $labels.instance }}.'
      description: >-
        {{ if eq $value 1.0 }}One pod waits.{{ else }}{{ $value }} pods wait.{{ end }}
        {{- if eq $labels.cause "workload" }} {{ $labels.culprit }} holds far more memory than it requests.
        If it needs that much, raise requests.memory to {{ if $labels.recommended }}{{ $labels.recommended }}{{ else }}its use{{ end }}{{ with $labels.container }} for its container {{ . }}{{ end }}, so that it gets a node with enough room.
        {{- else if eq $labels.cause "container_runtime" }} This part of Kubernetes holds much of the memory. Do not limit it, but raise the kubelet's kubeReserved.
        {{- else if eq $labels.cause "system_service" }} This system service holds much of the memory. Limit it, or raise the kubelet's systemReserved.
        {{- else }} The node is full. Move pods to other nodes, and raise requests.memory to what the pods use.{{ end }}
        Run: kubectl kubepods explain node/{{ or $labels.node $labels.instance }}
      runbook_url: https://github.com/kubepods/kubepods-exporter/blob/main/deploy/rules/README.md#kubepodsnodememorystall
