# The words of the alerts by workload. PrometheusWorkloadsLiveTest runs their queries on the real agent's series.
rule_files: [workloads.rules.yaml]
evaluation_interval: 1m
tests:
- interval: 1m
  input_series:
  - {series: 'kubepods_alert{alert="oom", problem="oom_killed", cause="container_limit", setting="limits.memory", limit="1Gi", pod="b", recommended="2Gi", cluster="eu", label_team="pay", namespace="shop", workload_kind="CronJob", workload="report"}', values: '1 stale'}
  - {series: 'kubepods_alert_recommended_bytes{alert="oom", problem="oom_killed", cause="container_limit", setting="limits.memory", limit="1Gi", pod="b", recommended="2Gi", cluster="eu", label_team="pay", namespace="shop", workload_kind="CronJob", workload="report"}', values: '2147483648 stale'}
  - {series: 'kubepods_alert{alert="oom", problem="oom_killed", cause="container_limit", setting="limits.memory", limit="1Gi", pod="c", leak="true", cluster="eu", label_team="pay", namespace="shop", workload_kind="CronJob", workload="report"}', values: '1 stale'}
  alert_rule_test:
  - alertname: KubepodsOom
    eval_time: 29m
    exp_alerts:
    - exp_labels: {alert: "oom", problem: "oom_killed", cause: "container_limit", setting: "limits.memory", limit: "1Gi", cluster: "eu", label_team: "pay", namespace: "shop", workload_kind: "CronJob", workload: "report", severity: warning}
      exp_annotations:
        summary: "CronJob shop/report ran out of memory."
        description: "The kernel killed a process at a memory limit of 1Gi (container_limit). Its memory grows steadily, so look for a leak. A higher limit only gains time. Raise limits.memory to 2048Mi, and the memory request with it. Run: kubectl kubepods explain CronJob/report -n shop --since 1d"
        runbook_url: https://github.com/kubepods/kubepods-exporter/blob/main/deploy/rules/README.md#kubepodsoom
  - {alertname: KubepodsOom, eval_time: 31m}
# Only the newest limit has an alert.
- interval: 1m
  input_series:
  - {series: 'kubepods_alert{alert="oom", problem="oom_killed", cause="container_limit", setting="limits.memory", limit="96Mi", pod="a", namespace="shop", workload_kind="Deployment", workload="web", container="c"}', values: '1 stale'}
  - {series: 'kubepods_alert_recommended_bytes{alert="oom", problem="oom_killed", cause="container_limit", setting="limits.memory", limit="96Mi", pod="a", namespace="shop", workload_kind="Deployment", workload="web", container="c"}', values: '209715200 stale'}
  - {series: 'kubepods_alert{alert="memory_near_limit", setting="limits.memory", limit="96Mi", pod="a", namespace="shop", workload_kind="Deployment", workload="web", container="c"}', values: '1 stale'}
  - {series: 'kubepods_alert_recommended_bytes{alert="memory_near_limit", setting="limits.memory", limit="96Mi", pod="a", namespace="shop", workload_kind="Deployment", workload="web", container="c"}', values: '209715200 stale'}
  - {series: 'kubepods_alert{alert="oom", problem="oom_killed", cause="container_limit", setting="limits.memory", limit="200Mi", pod="b", namespace="shop", workload_kind="Deployment", workload="web", container="c"}', values: '_x9 1'}
  - {series: 'kubepods_alert_recommended_bytes{alert="oom", problem="oom_killed", cause="container_limit", setting="limits.memory", limit="200Mi", pod="b", namespace="shop", workload_kind="Deployment", workload="web", container="c"}', values: '_x9 419430400'}
  alert_rule_test:
  - alertname: KubepodsOom
    eval_time: 10m
    exp_alerts:
    - exp_labels: {alert: "oom", problem: "oom_killed", cause: "container_limit", setting: "limits.memory", limit: "200Mi", namespace: "shop", workload_kind: "Deployment", workload: "web", container: "c", severity: warning}
      exp_annotations:
        summary: "Container c of Deployment shop/web ran out of memory."
        description: "The kernel killed a process at a memory limit of 200Mi (container_limit). Raise limits.memory to 400Mi, and the memory request with it. Run: kubectl kubepods explain Deployment/web -n shop --since 1d"
        runbook_url: https://github.com/kubepods/kubepods-exporter/blob/main/deploy/rules/README.md#kubepodsoom
  - {alertname: KubepodsMemoryNearLimit, eval_time: 10m}
# The warning ends with the loop.
- interval: 1m
  input_series:
  - {series: 'kubepods_alert{alert="oom", problem="oom_killed", cause="container_limit", setting="limits.memory", limit="96Mi", pod="a", namespace="shop", workload_kind="Deployment", workload="web", container="c"}', values: '3 stale'}
  - {series: 'kubepods_alert_recommended_bytes{alert="oom", problem="oom_killed", cause="container_limit", setting="limits.memory", limit="96Mi", pod="a", namespace="shop", workload_kind="Deployment", workload="web", container="c"}', values: '209715200 stale'}
  - {series: 'kubepods_alert{alert="oom_loop", problem="oom_killed", cause="container_limit", setting="limits.memory", limit="96Mi", pod="a", namespace="shop", workload_kind="Deployment", workload="web", container="c"}', values: '3 stale'}
  - {series: 'kubepods_alert_recommended_bytes{alert="oom_loop", problem="oom_killed", cause="container_limit", setting="limits.memory", limit="96Mi", pod="a", namespace="shop", workload_kind="Deployment", workload="web", container="c"}', values: '209715200 stale'}
  alert_rule_test:
  - alertname: KubepodsOomLoop
    eval_time: 4m
    exp_alerts:
    - exp_labels: {alert: "oom_loop", problem: "oom_killed", cause: "container_limit", setting: "limits.memory", limit: "96Mi", namespace: "shop", workload_kind: "Deployment", workload: "web", container: "c", severity: critical}
      exp_annotations:
        summary: "Container c of Deployment shop/web keeps running out of memory."
        description: "It was killed at least three times at a memory limit of 96Mi (container_limit). Raise limits.memory to 200Mi, and the memory request with it. Run: kubectl kubepods explain Deployment/web -n shop --since 1d"
        runbook_url: https://github.com/kubepods/kubepods-exporter/blob/main/deploy/rules/README.md#kubepodsoomloop
  - {alertname: KubepodsOom, eval_time: 6m}
- interval: 1m
  input_series:
  - {series: 'kubepods_alert{alert="throttled", setting="limits.cpu", limit="200m", pod="a", namespace="shop", workload_kind="Deployment", workload="web", container="c"}', values: '0.62 stale'}
  - {series: 'kubepods_alert_recommended_cores{alert="throttled", setting="limits.cpu", limit="200m", pod="a", namespace="shop", workload_kind="Deployment", workload="web", container="c"}', values: '0.8 stale'}
  alert_rule_test:
  - alertname: KubepodsThrottledTooLong
    eval_time: 29m
    exp_alerts:
    - exp_labels: {alert: "throttled", setting: "limits.cpu", limit: "200m", namespace: "shop", workload_kind: "Deployment", workload: "web", container: "c", severity: warning}
      exp_annotations:
        summary: "A CPU limit keeps delaying the work of Deployment shop/web."
        description: "Container c waits for a CPU limit of 200m, up to about 0.62 s at a time. Raise limits.cpu to 800m. If no client waits, you can accept the delay instead. Run: kubectl kubepods explain Deployment/web -n shop"
        runbook_url: https://github.com/kubepods/kubepods-exporter/blob/main/deploy/rules/README.md#kubepodsthrottledtoolong
- interval: 1m
  input_series:
  - {series: 'kubepods_alert{alert="throttled", setting="spec.resources.limits.cpu", limit="500m", pod="a", namespace="shop", workload_kind="Deployment", workload="web", container="c"}', values: '0 stale'}
  - {series: 'kubepods_alert_recommended_cores{alert="throttled", setting="spec.resources.limits.cpu", limit="500m", pod="a", namespace="shop", workload_kind="Deployment", workload="web", container="c"}', values: '1 stale'}
  alert_rule_test:
  - alertname: KubepodsThrottledTooLong
    eval_time: 29m
    exp_alerts:
    - exp_labels: {alert: "throttled", setting: "spec.resources.limits.cpu", limit: "500m", namespace: "shop", workload_kind: "Deployment", workload: "web", container: "c", severity: warning}
      exp_annotations:
        summary: "A CPU limit keeps delaying the work of Deployment shop/web."
        description: "Container c waits for the pod's CPU limit of 500m all the time. Raise spec.resources.limits.cpu to 1000m. The command shows if the containers' own limits must rise too. If no client waits, you can accept the delay instead. Run: kubectl kubepods explain Deployment/web -n shop"
        runbook_url: https://github.com/kubepods/kubepods-exporter/blob/main/deploy/rules/README.md#kubepodsthrottledtoolong
- interval: 1m
  input_series:
  - {series: 'kubepods_alert{alert="throttled", setting="limits.cpu", limit="5", pod="a", namespace="shop", workload_kind="Deployment", workload="web", container="c"}', values: '0 stale'}
  - {series: 'kubepods_alert_recommended_cores{alert="throttled", setting="limits.cpu", limit="5", pod="a", namespace="shop", workload_kind="Deployment", workload="web", container="c"}', values: '+Inf stale'}
  alert_rule_test:
  - alertname: KubepodsThrottledTooLong
    eval_time: 29m
    exp_alerts:
    - exp_labels: {alert: "throttled", setting: "limits.cpu", limit: "5", namespace: "shop", workload_kind: "Deployment", workload: "web", container: "c", severity: warning}
      exp_annotations:
        summary: "A CPU limit keeps delaying the work of Deployment shop/web."
        description: "Container c waits for a CPU limit of 5. The node cannot spare more CPU, so add replicas instead of raising the limit. If no client waits, you can accept the delay instead. Run: kubectl kubepods explain Deployment/web -n shop"
        runbook_url: https://github.com/kubepods/kubepods-exporter/blob/main/deploy/rules/README.md#kubepodsthrottledtoolong
- interval: 1m
  input_series:
  - {series: 'kubepods_alert{alert="memory_grows", problem="memory_grows", setting="limits.memory", limit="128Mi", pod="a", namespace="shop", workload_kind="Deployment", workload="web", container="c"}', values: '5400 stale'}
  - {series: 'kubepods_alert_recommended_bytes{alert="memory_grows", problem="memory_grows", setting="limits.memory", limit="128Mi", pod="a", namespace="shop", workload_kind="Deployment", workload="web", container="c"}', values: '268435456 stale'}
  - {series: 'kubepods_alert{alert="memory_grows", problem="memory_grows", setting="limits.memory", limit="128Mi", pod="b", namespace="shop", workload_kind="Deployment", workload="web", container="c"}', values: '9000 stale'}
  - {series: 'kubepods_alert_recommended_bytes{alert="memory_grows", problem="memory_grows", setting="limits.memory", limit="128Mi", pod="b", namespace="shop", workload_kind="Deployment", workload="web", container="c"}', values: '268435456 stale'}
  alert_rule_test:
  - alertname: KubepodsMemoryGrows
    eval_time: 29m
    exp_alerts:
    - exp_labels: {alert: "memory_grows", problem: "memory_grows", setting: "limits.memory", limit: "128Mi", namespace: "shop", workload_kind: "Deployment", workload: "web", container: "c", severity: warning}
      exp_annotations:
        summary: "The memory of container c of Deployment shop/web grows steadily."
        description: "At this rate, it reaches a limit in 1h 30m 0s. Look for a leak. A higher limit only delays the kill. To gain time, raise limits.memory to 256Mi. Run: kubectl kubepods explain Deployment/web -n shop"
        runbook_url: https://github.com/kubepods/kubepods-exporter/blob/main/core/PROBLEMS.md#memory_grows
- interval: 1m
  input_series:
  - {series: 'kubepods_alert{alert="pod_down", problem="probe_failed", setting="limits.cpu", pod="a", namespace="shop", workload_kind="Deployment", workload="web", container="c"}', values: '4 stale'}
  - {series: 'kubepods_alert_recommended_cores{alert="pod_down", problem="probe_failed", setting="limits.cpu", pod="a", namespace="shop", workload_kind="Deployment", workload="web", container="c"}', values: '1 stale'}
  - {series: 'kubepods_alert{alert="pod_down", problem="not_running", pod="b", namespace="shop", workload_kind="Deployment", workload="web", container="c"}', values: '1 stale'}
  alert_rule_test:
  - alertname: KubepodsPodDown
    eval_time: 29m
    exp_alerts:
    - exp_labels: {alert: "pod_down", namespace: "shop", workload_kind: "Deployment", workload: "web", container: "c", severity: warning}
      exp_annotations:
        summary: "Container c of Deployment shop/web is down, or keeps failing."
        description: "Other replicas may still work. Raise limits.cpu to 1000m. Run: kubectl kubepods explain Deployment/web -n shop --since 1d"
        runbook_url: https://github.com/kubepods/kubepods-exporter/blob/main/deploy/rules/README.md#kubepodspoddown
- interval: 1m
  input_series:
  - {series: 'kubepods_alert{alert="oom", problem="killed", cause="unknown", namespace="shop", workload_kind="Pod", workload="p", pod="p"}', values: '2 stale'}
  alert_rule_test:
  - alertname: KubepodsOom
    eval_time: 29m
    exp_alerts:
    - exp_labels: {alert: "oom", problem: "killed", cause: "unknown", namespace: "shop", workload_kind: "Pod", workload: "p", severity: warning}
      exp_annotations:
        summary: "Pod shop/p probably ran out of memory."
        description: "The agent does not know which limit was hit. Run: kubectl kubepods explain Pod/p -n shop --since 1d"
        runbook_url: https://github.com/kubepods/kubepods-exporter/blob/main/deploy/rules/README.md#kubepodsoom
  - {alertname: KubepodsOom, eval_time: 31m}
- interval: 1m
  input_series:
  - {series: 'kubepods_alert{alert="throttled", limit="200m", namespace="shop", workload_kind="Service", workload="web;`id`", container="c", pod="a", problem="throttled"}', values: '0.4 stale'}
  - {series: 'kubepods_alert{alert="throttled", limit="200m", namespace="shop", workload_kind="Service", workload="web;`id`", container="c", pod="b", problem="throttled_in_bursts"}', values: '1.2 stale'}
  alert_rule_test:
  - alertname: KubepodsThrottledTooLong
    eval_time: 29m
    exp_alerts:
    - exp_labels: {alert: "throttled", limit: "200m", namespace: "shop", workload_kind: "Service", workload: "web;`id`", container: "c", severity: warning}
      exp_annotations:
        summary: "A CPU limit keeps delaying the work of Service shop/web;`id`."
        description: "Container c waits for a CPU limit of 200m, up to about 1.20 s at a time. If no client waits, you can accept the delay instead. Run: kubectl kubepods explain webid -n shop"
        runbook_url: https://github.com/kubepods/kubepods-exporter/blob/main/deploy/rules/README.md#kubepodsthrottledtoolong
  - {alertname: KubepodsThrottledTooLong, eval_time: 31m}
- interval: 1m
  input_series:
  # The fullest node decides. An older agent has no value.
  - {series: 'kubepods_alert{alert="node_cpu_contention", cause="workload", culprit="media/encoder", namespace="media", workload_kind="Rollout", workload="encoder", instance="a"}', values: '40 stale'}
  - {series: 'kubepods_alert_recommended_cores{alert="node_cpu_contention", cause="workload", culprit="media/encoder", namespace="media", workload_kind="Rollout", workload="encoder", instance="c"}', values: '3.7 stale'}
  - {series: 'kubepods_alert_recommended_cores{alert="node_cpu_contention", cause="workload", culprit="media/encoder", namespace="media", workload_kind="Rollout", workload="encoder", instance="b"}', values: '2.2 stale'}
  alert_rule_test:
  - alertname: KubepodsNodeCpuContention
    eval_time: 29m
    exp_alerts:
    - exp_labels: {alert: "node_cpu_contention", cause: "workload", culprit: "media/encoder", namespace: "media", workload_kind: "Rollout", workload: "encoder", severity: warning}
      exp_annotations:
        summary: "media/encoder makes pods wait for the CPUs of its nodes."
        description: "Other pods wait. At those moments, the workload uses far more CPU than it requests. If its work can wait, set limits.cpu to 2200m, and add the annotation kubepods-exporter/accept: throttled. Keep its request, or set a small one if it has none. If it serves clients, add the annotation kubepods-exporter/accept: cpu_hog instead, and the waiting workloads get the alert. Run: kubectl kubepods explain Rollout/encoder -n media"
        runbook_url: https://github.com/kubepods/kubepods-exporter/blob/main/deploy/rules/README.md#kubepodsnodecpucontention
  - {alertname: KubepodsNodeCpuContention, eval_time: 31m}
- interval: 1m
  input_series:
  - {series: 'kubepods_alert{alert="node_cpu_contention", cause="container_runtime", culprit="/system.slice/containerd.service", node="oak"}', values: '3x5'}
  - {series: 'kubepods_alert{alert="node_cpu_contention", cause="low_requests", muted_by="pod_alerts", node="elm"}', values: '3x5'}
  - {series: 'kubepods_alert{alert="evicted", problem="evicted", resource="memory", culprit="shop/db-0", namespace="ci", workload_kind="Pod", workload="*", pod="build-7"}', values: '1x5'}
  alert_rule_test:
  - alertname: KubepodsNodeCpuContention
    eval_time: 4m
    exp_alerts:
    - exp_labels: {alert: node_cpu_contention, cause: container_runtime, culprit: /system.slice/containerd.service, node: oak, severity: warning}
      exp_annotations:
        summary: "/system.slice/containerd.service makes pods wait for the CPUs of oak."
        description: "3 pods wait. At those moments, this part of Kubernetes uses much of the CPU time. Do not limit it. Find out why it is so busy, for example because many pods start. Run: kubectl kubepods explain node/oak"
        runbook_url: https://github.com/kubepods/kubepods-exporter/blob/main/deploy/rules/README.md#kubepodsnodecpucontention
  - alertname: KubepodsPodEvicted
    eval_time: 4m
    exp_alerts:
    - exp_labels: {alert: evicted, problem: evicted, resource: memory, culprit: shop/db-0, namespace: ci, workload_kind: Pod, workload: "*", severity: warning}
      exp_annotations:
        summary: "A kubelet has evicted a pod of batch work in ci."
        description: "The node was short of memory. The likely cause is shop/db-0. Run: kubectl kubepods incidents -n ci --since 1d"
        runbook_url: https://github.com/kubepods/kubepods-exporter/blob/main/core/PROBLEMS.md#evicted
- interval: 1m
  input_series:
  - {series: 'kubepods_agent_build_info{job="old"}', values: '1x20'}
  - {series: 'kubepods_agent_dropped_total{job="old", list="ooms"}', values: '0x20'}
  - {series: 'kubepods_agent_build_info{job="upgraded"}', values: '1x20'}
  - {series: 'kubepods_agent_dropped_total{job="upgraded", list="alert_series"}', values: '_x5 0x15'}
  - {series: 'kubepods_agent_alerts_disabled{job="disabled"}', values: '1x20'}
  promql_expr_test:
  - expr: count by (job) (last_over_time(ALERTS{alertname="KubepodsAgentWithoutAlerts", alertstate="firing"}[1h]))
    eval_time: 20m
    exp_samples: [{labels: '{job="old"}', value: 1}, {labels: '{job="disabled"}', value: 1}]
# Labels of the agent's pod and of its node make no alerts of their own.
- interval: 1m
  input_series:
  - {series: 'kubepods_alert{alert="evicted", pod="web-0", namespace="shop", workload_kind="Deployment", workload="web", service_instance_id="a", k8s_pod_name="agent-a", zone="a", instance_type="a"}', values: '1'}
  - {series: 'kubepods_alert{alert="evicted", pod="web-1", namespace="shop", workload_kind="Deployment", workload="web", service_instance_id="b", k8s_pod_name="agent-b", zone="b", instance_type="b"}', values: '1'}
  promql_expr_test:
  - {expr: 'count(ALERTS{alertname="KubepodsPodEvicted"})', eval_time: 1m, exp_samples: [{labels: '{}', value: 1}]}
