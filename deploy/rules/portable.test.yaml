# The words of the portable alerts, and the two that the agent does not decide. PrometheusPortableLiveTest runs them on the real agent's series.
rule_files: [portable.rules.yaml]
evaluation_interval: 1m
tests:
- interval: 1m
  input_series:
  - {series: 'kubepods_alert{alert="oom_loop", problem="oom_killed", cause="container_limit", limit="256Mi", setting="limits.memory", recommended="368Mi", leak="true", namespace="shop", pod="p", container="c"}', values: '4 stale'}
  alert_rule_test:
  - alertname: KubepodsOomLoop
    eval_time: 4m
    exp_alerts:
    - exp_labels: {alert: "oom_loop", problem: "oom_killed", cause: "container_limit", limit: "256Mi", setting: "limits.memory", recommended: "368Mi", leak: "true", namespace: "shop", pod: "p", container: "c", severity: critical}
      exp_annotations:
        summary: Container c of shop/p keeps running out of memory.
        description: "It was killed 4 times at a memory limit of 256Mi (container_limit). Its memory was still growing. Raise limits.memory to 368Mi. Run: kubectl kubepods explain p -n shop"
        runbook_url: https://github.com/kubepods/kubepods-exporter/blob/main/deploy/rules/README.md#kubepodsoomloop
  - {alertname: KubepodsOomLoop, eval_time: 6m}
- interval: 1m
  input_series:
  - {series: 'kubepods_alert{alert="oom", problem="killed", cause="unknown", namespace="shop", pod="p"}', values: '1 stale'}
  alert_rule_test:
  - alertname: KubepodsOom
    eval_time: 4m
    exp_alerts:
    - exp_labels: {alert: "oom", problem: "killed", cause: "unknown", namespace: "shop", pod: "p", severity: warning}
      exp_annotations:
        summary: Pod shop/p probably ran out of memory.
        description: "The agent does not know which limit was hit. Run: kubectl kubepods explain p -n shop"
        runbook_url: https://github.com/kubepods/kubepods-exporter/blob/main/deploy/rules/README.md#kubepodsoom
  - {alertname: KubepodsOom, eval_time: 6m}
- interval: 1m
  input_series:
  - {series: 'kubepods_alert{alert="throttled", problem="throttled_in_bursts", limit="200m", setting="limits.cpu", recommended="1", namespace="shop", pod="p", container="c"}', values: '1.2 stale'}
  alert_rule_test:
  - alertname: KubepodsThrottledTooLong
    eval_time: 4m
    exp_alerts:
    - exp_labels: {alert: "throttled", problem: "throttled_in_bursts", limit: "200m", setting: "limits.cpu", recommended: "1", namespace: "shop", pod: "p", container: "c", severity: warning}
      exp_annotations:
        summary: A CPU limit keeps delaying the work of shop/p.
        description: "Container c waits for a CPU limit of 200m. Each delay lasts up to about 1.2 s. Raise limits.cpu to 1. If no client waits, the runbook says how to accept the delay. Run: kubectl kubepods explain p -n shop"
        runbook_url: https://github.com/kubepods/kubepods-exporter/blob/main/deploy/rules/README.md#kubepodsthrottledtoolong
  - {alertname: KubepodsThrottledTooLong, eval_time: 6m}
- interval: 1m
  input_series:
  - {series: 'kubepods_alert{alert="memory_grows", problem="memory_grows", namespace="shop", pod="p", container="c"}', values: '5400 stale'}
  alert_rule_test:
  - alertname: KubepodsMemoryGrows
    eval_time: 4m
    exp_alerts:
    - exp_labels: {alert: "memory_grows", problem: "memory_grows", namespace: "shop", pod: "p", container: "c", severity: warning}
      exp_annotations:
        summary: The memory of container c of shop/p grows steadily.
        description: "It has not levelled off. At this rate, the memory reaches a limit in 1h 30m 0s. Run: kubectl kubepods explain p -n shop"
        runbook_url: https://github.com/kubepods/kubepods-exporter/blob/main/core/PROBLEMS.md#memory_grows
  - {alertname: KubepodsMemoryGrows, eval_time: 6m}
- interval: 1m
  input_series:
  - {series: 'kubepods_alert{alert="node_oom", cause="node", instance="n1"}', values: '1 stale'}
  alert_rule_test:
  - alertname: KubepodsNodeOom
    eval_time: 4m
    exp_alerts:
    - exp_labels: {alert: "node_oom", cause: "node", instance: "n1", severity: critical}
      exp_annotations:
        summary: Node n1 killed processes of pods that were within their limits.
        description: "All pods together, or the node itself, had no memory left (node). Raise the pods' requests.memory to what they use. Run: kubectl kubepods incidents -A --node n1"
        runbook_url: https://github.com/kubepods/kubepods-exporter/blob/main/deploy/rules/README.md#kubepodsnodeoom
  - {alertname: KubepodsNodeOom, eval_time: 6m}
- name: an agent that is down, one without an address, and a node without one
  interval: 1m
  input_series:
  - {series: 'up{job="kubepods-exporter", instance="down"}', values: '0x20'}
  - {series: 'up{job="kubepods-exporter", instance="restarted"}', values: '1x5 0x3 1x10'}
  - {series: 'up{job="kubepods-exporter", instance="removed"}', values: '1x5 0'}
  - {series: 'kube_pod_info{namespace="a", node="stuck", created_by_kind="DaemonSet", created_by_name="kubepods-exporter"}', values: '1x20'}
  - {series: 'kube_pod_info{namespace="a", node="fine", created_by_kind="DaemonSet", created_by_name="kubepods-exporter", pod_ip="10.0.0.1"}', values: '1x20'}
  - {series: 'kube_pod_info{namespace="a", node="other", created_by_kind="DaemonSet", created_by_name="fluent-bit"}', values: '1x20'}
  - {series: 'kube_daemonset_status_desired_number_scheduled{namespace="b", daemonset="kubepods-exporter"}', values: '3x20'}
  - {series: 'kube_daemonset_status_current_number_scheduled{namespace="b", daemonset="kubepods-exporter"}', values: '0x20'}
  - {series: 'kube_daemonset_status_desired_number_scheduled{namespace="a", daemonset="kubepods-exporter"}', values: '2x20'}
  - {series: 'kube_daemonset_status_current_number_scheduled{namespace="a", daemonset="kubepods-exporter"}', values: '2x20'}
  promql_expr_test:
  - expr: count by (alertname, instance, namespace, node) (last_over_time(ALERTS{alertstate="firing"}[1h]))
    eval_time: 20m
    exp_samples:
    - {labels: '{alertname="KubepodsAgentDown", instance="down"}', value: 1}
    - {labels: '{alertname="KubepodsAgentMissing", namespace="a", node="stuck"}', value: 1}
    - {labels: '{alertname="KubepodsAgentMissing", namespace="b"}', value: 1}
- name: "KubepodsLabelsOverridden: the scrape has moved the namespace, so no alert names the agent's"
  interval: 1m
  input_series:
  - {series: 'kubepods_pod_info{job="j", namespace="agent", exported_namespace="shop", pod="p"}', values: '_x5 1x10'}
  - {series: 'kubepods_alert{alert="oom", job="j", namespace="agent", exported_namespace="shop", pod="p"}', values: '_x5 300x10'}
  alert_rule_test:
  - {alertname: KubepodsLabelsOverridden, eval_time: 2m, exp_alerts: []}
  - {alertname: KubepodsOom, eval_time: 10m, exp_alerts: []}
  - alertname: KubepodsLabelsOverridden
    eval_time: 10m
    exp_alerts:
    - exp_labels: {job: j, namespace: agent, severity: warning}
      exp_annotations:
        summary: The alerts about pods are off, because the scrape of the job j replaces their namespace.
        description: Set honor_labels. On OpenShift, use the platform's monitoring instead of that for user workloads.
        runbook_url: https://github.com/kubepods/kubepods-exporter/blob/main/deploy/rules/README.md#kubepodslabelsoverridden
- interval: 1m
  input_series:
  - {series: 'kubepods_alert{alert="node_cpu_contention", cause="workload", culprit="media/encoder", workload_kind="Deployment", container="c", setting="limits.cpu", recommended="2", node="oak"}', values: '40 stale'}
  alert_rule_test:
  - alertname: KubepodsNodeCpuContention
    eval_time: 4m
    exp_alerts:
    - exp_labels: {alert: "node_cpu_contention", cause: "workload", culprit: "media/encoder", workload_kind: "Deployment", container: "c", setting: "limits.cpu", recommended: "2", node: "oak", severity: warning}
      exp_annotations:
        summary: media/encoder makes pods wait for the CPUs of oak.
        description: "40 pods wait. media/encoder uses far more CPU than it requests. If its work can wait, set limits.cpu to 2 for its container c, and add the annotation kubepods-exporter/accept: throttled to the pod template. Keep its request, or set a small one if it has none. If it serves clients, read the runbook. Run: kubectl kubepods explain node/oak"
        runbook_url: https://github.com/kubepods/kubepods-exporter/blob/main/deploy/rules/README.md#kubepodsnodecpucontention
- interval: 1m
  input_series:
  - {series: 'kubepods_alert{alert="node_cpu_contention", cause="low_requests", node="oak"}', values: '1 stale'}
  alert_rule_test:
  - alertname: KubepodsNodeCpuContention
    eval_time: 4m
    exp_alerts:
    - exp_labels: {alert: "node_cpu_contention", cause: "low_requests", node: "oak", severity: warning}
      exp_annotations:
        summary: Pods keep waiting for the CPUs of oak.
        description: "One pod waits. Some waiting pods request less CPU than they need. Raise their requests.cpu. Run: kubectl kubepods explain node/oak"
        runbook_url: https://github.com/kubepods/kubepods-exporter/blob/main/deploy/rules/README.md#kubepodsnodecpucontention
- interval: 1m
  input_series:
  - {series: 'kubepods_alert{alert="node_memory_stall", cause="workload", culprit="media/encoder", workload_kind="Deployment", container="c", setting="requests.memory", recommended="3Gi", node="oak"}', values: '5 stale'}
  alert_rule_test:
  - alertname: KubepodsNodeMemoryStall
    eval_time: 4m
    exp_alerts:
    - exp_labels: {alert: "node_memory_stall", cause: "workload", culprit: "media/encoder", workload_kind: "Deployment", container: "c", setting: "requests.memory", recommended: "3Gi", node: "oak", severity: warning}
      exp_annotations:
        summary: media/encoder makes pods wait for the memory of oak.
        description: "5 pods wait. media/encoder holds far more memory than it requests. If it needs that much, raise requests.memory to 3Gi for its container c, so that it gets a node with enough room. Run: kubectl kubepods explain node/oak"
        runbook_url: https://github.com/kubepods/kubepods-exporter/blob/main/deploy/rules/README.md#kubepodsnodememorystall
