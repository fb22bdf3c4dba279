# Each trouble lasts, and five scrapes fail in minute 70. No alert may resolve.
rule_files: [kubepods-exporter.rules.yaml, plain.rules.yaml]
evaluation_interval: 1m
group_eval_order: [kubepods-exporter.records, kubepods-exporter.conditions, kubepods-exporter.bursts, kubepods-exporter.alerts, kubepods-exporter.lasting]
tests:
- interval: 30s
  input_series:
  - {series: 'kubepods_container_cpu_throttle_ratio{pod="throttled"}', values: 0.8x139 stale _x4 0.8x40}
  - {series: 'kubepods_container_memory_working_set_bytes{pod="throttled"}', values: 1x139 stale _x4 1x40}
  - {series: 'kubepods_container_cpu_contention_ratio{pod="waits"}', values: 0.5x139 stale _x4 0.5x40}
  - {series: 'kubepods_container_memory_working_set_bytes{pod="waits"}', values: 1x139 stale _x4 1x40}
  - {series: 'kubepods_pod_memory_events_total{pod="rereads", event="max"}', values: 0+300x139 stale _x4 43500+300x40}
  - {series: 'kubepods_pod_pressure_stalled_seconds_total{pod="rereads", resource="memory"}', values: 0+15x139 stale _x4 2175+15x40}
  - {series: 'kubepods_container_cpu_throttle_ticks_total{pod="bursts", throttled="most"}', values: 0+3x139 stale _x4 435+3x40}
  - {series: 'kubepods_container_cpu_throttle_ticks_total{pod="bursts", throttled="few"}', values: 0+27x139 stale _x4 3915+27x40}
  - {series: 'kubepods_agent_ticks_skipped_total{instance="n1"}', values: 0+30x139 stale _x4 4350+30x40}
  - {series: 'kubepods_agent_state_file_errors_total{instance="n1"}', values: 0+30x139 stale _x4 4350+30x40}
  promql_expr_test:
  - expr: sum by (alertname) (count_over_time(ALERTS{alertstate="firing"}[19m30s]))
    eval_time: 85m
    exp_samples:
    - {labels: '{alertname="KubepodsThrottleRatioHigh"}', value: 20}
    - {labels: '{alertname="KubepodsCpuContention"}', value: 20}
    - {labels: '{alertname="KubepodsReclaiming"}', value: 20}
    - {labels: '{alertname="KubepodsThrottledInBursts"}', value: 20}
    - {labels: '{alertname="KubepodsAgentLagging"}', value: 20}
    - {labels: '{alertname="KubepodsAgentForgetful"}', value: 20}
