# A pod or an agent is deleted while its alert waits. The alert must not fire later.
rule_files: [kubepods-exporter.rules.yaml]
evaluation_interval: 1m
group_eval_order: [kubepods-exporter.records, kubepods-exporter.conditions, kubepods-exporter.bursts, kubepods-exporter.alerts, kubepods-exporter.lasting]
tests:
- interval: 1m
  input_series:
  - {series: 'kubepods_container_cpu_contention_ratio{pod="waits"}', values: '0.5x12 stale'}
  - {series: 'kubepods_container_memory_working_set_bytes{pod="waits"}', values: '1x12 stale'}
  - {series: 'kubepods_pod_memory_events_total{pod="rereads", event="max"}', values: '0+600x8 stale'}
  - {series: 'kubepods_pod_pressure_stalled_seconds_total{pod="rereads", resource="memory"}', values: '0+30x8 stale'}
  - {series: 'kubepods_container_cpu_throttle_ticks_total{pod="bursts", throttled="most"}', values: '0+6x10 stale'}
  - {series: 'kubepods_container_cpu_throttle_ticks_total{pod="bursts", throttled="few"}', values: '0+54x10 stale'}
  - {series: 'kubepods_container_start_time_seconds{pod="bursts"}', values: '0x10 stale'}
  - {series: 'kubepods_agent_ticks_skipped_total{instance="n1"}', values: '0+60x8 stale'}
  - {series: 'kubepods_agent_state_file_errors_total{instance="n1"}', values: '0+60x8 stale'}
  promql_expr_test:
  - expr: group by (alertname, alertstate) (count_over_time(ALERTS[30m]))
    eval_time: 30m
    exp_samples:
    - {labels: '{alertname="KubepodsCpuContention", alertstate="pending"}', value: 1}
    - {labels: '{alertname="KubepodsReclaiming", alertstate="pending"}', value: 1}
    - {labels: '{alertname="KubepodsThrottledInBursts", alertstate="pending"}', value: 1}
    - {labels: '{alertname="KubepodsAgentLagging", alertstate="pending"}', value: 1}
    - {labels: '{alertname="KubepodsAgentForgetful", alertstate="pending"}', value: 1}
