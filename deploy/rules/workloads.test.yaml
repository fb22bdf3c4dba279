# The words of the alerts by workload. PrometheusWorkloadsLiveTest runs their queries on the real agent's series.
rule_files: [workloads.rules.yaml]
evaluation_interval: 1m
tests:
- interval: 1m
  input_series:
  - {series: 'kubepods_alert{alert="oom", problem="oom_killed", cause="container_limit", limit="1Gi", cluster="eu", label_team="pay", namespace="shop", workload_kind="CronJob", workload="report", pod="a"}', values: '1 stale'}
  - {series: 'kubepods_alert_recommended_bytes{alert="oom", problem="oom_killed", cause="container_limit", limit="1Gi", cluster="eu", label_team="pay", namespace="shop", workload_kind="CronJob", workload="report", pod="b", recommended="1230Mi"}', values: '1289748480 stale'}
  - {series: 'kubepods_alert_recommended_bytes{alert="oom", problem="oom_killed", cause="container_limit", limit="1Gi", cluster="eu", label_team="pay", namespace="shop", workload_kind="CronJob", workload="report", pod="c", recommended="1300Mi", leak="true"}', values: '1363148800 stale'}
  alert_rule_test:
  - alertname: KubepodsOom
    eval_time: 29m
    exp_alerts:
    - exp_labels: {alert: "oom", problem: "oom_killed", cause: "container_limit", limit: "1Gi", cluster: "eu", label_team: "pay", namespace: "shop", workload_kind: "CronJob", workload: "report", severity: warning}
      exp_annotations:
        summary: "CronJob shop/report ran out of memory."
        description: "The kernel killed a process at a memory limit of 1Gi (container_limit). Unless it has a leak, raise the limit to 1300Mi. Run: kubectl kubepods explain CronJob/report -n shop --since 1d"
        runbook_url: https://github.com/kubepods/kubepods-exporter/blob/main/core/PROBLEMS.md#oom_killed
  - {alertname: KubepodsOom, eval_time: 31m}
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
        runbook_url: https://github.com/kubepods/kubepods-exporter/blob/main/core/PROBLEMS.md#killed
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
        description: "Container c waits for a CPU limit of 200m, up to about 1.2s at a time. Raise the limit, or accept the delay if no client waits. Run: kubectl kubepods explain webid -n shop"
        runbook_url: https://github.com/kubepods/kubepods-exporter/blob/main/core/PROBLEMS.md#throttled
  - {alertname: KubepodsThrottledTooLong, eval_time: 31m}
- interval: 1m
  input_series:
  - {series: 'kubepods_alert{alert="node_cpu_contention", cause="workload", culprit="media/encoder", namespace="media", workload_kind="Rollout", workload="encoder", instance="a"}', values: '40 stale'}
  - {series: 'kubepods_alert_recommended_cores{alert="node_cpu_contention", cause="workload", culprit="media/encoder", namespace="media", workload_kind="Rollout", workload="encoder", instance="b"}', values: '2.2 stale'}
  alert_rule_test:
  - alertname: KubepodsNodeCpuContention
    eval_time: 29m
    exp_alerts:
    - exp_labels: {alert: "node_cpu_contention", cause: "workload", culprit: "media/encoder", namespace: "media", workload_kind: "Rollout", workload: "encoder", severity: warning}
      exp_annotations:
        summary: "media/encoder makes pods wait for the CPUs of its nodes."
        description: "Other pods wait. At those moments, the Rollout media/encoder uses far more CPU than it requests. If its work can wait, set limits.cpu: 2200m, and add the annotation kubepods-exporter/accept: throttled. Otherwise raise requests.cpu of the waiting pods. Run: kubectl kubepods explain Rollout/encoder -n media"
        runbook_url: https://github.com/kubepods/kubepods-exporter/blob/main/deploy/rules/README.md#kubepodsnodecpucontention
  - {alertname: KubepodsNodeCpuContention, eval_time: 31m}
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
