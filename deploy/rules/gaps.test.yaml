# An agent cannot be scraped for minutes.
rule_files: [workloads.rules.yaml]
evaluation_interval: 1m
tests:
# The gap lasts from minute 10 to 16. No alert resolves, and the page keeps its value.
- interval: 1m
  input_series:
  - {series: 'up{instance="n1"}', values: '1x9 0x6 1x10'}
  - {series: 'kubepods_agent_build_info{instance="n1"}', values: '1x9 stale _x6 1x10'}
  - {series: 'kubepods_alert{alert="oom_loop", cause="pod_limit", setting="limits.memory", namespace="shop", workload_kind="Deployment", workload="web", container="c", pod="a", instance="n1"}', values: '3x9 stale _x6 3x10'}
  - {series: 'kubepods_alert_recommended_bytes{alert="oom_loop", cause="pod_limit", setting="limits.memory", namespace="shop", workload_kind="Deployment", workload="web", container="c", pod="a", instance="n1"}', values: '209715200x9 stale _x6 209715200x10'}
  - {series: 'kubepods_alert{alert="node_oom", cause="node", instance="n1"}', values: '1x9 stale _x6 1x10'}
  promql_expr_test:
  - expr: sum by (alertname) (count_over_time(ALERTS{alertstate="firing"}[19m30s]))
    eval_time: 20m
    exp_samples:
    - {labels: '{alertname="KubepodsOom"}', value: 20}
    - {labels: '{alertname="KubepodsOomLoop"}', value: 20}
    - {labels: '{alertname="KubepodsNodeOom"}', value: 20}
  alert_rule_test:
  - alertname: KubepodsOomLoop
    eval_time: 16m
    exp_alerts:
    - exp_labels: {cause: pod_limit, alert: oom_loop, setting: limits.memory, namespace: shop, workload_kind: Deployment, workload: web, container: c, severity: critical}
      exp_annotations:
        summary: "Container c of Deployment shop/web keeps running out of memory."
        description: "It was killed at least three times, the last time at a memory limit (pod_limit). Raise limits.memory to 200Mi. Run: kubectl kubepods explain Deployment/web -n shop --since 1d"
        runbook_url: https://github.com/kubepods/kubepods-exporter/blob/main/docs/runbooks.md#kubepodsoomloop
# The agent stays away from minute 10. KubepodsAgentDown takes over.
- interval: 1m
  input_series:
  - {series: 'up{job="kubepods-exporter", instance="n1"}', values: '1x9 0x30'}
  - {series: 'kubepods_agent_build_info{job="kubepods-exporter", instance="n1"}', values: '1x9 stale'}
  - {series: 'kubepods_alert{alert="oom_loop", namespace="shop", workload_kind="Deployment", workload="web", container="c", job="kubepods-exporter", instance="n1"}', values: '3x9 stale'}
  promql_expr_test:
  - {expr: 'count(ALERTS{alertstate="firing", alertname=~"KubepodsOomLoop|KubepodsAgentDown"})', eval_time: 21m, exp_samples: [{labels: '{}', value: 2}]}
  - {expr: 'ALERTS{alertname="KubepodsOomLoop"}', eval_time: 25m}
# The loop has ended in minute 6, so the gap from minute 10 neither prolongs its page nor opens another.
- interval: 1m
  input_series:
  - {series: 'up{job="kubepods-exporter", instance="n1"}', values: '1x9 0x30'}
  - {series: 'kubepods_agent_build_info{job="kubepods-exporter", instance="n1"}', values: '1x9 stale'}
  - {series: 'kubepods_alert{alert="oom_loop", namespace="shop", workload_kind="Deployment", workload="web", container="c", job="kubepods-exporter", instance="n1"}', values: '3x6 stale'}
  promql_expr_test:
  - {expr: 'count_over_time(ALERTS{alertname="KubepodsOomLoop"}[18m])', eval_time: 30m}
