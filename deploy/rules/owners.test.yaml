# What all alerts about pods share: the owner, accepted problems, severity, and one alert for each problem.
rule_files: [kubepods-exporter.rules.yaml]
evaluation_interval: 1m
group_eval_order: [kubepods-exporter.records, kubepods-exporter.conditions, kubepods-exporter.bursts, kubepods-exporter.alerts, kubepods-exporter.lasting]
tests:
- name: each pod has one alert, whatever is known about its owner
  interval: 1m
  input_series:
  - {series: 'kubepods_container_oom_last_timestamp_seconds{pod="deleted", cause="container_limit"}', values: '_ 60x2 stale'}
  - {series: 'kubepods_pod_info{pod="deleted", workload="a"}', values: '1x2 stale'}
  - {series: 'kubepods_pod_labels{pod="deleted", label_team="t"}', values: '1x2 stale'}
  - {series: 'kubepods_pod_eviction_last_timestamp_seconds{pod="never-scraped"}', values: '_ 60x20'}
  - {series: 'kubepods_pod_terminated_info{pod="never-scraped", workload="b", label_team="u"}', values: '_ 1x2 stale'}
  - {series: 'kubepods_pod_eviction_last_timestamp_seconds{pod="unknown"}', values: '_ 60x20'}
  - {series: 'kubepods_pod_eviction_last_timestamp_seconds{pod="two-uids"}', values: '_ 60x20'}
  - {series: 'kubepods_pod_info{pod="two-uids", uid="1", workload="c"}', values: '1x2'}
  - {series: 'kubepods_pod_info{pod="two-uids", uid="2", workload="c"}', values: '_ 1x20'}
  promql_expr_test:
  - expr: sum by (pod, workload, label_team) (count_over_time(ALERTS[1h]))
    eval_time: 30m
    exp_samples:
    - {labels: '{pod="deleted", workload="a", label_team="t"}', value: 15}
    - {labels: '{pod="never-scraped", workload="b", label_team="u"}', value: 15}
    - {labels: '{pod="unknown"}', value: 15}
    - {labels: '{pod="two-uids", workload="c"}', value: 15}
- name: an accepted problem stays quiet after its pod is deleted, and other problems alert
  interval: 1m
  input_series:
  - {series: 'kubepods_container_oom_last_timestamp_seconds{pod="p", cause="container_limit"}', values: '_ 60x20'}
  - {series: 'kubepods_pod_eviction_last_timestamp_seconds{pod="p"}', values: '_ 60x20'}
  - {series: 'kubepods_pod_accepted{pod="p", problem="oom_killed"}', values: '1 1 stale'}
  promql_expr_test:
  - expr: &fired count by (alertname, pod, severity) (last_over_time(ALERTS{alertstate="firing"}[2h]))
    eval_time: 30m
    exp_samples: [{labels: '{alertname="KubepodsPodEvicted", pod="p", severity="warning"}', value: 1}]
- name: only a problem that stays critical gets a critical alert
  interval: 1m
  input_series:
  - {series: 'kubepods_container_oom_last_timestamp_seconds{pod="once", cause="container_limit"}', values: '_ 60x40'}
  - {series: 'kubepods_container_problem{pod="once", problem="oom_killed", severity="critical"}', values: '_ 1x10 stale'}
  - {series: 'kubepods_container_oom_last_timestamp_seconds{pod="killed", cause="container_limit"}', values: '0+60x40'}
  - {series: 'kubepods_container_problem{pod="killed", problem="oom_killed", severity="critical"}', values: '1x40'}
  - {series: 'kubepods_container_problem{pod="killed", problem="not_running", severity="critical"}', values: '1x40'}
  - {series: 'kubepods_container_problem{pod="crashed", problem="error", severity="critical"}', values: '1x10 stale'}
  - {series: 'kubepods_container_problem{pod="loops", problem="error", severity="critical"}', values: '1x40'}
  promql_expr_test:
  - expr: *fired
    eval_time: 40m
    exp_samples:
    - {labels: '{alertname="KubepodsOom", pod="once", severity="warning"}', value: 1}
    - {labels: '{alertname="KubepodsOom", pod="killed", severity="warning"}', value: 1}
    - {labels: '{alertname="KubepodsProblem", pod="killed", severity="critical"}', value: 1}
    - {labels: '{alertname="KubepodsProblem", pod="loops", severity="critical"}', value: 1}
  - {expr: 'count(ALERTS{pod="killed", severity="critical"})', eval_time: 40m, exp_samples: [{labels: '{}', value: 1}]}
- name: a problem and its symptom have one alert
  interval: 1m
  input_series:
  - {series: 'kubepods_container_problem{pod="waits", container="c", problem="reclaiming", severity="warning"}', values: '1x30'}
  - {series: 'kubepods_pod_memory_events_total{pod="waits", event="max"}', values: '0+600x30'}
  - {series: 'kubepods_pod_pressure_stalled_seconds_total{pod="waits", resource="memory"}', values: '0+6x30'}
  - {series: 'kubepods_container_problem{pod="rereads", container="c", problem="reclaiming", severity="warning"}', values: '1x30'}
  - {series: 'kubepods_container_cpu_contention_ratio{pod="rereads", container="c"}', values: '0.5x30'}
  - {series: 'kubepods_container_problem{pod="heap", container="c", problem="heap_full", severity="warning"}', values: '1x30'}
  - {series: 'namespace_pod_container:kubepods_throttled_periods:ratio5m{pod="heap", container="c"}', values: '1x30'}
  - {series: 'namespace_pod_container:kubepods_cpu_utilisation:ratio5m{pod="heap", container="c"}', values: '1x30'}
  - {series: 'kubepods_container_cpu_stalled_seconds_total{pod="heap", container="c"}', values: '0+30x30'}
  promql_expr_test:
  - expr: *fired
    eval_time: 30m
    exp_samples:
    - {labels: '{alertname="KubepodsReclaiming", pod="waits", severity="warning"}', value: 1}
    - {labels: '{alertname="KubepodsProblem", pod="rereads", severity="warning"}', value: 1}
    - {labels: '{alertname="KubepodsProblem", pod="heap", severity="warning"}', value: 1}
- name: a crash loop whose cause alternates has an alert for each cause
  interval: 1m
  input_series:
  - {series: 'kubepods_container_problem{pod="p", problem="error", severity="critical"}', values: '1x3 stale _x3 1x3 stale _x3 1x3 stale _x3 1x3 stale _x3 1x3 stale _x3'}
  - {series: 'kubepods_container_problem{pod="p", problem="probe_failed", severity="critical"}', values: 'stale _x3 1x3 stale _x3 1x3 stale _x3 1x3 stale _x3 1x3 stale _x3 1x3'}
  promql_expr_test:
  - expr: *fired
    eval_time: 38m
    exp_samples: [{labels: '{alertname="KubepodsProblem", pod="p", severity="critical"}', value: 2}]
- name: a delay that keeps returning alerts once, and not beside KubepodsThrottled
  interval: 1m
  input_series:
  - {series: 'kubepods_container_problem{namespace="shop", pod="changing", container="api", problem="throttled", severity="warning"}', values: '1x8 stale'}
  - {series: 'kubepods_container_problem{namespace="shop", pod="changing", container="api", problem="throttled_in_bursts", severity="warning"}', values: '_x9 1x40'}
  - {series: 'kubepods_container_problem{namespace="shop", pod="shared", container="api", problem="pod_throttled", severity="warning"}', values: '1x40'}
  - {series: 'kubepods_container_problem{namespace="shop", pod="shared", container="log", problem="pod_throttled", severity="warning"}', values: '1x40'}
  - {series: 'kubepods_container_problem{namespace="shop", pod="slight", container="api", problem="throttled", severity="info"}', values: '1x40'}
  - {series: 'kubepods_container_problem{namespace="shop", pod="over", container="api", problem="throttled", severity="warning"}', values: '1x9 stale'}
  - {series: 'kubepods_container_problem{namespace="shop", pod="steady", container="api", problem="throttled", severity="warning"}', values: '_x2 1x40'}
  - {series: 'kubepods_container_cpu_periods_total{namespace="shop", pod="steady", container="api"}', values: '0+600x40'}
  - {series: 'kubepods_container_cpu_throttled_periods_total{namespace="shop", pod="steady", container="api"}', values: '0+300x40'}
  - {series: 'kubepods_container_cpu_stalled_seconds_total{namespace="shop", pod="steady", container="api"}', values: '0+20x40'}
  - {series: 'kubepods_container_cpu_usage_seconds_total{namespace="shop", pod="steady", container="api"}', values: '0+9x40'}
  - {series: 'kubepods_container_cpu_limit_period_seconds{namespace="shop", pod="steady", container="api"}', values: '0.1x40'}
  - {series: 'kubepods_container_cpu_effective_limit_cores{namespace="shop", pod="steady", container="api"}', values: '0.2x40'}
  promql_expr_test:
  - expr: *fired
    eval_time: 22m
    exp_samples:
    - {labels: '{alertname="KubepodsThrottledTooLong", pod="changing", severity="warning"}', value: 1}
    - {labels: '{alertname="KubepodsThrottledTooLong", pod="shared", severity="warning"}', value: 1}
    - {labels: '{alertname="KubepodsThrottled", pod="steady", severity="warning"}', value: 1}
- name: the alert about a delay does not resolve when the throttling gets worse
  interval: 1m
  input_series:
  - {series: 'kubepods_container_problem{namespace="shop", pod="steady", container="api", problem="throttled", severity="warning"}', values: '_x2 1x40'}
  - {series: 'kubepods_container_cpu_periods_total{namespace="shop", pod="steady", container="api"}', values: '0+600x40'}
  - {series: 'kubepods_container_cpu_throttled_periods_total{namespace="shop", pod="steady", container="api"}', values: '0x20 0+300x20'}
  - {series: 'kubepods_container_cpu_stalled_seconds_total{namespace="shop", pod="steady", container="api"}', values: '0+20x40'}
  - {series: 'kubepods_container_cpu_usage_seconds_total{namespace="shop", pod="steady", container="api"}', values: '0+9x40'}
  - {series: 'kubepods_container_cpu_limit_period_seconds{namespace="shop", pod="steady", container="api"}', values: '0.1x40'}
  - {series: 'kubepods_container_cpu_effective_limit_cores{namespace="shop", pod="steady", container="api"}', values: '0.2x40'}
  promql_expr_test:
  - expr: count by (alertname) (ALERTS{alertstate="firing"})
    eval_time: 39m
    exp_samples: [{labels: '{alertname="KubepodsThrottledTooLong"}', value: 1}, {labels: '{alertname="KubepodsThrottled"}', value: 1}]
