# Each alert: when it fires, and the nearest cases in which it must not.
rule_files: [kubepods-exporter.rules.yaml]
evaluation_interval: 1m
group_eval_order: [kubepods-exporter.records, kubepods-exporter.conditions, kubepods-exporter.bursts, kubepods-exporter.alerts, kubepods-exporter.lasting]
tests:
- name: "KubepodsThrottled: stopped in two of three periods, at a third of its limit"
  interval: 1m
  input_series:
  - {series: 'kubepods_container_cpu_periods_total{job="kubepods-exporter", instance="n1", namespace="shop", pod="p", container="c"}', values: '0+600x60'}
  - {series: 'kubepods_container_cpu_limit_period_seconds{job="kubepods-exporter", instance="n1", namespace="shop", pod="p", container="c"}', values: '0.1+0x60'}
  - {series: 'kubepods_container_cpu_throttled_periods_total{job="kubepods-exporter", instance="n1", namespace="shop", pod="p", container="c"}', values: '0+400x60'}
  - {series: 'kubepods_container_cpu_stalled_seconds_total{job="kubepods-exporter", instance="n1", namespace="shop", pod="p", container="c"}', values: '0+20x60'}
  - {series: 'kubepods_container_cpu_usage_seconds_total{job="kubepods-exporter", instance="n1", namespace="shop", pod="p", container="c"}', values: '0+4x60'}
  - {series: 'kubepods_container_cpu_effective_limit_cores{job="kubepods-exporter", instance="n1", namespace="shop", pod="p", container="c"}', values: '0.2+0x60'}
  - {series: 'kubepods_container_start_time_seconds{job="kubepods-exporter", instance="n1", namespace="shop", pod="p", container="c"}', values: '-10000+0x60'}
  alert_rule_test:
  - alertname: KubepodsThrottled
    eval_time: 30m
    exp_alerts:
    - exp_labels: {namespace: shop, pod: p, container: c, job: kubepods-exporter, instance: n1, severity: warning}
      exp_annotations:
        description: "In the last five minutes, 66.67% of its CPU periods ended throttled. Its CPU limit is 200m. Raise limits.cpu, or let the program run fewer threads at once. Run: kubectl kubepods explain p -n shop"
        runbook_url: "https://github.com/kubepods/kubepods-exporter/blob/main/core/PROBLEMS.md#throttled"
        summary: "Container c of shop/p is slowed down by its CPU limit."
- name: "KubepodsThrottled: periods of a second"
  interval: 1m
  input_series:
  - {series: 'kubepods_container_cpu_periods_total{job="kubepods-exporter", instance="n1", namespace="shop", pod="p", container="c"}', values: '0+60x60'}
  - {series: 'kubepods_container_cpu_limit_period_seconds{job="kubepods-exporter", instance="n1", namespace="shop", pod="p", container="c"}', values: '1+0x60'}
  - {series: 'kubepods_container_cpu_throttled_periods_total{job="kubepods-exporter", instance="n1", namespace="shop", pod="p", container="c"}', values: '0+40x60'}
  - {series: 'kubepods_container_cpu_stalled_seconds_total{job="kubepods-exporter", instance="n1", namespace="shop", pod="p", container="c"}', values: '0+20x60'}
  - {series: 'kubepods_container_cpu_usage_seconds_total{job="kubepods-exporter", instance="n1", namespace="shop", pod="p", container="c"}', values: '0+4x60'}
  - {series: 'kubepods_container_cpu_effective_limit_cores{job="kubepods-exporter", instance="n1", namespace="shop", pod="p", container="c"}', values: '0.2+0x60'}
  - {series: 'kubepods_container_start_time_seconds{job="kubepods-exporter", instance="n1", namespace="shop", pod="p", container="c"}', values: '-10000+0x60'}
  alert_rule_test:
  - alertname: KubepodsThrottled
    eval_time: 30m
    exp_alerts:
    - exp_labels: {namespace: shop, pod: p, container: c, job: kubepods-exporter, instance: n1, severity: warning}
      exp_annotations:
        description: "In the last five minutes, 66.67% of its CPU periods ended throttled. Its CPU limit is 200m. Raise limits.cpu, or let the program run fewer threads at once. Run: kubectl kubepods explain p -n shop"
        runbook_url: "https://github.com/kubepods/kubepods-exporter/blob/main/core/PROBLEMS.md#throttled"
        summary: "Container c of shop/p is slowed down by its CPU limit."
- name: "KubepodsThrottled: an idle container, throttled in three of four periods of the few that ran"
  interval: 1m
  input_series:
  - {series: 'kubepods_container_cpu_periods_total{job="kubepods-exporter", instance="n1", namespace="shop", pod="p", container="c"}', values: '0+8x60'}
  - {series: 'kubepods_container_cpu_limit_period_seconds{job="kubepods-exporter", instance="n1", namespace="shop", pod="p", container="c"}', values: '0.1+0x60'}
  - {series: 'kubepods_container_cpu_throttled_periods_total{job="kubepods-exporter", instance="n1", namespace="shop", pod="p", container="c"}', values: '0+6x60'}
  - {series: 'kubepods_container_cpu_stalled_seconds_total{job="kubepods-exporter", instance="n1", namespace="shop", pod="p", container="c"}', values: '0+0.4x60'}
  - {series: 'kubepods_container_cpu_usage_seconds_total{job="kubepods-exporter", instance="n1", namespace="shop", pod="p", container="c"}', values: '0+0.1x60'}
  - {series: 'kubepods_container_cpu_effective_limit_cores{job="kubepods-exporter", instance="n1", namespace="shop", pod="p", container="c"}', values: '0.2+0x60'}
  - {series: 'kubepods_container_start_time_seconds{job="kubepods-exporter", instance="n1", namespace="shop", pod="p", container="c"}', values: '-10000+0x60'}
  alert_rule_test:
  - {alertname: KubepodsThrottled, eval_time: 30m, exp_alerts: []}
- name: "KubepodsThrottled: an idle container whose few periods hold many threads up"
  interval: 1m
  input_series:
  - {series: 'kubepods_container_cpu_periods_total{job="kubepods-exporter", instance="n1", namespace="shop", pod="p", container="c"}', values: '0+8x60'}
  - {series: 'kubepods_container_cpu_limit_period_seconds{job="kubepods-exporter", instance="n1", namespace="shop", pod="p", container="c"}', values: '0.1+0x60'}
  - {series: 'kubepods_container_cpu_throttled_periods_total{job="kubepods-exporter", instance="n1", namespace="shop", pod="p", container="c"}', values: '0+6x60'}
  - {series: 'kubepods_container_cpu_stalled_seconds_total{job="kubepods-exporter", instance="n1", namespace="shop", pod="p", container="c"}', values: '0+20x60'}
  - {series: 'kubepods_container_cpu_usage_seconds_total{job="kubepods-exporter", instance="n1", namespace="shop", pod="p", container="c"}', values: '0+4x60'}
  - {series: 'kubepods_container_cpu_effective_limit_cores{job="kubepods-exporter", instance="n1", namespace="shop", pod="p", container="c"}', values: '0.2+0x60'}
  - {series: 'kubepods_container_start_time_seconds{job="kubepods-exporter", instance="n1", namespace="shop", pod="p", container="c"}', values: '-10000+0x60'}
  alert_rule_test:
  - {alertname: KubepodsThrottled, eval_time: 30m, exp_alerts: []}
- name: "KubepodsThrottled: a hundredth of the periods of 10 ms, which hold many threads up"
  interval: 1m
  input_series:
  - {series: 'kubepods_container_cpu_periods_total{job="kubepods-exporter", instance="n1", namespace="shop", pod="p", container="c"}', values: '0+66x60'}
  - {series: 'kubepods_container_cpu_limit_period_seconds{job="kubepods-exporter", instance="n1", namespace="shop", pod="p", container="c"}', values: '0.01+0x60'}
  - {series: 'kubepods_container_cpu_throttled_periods_total{job="kubepods-exporter", instance="n1", namespace="shop", pod="p", container="c"}', values: '0+50x60'}
  - {series: 'kubepods_container_cpu_stalled_seconds_total{job="kubepods-exporter", instance="n1", namespace="shop", pod="p", container="c"}', values: '0+20x60'}
  - {series: 'kubepods_container_cpu_usage_seconds_total{job="kubepods-exporter", instance="n1", namespace="shop", pod="p", container="c"}', values: '0+4x60'}
  - {series: 'kubepods_container_cpu_effective_limit_cores{job="kubepods-exporter", instance="n1", namespace="shop", pod="p", container="c"}', values: '0.2+0x60'}
  - {series: 'kubepods_container_start_time_seconds{job="kubepods-exporter", instance="n1", namespace="shop", pod="p", container="c"}', values: '-10000+0x60'}
  alert_rule_test:
  - {alertname: KubepodsThrottled, eval_time: 30m, exp_alerts: []}
- name: "KubepodsThrottled: throttled often, for a millisecond each time"
  interval: 1m
  input_series:
  - {series: 'kubepods_container_cpu_periods_total{job="kubepods-exporter", instance="n1", namespace="shop", pod="p", container="c"}', values: '0+600x60'}
  - {series: 'kubepods_container_cpu_limit_period_seconds{job="kubepods-exporter", instance="n1", namespace="shop", pod="p", container="c"}', values: '0.1+0x60'}
  - {series: 'kubepods_container_cpu_throttled_periods_total{job="kubepods-exporter", instance="n1", namespace="shop", pod="p", container="c"}', values: '0+400x60'}
  - {series: 'kubepods_container_cpu_stalled_seconds_total{job="kubepods-exporter", instance="n1", namespace="shop", pod="p", container="c"}', values: '0+2x60'}
  - {series: 'kubepods_container_cpu_usage_seconds_total{job="kubepods-exporter", instance="n1", namespace="shop", pod="p", container="c"}', values: '0+4x60'}
  - {series: 'kubepods_container_cpu_effective_limit_cores{job="kubepods-exporter", instance="n1", namespace="shop", pod="p", container="c"}', values: '0.2+0x60'}
  - {series: 'kubepods_container_start_time_seconds{job="kubepods-exporter", instance="n1", namespace="shop", pod="p", container="c"}', values: '-10000+0x60'}
  alert_rule_test:
  - {alertname: KubepodsThrottled, eval_time: 30m, exp_alerts: []}
- name: "KubepodsThrottled: throttled often, hardly using its limit"
  interval: 1m
  input_series:
  - {series: 'kubepods_container_cpu_periods_total{job="kubepods-exporter", instance="n1", namespace="shop", pod="p", container="c"}', values: '0+600x60'}
  - {series: 'kubepods_container_cpu_limit_period_seconds{job="kubepods-exporter", instance="n1", namespace="shop", pod="p", container="c"}', values: '0.1+0x60'}
  - {series: 'kubepods_container_cpu_throttled_periods_total{job="kubepods-exporter", instance="n1", namespace="shop", pod="p", container="c"}', values: '0+400x60'}
  - {series: 'kubepods_container_cpu_stalled_seconds_total{job="kubepods-exporter", instance="n1", namespace="shop", pod="p", container="c"}', values: '0+20x60'}
  - {series: 'kubepods_container_cpu_usage_seconds_total{job="kubepods-exporter", instance="n1", namespace="shop", pod="p", container="c"}', values: '0+1x60'}
  - {series: 'kubepods_container_cpu_effective_limit_cores{job="kubepods-exporter", instance="n1", namespace="shop", pod="p", container="c"}', values: '0.2+0x60'}
  - {series: 'kubepods_container_start_time_seconds{job="kubepods-exporter", instance="n1", namespace="shop", pod="p", container="c"}', values: '-10000+0x60'}
  alert_rule_test:
  - {alertname: KubepodsThrottled, eval_time: 30m, exp_alerts: []}
- name: "KubepodsThrottled: stopped in a fifth of its periods"
  interval: 1m
  input_series:
  - {series: 'kubepods_container_cpu_periods_total{job="kubepods-exporter", instance="n1", namespace="shop", pod="p", container="c"}', values: '0+600x60'}
  - {series: 'kubepods_container_cpu_limit_period_seconds{job="kubepods-exporter", instance="n1", namespace="shop", pod="p", container="c"}', values: '0.1+0x60'}
  - {series: 'kubepods_container_cpu_throttled_periods_total{job="kubepods-exporter", instance="n1", namespace="shop", pod="p", container="c"}', values: '0+120x60'}
  - {series: 'kubepods_container_cpu_stalled_seconds_total{job="kubepods-exporter", instance="n1", namespace="shop", pod="p", container="c"}', values: '0+20x60'}
  - {series: 'kubepods_container_cpu_usage_seconds_total{job="kubepods-exporter", instance="n1", namespace="shop", pod="p", container="c"}', values: '0+4x60'}
  - {series: 'kubepods_container_cpu_effective_limit_cores{job="kubepods-exporter", instance="n1", namespace="shop", pod="p", container="c"}', values: '0.2+0x60'}
  - {series: 'kubepods_container_start_time_seconds{job="kubepods-exporter", instance="n1", namespace="shop", pod="p", container="c"}', values: '-10000+0x60'}
  alert_rule_test:
  - {alertname: KubepodsThrottled, eval_time: 30m, exp_alerts: []}
- name: "KubepodsThrottled: a container that warms up for twelve minutes"
  interval: 1m
  input_series:
  - {series: 'kubepods_container_cpu_periods_total{job="kubepods-exporter", instance="n1", namespace="shop", pod="p", container="c"}', values: '0+600x60'}
  - {series: 'kubepods_container_cpu_limit_period_seconds{job="kubepods-exporter", instance="n1", namespace="shop", pod="p", container="c"}', values: '0.1+0x60'}
  - {series: 'kubepods_container_cpu_usage_seconds_total{job="kubepods-exporter", instance="n1", namespace="shop", pod="p", container="c"}', values: '0+4x60'}
  - {series: 'kubepods_container_cpu_effective_limit_cores{job="kubepods-exporter", instance="n1", namespace="shop", pod="p", container="c"}', values: '0.2+0x60'}
  - {series: 'kubepods_container_cpu_throttled_periods_total{job="kubepods-exporter", instance="n1", namespace="shop", pod="p", container="c"}', values: '0+400x12 4800+0x48'}
  - {series: 'kubepods_container_cpu_stalled_seconds_total{job="kubepods-exporter", instance="n1", namespace="shop", pod="p", container="c"}', values: '0+20x12 240+0x48'}
  - {series: 'kubepods_container_start_time_seconds{job="kubepods-exporter", instance="n1", namespace="shop", pod="p", container="c"}', values: '0+0x60'}
  alert_rule_test:
  - {alertname: KubepodsThrottled, eval_time: 14m, exp_alerts: []}
- name: "KubepodsThrottled: a pod that is drained away before ten minutes are over"
  interval: 1m
  input_series:
  - {series: 'kubepods_container_cpu_periods_total{job="kubepods-exporter", instance="n1", namespace="shop", pod="p", container="c"}', values: '0+600x9'}
  - {series: 'kubepods_container_cpu_limit_period_seconds{job="kubepods-exporter", instance="n1", namespace="shop", pod="p", container="c"}', values: '0.1+0x9'}
  - {series: 'kubepods_container_cpu_throttled_periods_total{job="kubepods-exporter", instance="n1", namespace="shop", pod="p", container="c"}', values: '0+400x9'}
  - {series: 'kubepods_container_cpu_stalled_seconds_total{job="kubepods-exporter", instance="n1", namespace="shop", pod="p", container="c"}', values: '0+20x9'}
  - {series: 'kubepods_container_cpu_usage_seconds_total{job="kubepods-exporter", instance="n1", namespace="shop", pod="p", container="c"}', values: '0+4x9'}
  - {series: 'kubepods_container_cpu_effective_limit_cores{job="kubepods-exporter", instance="n1", namespace="shop", pod="p", container="c"}', values: '0.2+0x9'}
  - {series: 'kubepods_container_start_time_seconds{job="kubepods-exporter", instance="n1", namespace="shop", pod="p", container="c"}', values: '-10000+0x9'}
  alert_rule_test:
  - {alertname: KubepodsThrottled, eval_time: 9m, exp_alerts: []}
- name: "KubepodsThrottledInBursts: two seconds of each minute, though few periods on average"
  interval: 1m
  input_series:
  - {series: 'kubepods_container_cpu_throttle_tick_ratio_count{job="kubepods-exporter", instance="n1", namespace="shop", pod="p", container="c"}', values: '0+55x120'}
  - {series: 'kubepods_container_cpu_throttle_tick_ratio_bucket{job="kubepods-exporter", instance="n1", namespace="shop", pod="p", container="c", le="0.5"}', values: '0+53x120'}
  - {series: 'kubepods_container_cpu_periods_total{job="kubepods-exporter", instance="n1", namespace="shop", pod="p", container="c"}', values: '0+600x120'}
  - {series: 'kubepods_container_cpu_limit_period_seconds{job="kubepods-exporter", instance="n1", namespace="shop", pod="p", container="c"}', values: '0.1+0x120'}
  - {series: 'kubepods_container_cpu_throttled_periods_total{job="kubepods-exporter", instance="n1", namespace="shop", pod="p", container="c"}', values: '0+20x120'}
  - {series: 'kubepods_container_cpu_stalled_seconds_total{job="kubepods-exporter", instance="n1", namespace="shop", pod="p", container="c"}', values: '0+1x120'}
  - {series: 'kubepods_container_cpu_usage_seconds_total{job="kubepods-exporter", instance="n1", namespace="shop", pod="p", container="c"}', values: '0+4x120'}
  - {series: 'kubepods_container_cpu_effective_limit_cores{job="kubepods-exporter", instance="n1", namespace="shop", pod="p", container="c"}', values: '0.2+0x120'}
  - {series: 'kubepods_container_start_time_seconds{job="kubepods-exporter", instance="n1", namespace="shop", pod="p", container="c"}', values: '-10000+0x120'}
  alert_rule_test:
  - alertname: KubepodsThrottledInBursts
    eval_time: 100m
    exp_alerts:
    - exp_labels: {namespace: shop, pod: p, container: c, job: kubepods-exporter, instance: n1, severity: info}
      exp_annotations:
        description: "Most CPU periods ended throttled in 120 seconds of the last hour, although few did on average. Its CPU limit is 200m. Raise limits.cpu until it covers the bursts. The request can stay. Run: kubectl kubepods explain p -n shop"
        runbook_url: "https://github.com/kubepods/kubepods-exporter/blob/main/core/PROBLEMS.md#throttled_in_bursts"
        summary: "Container c of shop/p is throttled in bursts."
- name: "KubepodsThrottledInBursts: half a second of each minute"
  interval: 1m
  input_series:
  - {series: 'kubepods_container_cpu_throttle_tick_ratio_count{job="kubepods-exporter", instance="n1", namespace="shop", pod="p", container="c"}', values: '0+55x120'}
  - {series: 'kubepods_container_cpu_throttle_tick_ratio_bucket{job="kubepods-exporter", instance="n1", namespace="shop", pod="p", container="c", le="0.5"}', values: '0+54.5x120'}
  - {series: 'kubepods_container_cpu_periods_total{job="kubepods-exporter", instance="n1", namespace="shop", pod="p", container="c"}', values: '0+600x120'}
  - {series: 'kubepods_container_cpu_limit_period_seconds{job="kubepods-exporter", instance="n1", namespace="shop", pod="p", container="c"}', values: '0.1+0x120'}
  - {series: 'kubepods_container_cpu_throttled_periods_total{job="kubepods-exporter", instance="n1", namespace="shop", pod="p", container="c"}', values: '0+20x120'}
  - {series: 'kubepods_container_cpu_stalled_seconds_total{job="kubepods-exporter", instance="n1", namespace="shop", pod="p", container="c"}', values: '0+1x120'}
  - {series: 'kubepods_container_cpu_usage_seconds_total{job="kubepods-exporter", instance="n1", namespace="shop", pod="p", container="c"}', values: '0+4x120'}
  - {series: 'kubepods_container_cpu_effective_limit_cores{job="kubepods-exporter", instance="n1", namespace="shop", pod="p", container="c"}', values: '0.2+0x120'}
  - {series: 'kubepods_container_start_time_seconds{job="kubepods-exporter", instance="n1", namespace="shop", pod="p", container="c"}', values: '-10000+0x120'}
  alert_rule_test:
  - {alertname: KubepodsThrottledInBursts, eval_time: 100m, exp_alerts: []}
- name: "KubepodsThrottledInBursts: an idle exporter, throttled in each of four scrapes a minute"
  interval: 1m
  input_series:
  - {series: 'kubepods_container_cpu_throttle_tick_ratio_count{job="kubepods-exporter", instance="n1", namespace="shop", pod="p", container="c"}', values: '0+4x120'}
  - {series: 'kubepods_container_cpu_throttle_tick_ratio_bucket{job="kubepods-exporter", instance="n1", namespace="shop", pod="p", container="c", le="0.5"}', values: '0+0x120'}
  - {series: 'kubepods_container_cpu_periods_total{job="kubepods-exporter", instance="n1", namespace="shop", pod="p", container="c"}', values: '0+40x120'}
  - {series: 'kubepods_container_cpu_limit_period_seconds{job="kubepods-exporter", instance="n1", namespace="shop", pod="p", container="c"}', values: '0.1+0x120'}
  - {series: 'kubepods_container_cpu_throttled_periods_total{job="kubepods-exporter", instance="n1", namespace="shop", pod="p", container="c"}', values: '0+32x120'}
  - {series: 'kubepods_container_cpu_stalled_seconds_total{job="kubepods-exporter", instance="n1", namespace="shop", pod="p", container="c"}', values: '0+2x120'}
  - {series: 'kubepods_container_cpu_usage_seconds_total{job="kubepods-exporter", instance="n1", namespace="shop", pod="p", container="c"}', values: '0+0.4x120'}
  - {series: 'kubepods_container_cpu_effective_limit_cores{job="kubepods-exporter", instance="n1", namespace="shop", pod="p", container="c"}', values: '0.1+0x120'}
  - {series: 'kubepods_container_start_time_seconds{job="kubepods-exporter", instance="n1", namespace="shop", pod="p", container="c"}', values: '-10000+0x120'}
  alert_rule_test:
  - {alertname: KubepodsThrottledInBursts, eval_time: 100m, exp_alerts: []}
- name: "KubepodsThrottledInBursts: an idle exporter that two servers scrape, throttled in every second scrape"
  interval: 1m
  input_series:
  - {series: 'kubepods_container_cpu_throttle_tick_ratio_count{job="kubepods-exporter", instance="n1", namespace="shop", pod="p", container="c"}', values: '0+8x120'}
  - {series: 'kubepods_container_cpu_throttle_tick_ratio_bucket{job="kubepods-exporter", instance="n1", namespace="shop", pod="p", container="c", le="0.5"}', values: '0+4x120'}
  - {series: 'kubepods_container_cpu_periods_total{job="kubepods-exporter", instance="n1", namespace="shop", pod="p", container="c"}', values: '0+80x120'}
  - {series: 'kubepods_container_cpu_limit_period_seconds{job="kubepods-exporter", instance="n1", namespace="shop", pod="p", container="c"}', values: '0.1+0x120'}
  - {series: 'kubepods_container_cpu_throttled_periods_total{job="kubepods-exporter", instance="n1", namespace="shop", pod="p", container="c"}', values: '0+32x120'}
  - {series: 'kubepods_container_cpu_stalled_seconds_total{job="kubepods-exporter", instance="n1", namespace="shop", pod="p", container="c"}', values: '0+2x120'}
  - {series: 'kubepods_container_cpu_usage_seconds_total{job="kubepods-exporter", instance="n1", namespace="shop", pod="p", container="c"}', values: '0+0.6x120'}
  - {series: 'kubepods_container_cpu_effective_limit_cores{job="kubepods-exporter", instance="n1", namespace="shop", pod="p", container="c"}', values: '0.1+0x120'}
  - {series: 'kubepods_container_start_time_seconds{job="kubepods-exporter", instance="n1", namespace="shop", pod="p", container="c"}', values: '-10000+0x120'}
  alert_rule_test:
  - {alertname: KubepodsThrottledInBursts, eval_time: 100m, exp_alerts: []}
- name: "KubepodsThrottledInBursts: sustained throttling is the other alert"
  interval: 1m
  input_series:
  - {series: 'kubepods_container_cpu_throttle_tick_ratio_count{job="kubepods-exporter", instance="n1", namespace="shop", pod="p", container="c"}', values: '0+55x120'}
  - {series: 'kubepods_container_cpu_throttle_tick_ratio_bucket{job="kubepods-exporter", instance="n1", namespace="shop", pod="p", container="c", le="0.5"}', values: '0+25x120'}
  - {series: 'kubepods_container_cpu_periods_total{job="kubepods-exporter", instance="n1", namespace="shop", pod="p", container="c"}', values: '0+600x120'}
  - {series: 'kubepods_container_cpu_limit_period_seconds{job="kubepods-exporter", instance="n1", namespace="shop", pod="p", container="c"}', values: '0.1+0x120'}
  - {series: 'kubepods_container_cpu_throttled_periods_total{job="kubepods-exporter", instance="n1", namespace="shop", pod="p", container="c"}', values: '0+400x120'}
  - {series: 'kubepods_container_cpu_stalled_seconds_total{job="kubepods-exporter", instance="n1", namespace="shop", pod="p", container="c"}', values: '0+1x120'}
  - {series: 'kubepods_container_cpu_usage_seconds_total{job="kubepods-exporter", instance="n1", namespace="shop", pod="p", container="c"}', values: '0+4x120'}
  - {series: 'kubepods_container_cpu_effective_limit_cores{job="kubepods-exporter", instance="n1", namespace="shop", pod="p", container="c"}', values: '0.2+0x120'}
  - {series: 'kubepods_container_start_time_seconds{job="kubepods-exporter", instance="n1", namespace="shop", pod="p", container="c"}', values: '-10000+0x120'}
  alert_rule_test:
  - {alertname: KubepodsThrottledInBursts, eval_time: 100m, exp_alerts: []}
- name: "KubepodsThrottledInBursts: without classic buckets"
  interval: 1m
  input_series:
  - {series: 'kubepods_container_cpu_throttle_ticks_total{job="kubepods-exporter", instance="n1", namespace="shop", pod="p", container="c", throttled="most"}', values: '0+2x120'}
  - {series: 'kubepods_container_cpu_throttle_ticks_total{job="kubepods-exporter", instance="n1", namespace="shop", pod="p", container="c", throttled="few"}', values: '0+53x120'}
  alert_rule_test:
  - alertname: KubepodsThrottledInBursts
    eval_time: 100m
    exp_alerts:
    - exp_labels: {job: kubepods-exporter, instance: n1, namespace: shop, pod: p, container: c, severity: info}
      exp_annotations:
        description: "Most CPU periods ended throttled in 120 seconds of the last hour, although few did on average. Raise limits.cpu until it covers the bursts. The request can stay. Run: kubectl kubepods explain p -n shop"
        runbook_url: "https://github.com/kubepods/kubepods-exporter/blob/main/core/PROBLEMS.md#throttled_in_bursts"
        summary: "Container c of shop/p is throttled in bursts."
- name: "KubepodsThrottledInBursts: without classic buckets, and hardly any calm seconds"
  interval: 1m
  input_series:
  - {series: 'kubepods_container_cpu_throttle_ticks_total{job="kubepods-exporter", instance="n1", namespace="shop", pod="p", container="c", throttled="most"}', values: '0+2x120'}
  - {series: 'kubepods_container_cpu_throttle_ticks_total{job="kubepods-exporter", instance="n1", namespace="shop", pod="p", container="c", throttled="few"}', values: '0+1x120'}
  alert_rule_test:
  - {alertname: KubepodsThrottledInBursts, eval_time: 100m, exp_alerts: []}
- name: "KubepodsThrottledInBursts: one alert with buckets and counters"
  interval: 1m
  input_series:
  - {series: 'kubepods_container_cpu_throttle_ticks_total{job="kubepods-exporter", instance="n1", namespace="shop", pod="p", container="c", throttled="most"}', values: '0+2x120'}
  - {series: 'kubepods_container_cpu_throttle_ticks_total{job="kubepods-exporter", instance="n1", namespace="shop", pod="p", container="c", throttled="few"}', values: '0+53x120'}
  - {series: 'kubepods_container_cpu_throttle_tick_ratio_count{job="kubepods-exporter", instance="n1", namespace="shop", pod="p", container="c"}', values: '0+55x120'}
  - {series: 'kubepods_container_cpu_throttle_tick_ratio_bucket{job="kubepods-exporter", instance="n1", namespace="shop", pod="p", container="c", le="0.5"}', values: '0+53x120'}
  alert_rule_test:
  - alertname: KubepodsThrottledInBursts
    eval_time: 100m
    exp_alerts:
    - exp_labels: {job: kubepods-exporter, instance: n1, namespace: shop, pod: p, container: c, severity: info}
      exp_annotations:
        description: "Most CPU periods ended throttled in 120 seconds of the last hour, although few did on average. Raise limits.cpu until it covers the bursts. The request can stay. Run: kubectl kubepods explain p -n shop"
        runbook_url: "https://github.com/kubepods/kubepods-exporter/blob/main/core/PROBLEMS.md#throttled_in_bursts"
        summary: "Container c of shop/p is throttled in bursts."
- name: "KubepodsThrottledInBursts: in its first hour"
  interval: 1m
  input_series:
  - {series: 'kubepods_container_cpu_throttle_tick_ratio_count{job="kubepods-exporter", instance="n1", namespace="shop", pod="p", container="c"}', values: '0+55x120'}
  - {series: 'kubepods_container_cpu_throttle_tick_ratio_bucket{job="kubepods-exporter", instance="n1", namespace="shop", pod="p", container="c", le="0.5"}', values: '0+35x120'}
  - {series: 'kubepods_container_cpu_periods_total{job="kubepods-exporter", instance="n1", namespace="shop", pod="p", container="c"}', values: '0+600x120'}
  - {series: 'kubepods_container_cpu_limit_period_seconds{job="kubepods-exporter", instance="n1", namespace="shop", pod="p", container="c"}', values: '0.1+0x120'}
  - {series: 'kubepods_container_cpu_throttled_periods_total{job="kubepods-exporter", instance="n1", namespace="shop", pod="p", container="c"}', values: '0+20x120'}
  - {series: 'kubepods_container_cpu_stalled_seconds_total{job="kubepods-exporter", instance="n1", namespace="shop", pod="p", container="c"}', values: '0+1x120'}
  - {series: 'kubepods_container_cpu_usage_seconds_total{job="kubepods-exporter", instance="n1", namespace="shop", pod="p", container="c"}', values: '0+4x120'}
  - {series: 'kubepods_container_cpu_effective_limit_cores{job="kubepods-exporter", instance="n1", namespace="shop", pod="p", container="c"}', values: '0.2+0x120'}
  - {series: 'kubepods_container_start_time_seconds{job="kubepods-exporter", instance="n1", namespace="shop", pod="p", container="c"}', values: '3000+0x120'}
  alert_rule_test:
  - {alertname: KubepodsThrottledInBursts, eval_time: 100m, exp_alerts: []}
- name: "KubepodsOom: two containers of a pod at one limit: one alert"
  interval: 1m
  input_series:
  - {series: 'kubepods_container_oom_incidents_total{job="kubepods-exporter", instance="n1", namespace="shop", pod="p", container="c", cause="container_limit"}', values: '0+0x120'}
  - {series: 'kubepods_container_oom_incidents_total{job="kubepods-exporter", instance="n1", namespace="shop", pod="p", container="c", cause="pod_limit"}', values: '0x20 1x100'}
  - {series: 'kubepods_container_oom_incidents_total{job="kubepods-exporter", instance="n1", namespace="shop", pod="p", container="c", cause="node"}', values: '0+0x120'}
  - {series: 'kubepods_pod_unattributed_oom_incidents_total{job="kubepods-exporter", instance="n1", namespace="shop", pod="p", cause="container_limit"}', values: '0+0x120'}
  - {series: 'kubepods_pod_unattributed_oom_incidents_total{job="kubepods-exporter", instance="n1", namespace="shop", pod="p", cause="pod_limit"}', values: '0+0x120'}
  - {series: 'kubepods_pod_unattributed_oom_incidents_total{job="kubepods-exporter", instance="n1", namespace="shop", pod="p", cause="node"}', values: '0+0x120'}
  - {series: 'kubepods_container_oom_incidents_total{job="kubepods-exporter", instance="n1", namespace="shop", pod="p", container="d", cause="pod_limit"}', values: '0x20 1x100'}
  alert_rule_test:
  - alertname: KubepodsOom
    eval_time: 25m
    exp_alerts:
    - exp_labels: {namespace: shop, pod: p, job: kubepods-exporter, instance: n1, cause: pod_limit, severity: warning}
      exp_annotations:
        description: "OOMs in the last 15 minutes: at least 2. Raise spec.resources.limits.memory. If the pod has none, raise the containers' limits.memory. Run: kubectl kubepods explain p -n shop"
        runbook_url: "https://github.com/kubepods/kubepods-exporter/blob/main/core/PROBLEMS.md#oom_killed"
        summary: "Pod shop/p ran out of memory (pod_limit)."
- name: "KubepodsOom: one that no container can be named for"
  interval: 1m
  input_series:
  - {series: 'kubepods_container_oom_incidents_total{job="kubepods-exporter", instance="n1", namespace="shop", pod="p", container="c", cause="container_limit"}', values: '0+0x120'}
  - {series: 'kubepods_container_oom_incidents_total{job="kubepods-exporter", instance="n1", namespace="shop", pod="p", container="c", cause="pod_limit"}', values: '0+0x120'}
  - {series: 'kubepods_container_oom_incidents_total{job="kubepods-exporter", instance="n1", namespace="shop", pod="p", container="c", cause="node"}', values: '0+0x120'}
  - {series: 'kubepods_pod_unattributed_oom_incidents_total{job="kubepods-exporter", instance="n1", namespace="shop", pod="p", cause="pod_limit"}', values: '0+0x120'}
  - {series: 'kubepods_pod_unattributed_oom_incidents_total{job="kubepods-exporter", instance="n1", namespace="shop", pod="p", cause="node"}', values: '0+0x120'}
  - {series: 'kubepods_pod_unattributed_oom_incidents_total{job="kubepods-exporter", instance="n1", namespace="shop", pod="p", cause="container_limit"}', values: '0x20 1x100'}
  alert_rule_test:
  - alertname: KubepodsOom
    eval_time: 25m
    exp_alerts:
    - exp_labels: {namespace: shop, pod: p, job: kubepods-exporter, instance: n1, cause: container_limit, severity: warning}
      exp_annotations:
        description: "OOMs in the last 15 minutes: at least 1. Raise limits.memory, or find out what fills the memory. Run: kubectl kubepods explain p -n shop"
        runbook_url: "https://github.com/kubepods/kubepods-exporter/blob/main/core/PROBLEMS.md#oom_killed"
        summary: "Pod shop/p ran out of memory (container_limit)."
- name: "KubepodsOom: one OOM of a child long ago"
  interval: 1m
  input_series:
  - {series: 'kubepods_container_oom_incidents_total{job="kubepods-exporter", instance="n1", namespace="shop", pod="p", container="c", cause="container_limit"}', values: '0x5 1x115'}
  - {series: 'kubepods_container_oom_incidents_total{job="kubepods-exporter", instance="n1", namespace="shop", pod="p", container="c", cause="pod_limit"}', values: '0+0x120'}
  - {series: 'kubepods_container_oom_incidents_total{job="kubepods-exporter", instance="n1", namespace="shop", pod="p", container="c", cause="node"}', values: '0+0x120'}
  - {series: 'kubepods_pod_unattributed_oom_incidents_total{job="kubepods-exporter", instance="n1", namespace="shop", pod="p", cause="container_limit"}', values: '0+0x120'}
  - {series: 'kubepods_pod_unattributed_oom_incidents_total{job="kubepods-exporter", instance="n1", namespace="shop", pod="p", cause="pod_limit"}', values: '0+0x120'}
  - {series: 'kubepods_pod_unattributed_oom_incidents_total{job="kubepods-exporter", instance="n1", namespace="shop", pod="p", cause="node"}', values: '0+0x120'}
  alert_rule_test:
  - {alertname: KubepodsOom, eval_time: 60m, exp_alerts: []}
- name: "KubepodsOom: one before the agent looked"
  interval: 1m
  input_series:
  - {series: 'kubepods_container_oom_incidents_total{job="kubepods-exporter", instance="n1", namespace="shop", pod="p", container="c", cause="container_limit"}', values: '7+0x120'}
  - {series: 'kubepods_container_oom_incidents_total{job="kubepods-exporter", instance="n1", namespace="shop", pod="p", container="c", cause="pod_limit"}', values: '0+0x120'}
  - {series: 'kubepods_container_oom_incidents_total{job="kubepods-exporter", instance="n1", namespace="shop", pod="p", container="c", cause="node"}', values: '0+0x120'}
  - {series: 'kubepods_pod_unattributed_oom_incidents_total{job="kubepods-exporter", instance="n1", namespace="shop", pod="p", cause="container_limit"}', values: '0+0x120'}
  - {series: 'kubepods_pod_unattributed_oom_incidents_total{job="kubepods-exporter", instance="n1", namespace="shop", pod="p", cause="pod_limit"}', values: '0+0x120'}
  - {series: 'kubepods_pod_unattributed_oom_incidents_total{job="kubepods-exporter", instance="n1", namespace="shop", pod="p", cause="node"}', values: '0+0x120'}
  alert_rule_test:
  - {alertname: KubepodsOom, eval_time: 10m, exp_alerts: []}
- name: "KubepodsOom: an OOM of the node is the node's alert"
  interval: 1m
  input_series:
  - {series: 'kubepods_container_oom_incidents_total{job="kubepods-exporter", instance="n1", namespace="shop", pod="p", container="c", cause="container_limit"}', values: '0+0x120'}
  - {series: 'kubepods_container_oom_incidents_total{job="kubepods-exporter", instance="n1", namespace="shop", pod="p", container="c", cause="pod_limit"}', values: '0+0x120'}
  - {series: 'kubepods_container_oom_incidents_total{job="kubepods-exporter", instance="n1", namespace="shop", pod="p", container="c", cause="node"}', values: '0x20 1x100'}
  - {series: 'kubepods_pod_unattributed_oom_incidents_total{job="kubepods-exporter", instance="n1", namespace="shop", pod="p", cause="container_limit"}', values: '0+0x120'}
  - {series: 'kubepods_pod_unattributed_oom_incidents_total{job="kubepods-exporter", instance="n1", namespace="shop", pod="p", cause="pod_limit"}', values: '0+0x120'}
  - {series: 'kubepods_pod_unattributed_oom_incidents_total{job="kubepods-exporter", instance="n1", namespace="shop", pod="p", cause="node"}', values: '0+0x120'}
  alert_rule_test:
  - {alertname: KubepodsOom, eval_time: 25m, exp_alerts: []}
- name: "KubepodsOom: before the first scrape of a pod, which is then deleted"
  interval: 1m
  input_series:
  - {series: 'kubepods_container_oom_incidents_total{job="kubepods-exporter", instance="n1", namespace="shop", pod="p", container="c", cause="container_limit"}', values: '_x20 1x5 stale'}
  - {series: 'kubepods_container_oom_last_timestamp_seconds{job="kubepods-exporter", instance="n1", namespace="shop", pod="p", container="c", cause="container_limit"}', values: '_x20 1190x5 stale'}
  alert_rule_test:
  - alertname: KubepodsOom
    eval_time: 34m
    exp_alerts:
    - exp_labels: {job: kubepods-exporter, instance: n1, namespace: shop, pod: p, cause: container_limit, severity: warning}
      exp_annotations:
        description: "OOMs in the last 15 minutes: at least 1. Container c hit its memory limit. Raise limits.memory, or find out what fills the memory. Run: kubectl kubepods explain p -n shop"
        runbook_url: "https://github.com/kubepods/kubepods-exporter/blob/main/core/PROBLEMS.md#oom_killed"
        summary: "Pod shop/p ran out of memory (container_limit)."
  - {alertname: KubepodsOom, eval_time: 19m, exp_alerts: []}
  - {alertname: KubepodsOom, eval_time: 35m, exp_alerts: []}
- name: "KubepodsOom: before the first scrape, without a container"
  interval: 1m
  input_series:
  - {series: 'kubepods_pod_unattributed_oom_incidents_total{job="kubepods-exporter", instance="n1", namespace="shop", pod="p", cause="container_limit"}', values: '_x20 1x5 stale'}
  - {series: 'kubepods_pod_unattributed_oom_last_timestamp_seconds{job="kubepods-exporter", instance="n1", namespace="shop", pod="p", cause="container_limit"}', values: '_x20 1190x5 stale'}
  alert_rule_test:
  - alertname: KubepodsOom
    eval_time: 20m
    exp_alerts:
    - exp_labels: {job: kubepods-exporter, instance: n1, namespace: shop, pod: p, cause: container_limit, severity: warning}
      exp_annotations:
        description: "OOMs in the last 15 minutes: at least 1. Raise limits.memory, or find out what fills the memory. Run: kubectl kubepods explain p -n shop"
        runbook_url: "https://github.com/kubepods/kubepods-exporter/blob/main/core/PROBLEMS.md#oom_killed"
        summary: "Pod shop/p ran out of memory (container_limit)."
- name: "KubepodsOom: an old one when Prometheus starts, and after a restart of the agent"
  interval: 1m
  input_series:
  - {series: 'kubepods_container_oom_incidents_total{job="kubepods-exporter", instance="n1", namespace="shop", pod="p", container="c", cause="container_limit"}', values: '_x20 1x5 stale _x20 1x5'}
  - {series: 'kubepods_container_oom_last_timestamp_seconds{job="kubepods-exporter", instance="n1", namespace="shop", pod="p", container="c", cause="container_limit"}', values: '_x20 60x5 stale _x20 60x5'}
  alert_rule_test:
  - {alertname: KubepodsOom, eval_time: 20m, exp_alerts: []}
  - {alertname: KubepodsOom, eval_time: 48m, exp_alerts: []}
- name: "KubepodsNodeOom: before the first scrape of a node"
  interval: 1m
  input_series:
  - {series: 'kubepods_slice_oom_incidents_total{job="kubepods-exporter", instance="n1", slice="kubepods", cause="node"}', values: '_x20 1x5 stale'}
  - {series: 'kubepods_slice_oom_last_timestamp_seconds{job="kubepods-exporter", instance="n1", slice="kubepods", cause="node"}', values: '_x20 1190x5 stale'}
  alert_rule_test:
  - alertname: KubepodsNodeOom
    eval_time: 20m
    exp_alerts:
    - exp_labels: {job: kubepods-exporter, instance: n1, cause: node, severity: critical}
      exp_annotations:
        description: "OOMs in the last 15 minutes, caused by a limit on all pods or by the node's own memory: at least 1. Run: kubectl kubepods incidents -A --node n1"
        runbook_url: "https://github.com/kubepods/kubepods-exporter/blob/main/deploy/rules/README.md#kubepodsnodeoom"
        summary: "Node n1 killed processes of pods that were within their limits (node)."
  - {alertname: KubepodsNodeOom, eval_time: 35m, exp_alerts: []}
- name: "KubepodsNodeOomVictim: names the pod"
  interval: 1m
  input_series:
  - {series: 'kubepods_container_oom_incidents_total{job="kubepods-exporter", instance="n1", namespace="shop", pod="p", container="c", cause="node"}', values: '_x20 1x5 stale'}
  - {series: 'kubepods_container_oom_last_timestamp_seconds{job="kubepods-exporter", instance="n1", namespace="shop", pod="p", container="c", cause="node"}', values: '_x20 1190x5 stale'}
  - {series: 'kubepods_container_oom_incidents_total{job="kubepods-exporter", instance="n1", namespace="shop", pod="p", container="c", cause="container_limit"}', values: '_x20 1x5 stale'}
  - {series: 'kubepods_container_oom_last_timestamp_seconds{job="kubepods-exporter", instance="n1", namespace="shop", pod="p", container="c", cause="container_limit"}', values: '_x20 1190x5 stale'}
  alert_rule_test:
  - alertname: KubepodsNodeOomVictim
    eval_time: 20m
    exp_alerts:
    - exp_labels: {job: kubepods-exporter, instance: n1, namespace: shop, pod: p, cause: node, severity: warning}
      exp_annotations:
        description: "OOMs in the last 15 minutes: at least 1. The pod was within its own limits, but the node had no memory left. Raise requests.memory to what the pods use. A higher limit does not help. Run: kubectl kubepods explain p -n shop"
        runbook_url: "https://github.com/kubepods/kubepods-exporter/blob/main/core/PROBLEMS.md#node_oom_killed"
        summary: "Pod shop/p was OOM-killed because memory was short on n1 (node)."
  - {alertname: KubepodsNodeOomVictim, eval_time: 35m, exp_alerts: []}
- name: "KubepodsOomInUnknownPod: only the slice has it on n1, a pod too on n2"
  interval: 1m
  input_series:
  - {series: 'kubepods_slice_oom_last_timestamp_seconds{instance="n1", slice="kubepods", cause="unknown"}', values: '_x20 1190x30'}
  - {series: 'kubepods_slice_oom_last_timestamp_seconds{instance="n2", slice="kubepods", cause="unknown"}', values: '_x20 1190x30'}
  - {series: 'kubepods_pod_unattributed_oom_last_timestamp_seconds{instance="n2", namespace="shop", pod="p", cause="unknown"}', values: '_x21 1190x4 stale'}
  alert_rule_test:
  - alertname: KubepodsOomInUnknownPod
    eval_time: 34m
    exp_alerts:
    - exp_labels: {instance: n1, severity: warning}
      exp_annotations:
        description: "The pod ended before the agent could read it, and the kernel log does not name it. Run: kubectl kubepods incidents -A --node n1"
        runbook_url: "https://github.com/kubepods/kubepods-exporter/blob/main/deploy/rules/README.md#kubepodsoominunknownpod"
        summary: "An unknown pod on n1 ran out of memory."
  - {alertname: KubepodsOomInUnknownPod, eval_time: 35m, exp_alerts: []}
- name: "KubepodsNodeOom: node_allocatable"
  interval: 1m
  input_series:
  - {series: 'kubepods_slice_oom_incidents_total{job="kubepods-exporter", instance="n1", slice="kubepods", cause="node_allocatable"}', values: '0x20 1x60'}
  - {series: 'kubepods_slice_oom_incidents_total{job="kubepods-exporter", instance="n1", slice="burstable", cause="node_allocatable"}', values: '0x20 1x60'}
  alert_rule_test:
  - alertname: KubepodsNodeOom
    eval_time: 25m
    exp_alerts:
    - exp_labels: {job: kubepods-exporter, instance: n1, cause: node_allocatable, severity: critical}
      exp_annotations:
        description: "OOMs in the last 15 minutes, caused by a limit on all pods or by the node's own memory: at least 1. Run: kubectl kubepods incidents -A --node n1"
        runbook_url: "https://github.com/kubepods/kubepods-exporter/blob/main/deploy/rules/README.md#kubepodsnodeoom"
        summary: "Node n1 killed processes of pods that were within their limits (node_allocatable)."
- name: "KubepodsNodeOom: a container at its own limit"
  interval: 1m
  input_series:
  - {series: 'kubepods_slice_oom_incidents_total{job="kubepods-exporter", instance="n1", slice="kubepods", cause="container_limit"}', values: '0x20 1x60'}
  alert_rule_test:
  - {alertname: KubepodsNodeOom, eval_time: 25m, exp_alerts: []}
- name: "KubepodsNodeOom: an OOM of the node an hour ago"
  interval: 1m
  input_series:
  - {series: 'kubepods_slice_oom_incidents_total{job="kubepods-exporter", instance="n1", slice="kubepods", cause="node"}', values: '0x5 1x90'}
  alert_rule_test:
  - {alertname: KubepodsNodeOom, eval_time: 65m, exp_alerts: []}
- name: "KubepodsReclaiming: at its limit five times a second, standing still for a tenth of the time"
  interval: 1m
  input_series:
  - {series: 'kubepods_pod_memory_events_total{job="kubepods-exporter", instance="n1", namespace="shop", pod="p", event="max"}', values: '0+300x60'}
  - {series: 'kubepods_pod_memory_events_total{job="kubepods-exporter", instance="n1", namespace="shop", pod="p", event="oom"}', values: '0+0x60'}
  - {series: 'kubepods_pod_pressure_stalled_seconds_total{job="kubepods-exporter", instance="n1", namespace="shop", pod="p", resource="memory"}', values: '0+6x60'}
  alert_rule_test:
  - alertname: KubepodsReclaiming
    eval_time: 30m
    exp_alerts:
    - exp_labels: {namespace: shop, pod: p, job: kubepods-exporter, instance: n1, event: max, severity: warning}
      exp_annotations:
        description: "It reaches a memory limit 5 times a second, and waits for memory for more than 5 % of the time. Raise limits.memory, or the pod's limit if that is the one it reaches. Run: kubectl kubepods explain p -n shop"
        runbook_url: "https://github.com/kubepods/kubepods-exporter/blob/main/core/PROBLEMS.md#reclaiming"
        summary: "Pod shop/p is slowed down by its memory limit."
- name: "KubepodsReclaiming: page cache that is given up without anybody waiting"
  interval: 1m
  input_series:
  - {series: 'kubepods_pod_memory_events_total{job="kubepods-exporter", instance="n1", namespace="shop", pod="p", event="max"}', values: '0+300x60'}
  - {series: 'kubepods_pod_memory_events_total{job="kubepods-exporter", instance="n1", namespace="shop", pod="p", event="oom"}', values: '0+0x60'}
  - {series: 'kubepods_pod_pressure_stalled_seconds_total{job="kubepods-exporter", instance="n1", namespace="shop", pod="p", resource="memory"}', values: '0+0.6x60'}
  alert_rule_test:
  - {alertname: KubepodsReclaiming, eval_time: 30m, exp_alerts: []}
- name: "KubepodsReclaiming: one pod is at its limit and another stands still, scraped without honor_labels"
  interval: 1m
  input_series:
  - {series: 'kubepods_pod_memory_events_total{job="kubepods-exporter", instance="n1", namespace="monitoring", pod="agent", exported_namespace="shop", exported_pod="p", event="max"}', values: '0+300x60'}
  - {series: 'kubepods_pod_memory_events_total{job="kubepods-exporter", instance="n1", namespace="monitoring", pod="agent", exported_namespace="shop", exported_pod="p", event="oom"}', values: '0+0x60'}
  - {series: 'kubepods_pod_pressure_stalled_seconds_total{job="kubepods-exporter", instance="n1", namespace="monitoring", pod="agent", exported_namespace="shop", exported_pod="other", resource="memory"}', values: '0+6x60'}
  alert_rule_test:
  - {alertname: KubepodsReclaiming, eval_time: 30m, exp_alerts: []}
- name: "KubepodsReclaiming: pressure of the node, not of a limit"
  interval: 1m
  input_series:
  - {series: 'kubepods_pod_memory_events_total{job="kubepods-exporter", instance="n1", namespace="shop", pod="p", event="max"}', values: '0+0x60'}
  - {series: 'kubepods_pod_memory_events_total{job="kubepods-exporter", instance="n1", namespace="shop", pod="p", event="oom"}', values: '0+0x60'}
  - {series: 'kubepods_pod_pressure_stalled_seconds_total{job="kubepods-exporter", instance="n1", namespace="shop", pod="p", resource="memory"}', values: '0+6x60'}
  - {series: 'kubepods_pod_memory_events_total{job="kubepods-exporter", instance="n1", namespace="shop", pod="p", event="low"}', values: '0+300x60'}
  alert_rule_test:
  - {alertname: KubepodsReclaiming, eval_time: 30m, exp_alerts: []}
- name: "KubepodsMemoryGrows: ten minutes left, and the nearest limit has just changed"
  interval: 1m
  input_series:
  - {series: 'kubepods_container_memory_time_to_limit_seconds{job="kubepods-exporter", instance="n1", namespace="shop", pod="p", container="c", limit="container"}', values: '780 720 660 stale'}
  - {series: 'kubepods_container_memory_time_to_limit_seconds{job="kubepods-exporter", instance="n1", namespace="shop", pod="p", container="c", limit="pod"}', values: '_ _ _ 600 540'}
  alert_rule_test:
  - alertname: KubepodsMemoryGrows
    eval_time: 3m
    exp_alerts:
    - exp_labels: {namespace: shop, pod: p, container: c, job: kubepods-exporter, instance: n1, severity: warning}
      exp_annotations:
        description: "At this rate, it reaches a limit in 10m 0s. That is the limit of the pod. Look for a leak, or for a cache without a bound. A higher limit only delays the kill. Run: kubectl kubepods explain p -n shop"
        runbook_url: "https://github.com/kubepods/kubepods-exporter/blob/main/core/PROBLEMS.md#memory_grows"
        summary: "The memory of container c of shop/p grows steadily."
- name: "KubepodsMemoryGrows: two days left"
  interval: 1m
  input_series:
  - {series: 'kubepods_container_memory_time_to_limit_seconds{job="kubepods-exporter", instance="n1", namespace="shop", pod="p", container="c", limit="container"}', values: '172800-60x60'}
  alert_rule_test:
  - {alertname: KubepodsMemoryGrows, eval_time: 30m, exp_alerts: []}
- name: "KubepodsMemoryGrows: the growth stops after a minute"
  interval: 1m
  input_series:
  - {series: 'kubepods_container_memory_time_to_limit_seconds{job="kubepods-exporter", instance="n1", namespace="shop", pod="p", container="c", limit="container"}', values: '780 720 stale'}
  alert_rule_test:
  - {alertname: KubepodsMemoryGrows, eval_time: 2m, exp_alerts: []}
- name: "KubepodsMemoryNearLimit: no cache left"
  interval: 1m
  input_series:
  - {series: 'kubepods_container_memory_working_set_bytes{job="kubepods-exporter", instance="n1", namespace="shop", pod="p", container="c"}', values: '970+0x60'}
  - {series: 'kubepods_container_memory_limit_bytes{job="kubepods-exporter", instance="n1", namespace="shop", pod="p", container="c"}', values: '1000+0x60'}
  - {series: 'kubepods_container_memory_stat_bytes{job="kubepods-exporter", instance="n1", namespace="shop", pod="p", container="c", type="active_file"}', values: '10+0x60'}
  - {series: 'kubepods_container_memory_stat_bytes{job="kubepods-exporter", instance="n1", namespace="shop", pod="p", container="c", type="inactive_file"}', values: '10+0x60'}
  - {series: 'kubepods_container_memory_stat_bytes{job="kubepods-exporter", instance="n1", namespace="shop", pod="p", container="c", type="anon"}', values: '900+0x60'}
  alert_rule_test:
  - alertname: KubepodsMemoryNearLimit
    eval_time: 30m
    exp_alerts:
    - exp_labels: {namespace: shop, pod: p, container: c, job: kubepods-exporter, instance: n1, severity: warning}
      exp_annotations:
        description: "Its working set is 97% of the limit, and the kernel can free hardly any of it. The limit is 1Mi. Raise limits.memory, or let the program use less. Run: kubectl kubepods explain p -n shop"
        runbook_url: "https://github.com/kubepods/kubepods-exporter/blob/main/core/PROBLEMS.md#memory_near_limit"
        summary: "Container c of shop/p is close to its memory limit."
- name: "KubepodsMemoryNearLimit: much of it is cache in use, which can be given up"
  interval: 1m
  input_series:
  - {series: 'kubepods_container_memory_working_set_bytes{job="kubepods-exporter", instance="n1", namespace="shop", pod="p", container="c"}', values: '970+0x60'}
  - {series: 'kubepods_container_memory_limit_bytes{job="kubepods-exporter", instance="n1", namespace="shop", pod="p", container="c"}', values: '1000+0x60'}
  - {series: 'kubepods_container_memory_stat_bytes{job="kubepods-exporter", instance="n1", namespace="shop", pod="p", container="c", type="active_file"}', values: '300+0x60'}
  - {series: 'kubepods_container_memory_stat_bytes{job="kubepods-exporter", instance="n1", namespace="shop", pod="p", container="c", type="inactive_file"}', values: '10+0x60'}
  - {series: 'kubepods_container_memory_stat_bytes{job="kubepods-exporter", instance="n1", namespace="shop", pod="p", container="c", type="anon"}', values: '900+0x60'}
  alert_rule_test:
  - {alertname: KubepodsMemoryNearLimit, eval_time: 30m, exp_alerts: []}
- name: "KubepodsMemoryNearLimit: nine tenths of the limit"
  interval: 1m
  input_series:
  - {series: 'kubepods_container_memory_working_set_bytes{job="kubepods-exporter", instance="n1", namespace="shop", pod="p", container="c"}', values: '900+0x60'}
  - {series: 'kubepods_container_memory_limit_bytes{job="kubepods-exporter", instance="n1", namespace="shop", pod="p", container="c"}', values: '1000+0x60'}
  - {series: 'kubepods_container_memory_stat_bytes{job="kubepods-exporter", instance="n1", namespace="shop", pod="p", container="c", type="active_file"}', values: '10+0x60'}
  - {series: 'kubepods_container_memory_stat_bytes{job="kubepods-exporter", instance="n1", namespace="shop", pod="p", container="c", type="inactive_file"}', values: '10+0x60'}
  - {series: 'kubepods_container_memory_stat_bytes{job="kubepods-exporter", instance="n1", namespace="shop", pod="p", container="c", type="anon"}', values: '900+0x60'}
  alert_rule_test:
  - {alertname: KubepodsMemoryNearLimit, eval_time: 30m, exp_alerts: []}
- name: "KubepodsNodeNearEviction: two per cent until evictions"
  interval: 1m
  input_series:
  - {series: 'kubepods_node_memory_available_bytes{job="kubepods-exporter", instance="n1"}', values: '300+0x60'}
  - {series: 'kubepods_node_memory_eviction_threshold_bytes{job="kubepods-exporter", instance="n1"}', values: '100+0x60'}
  - {series: 'kubepods_node_memory_capacity_bytes{job="kubepods-exporter", instance="n1"}', values: '10000+0x60'}
  alert_rule_test:
  - alertname: KubepodsNodeNearEviction
    eval_time: 30m
    exp_alerts:
    - exp_labels: {job: kubepods-exporter, instance: n1, severity: warning}
      exp_annotations:
        description: "2% of the node's memory is left before it does. Run: kubectl kubepods top -A --node n1 --sort-by eviction"
        runbook_url: "https://github.com/kubepods/kubepods-exporter/blob/main/deploy/rules/README.md#kubepodsnodeneareviction"
        summary: "The kubelet of n1 will soon evict pods, because memory is short."
- name: "KubepodsNodeNearEviction: the pods use what is allocatable"
  interval: 1m
  input_series:
  - {series: 'kubepods_node_memory_available_bytes{job="kubepods-exporter", instance="n1"}', values: '2000+0x60'}
  - {series: 'kubepods_node_memory_eviction_threshold_bytes{job="kubepods-exporter", instance="n1"}', values: '100+0x60'}
  - {series: 'kubepods_node_memory_until_eviction_bytes{job="kubepods-exporter", instance="n1"}', values: '0+0x60'}
  - {series: 'kubepods_node_memory_capacity_bytes{job="kubepods-exporter", instance="n1"}', values: '8000+0x60'}
  alert_rule_test:
  - alertname: KubepodsNodeNearEviction
    eval_time: 30m
    exp_alerts:
    - exp_labels: {job: kubepods-exporter, instance: n1, severity: warning}
      exp_annotations:
        description: "0% of the node's memory is left before it does. Run: kubectl kubepods top -A --node n1 --sort-by eviction"
        runbook_url: "https://github.com/kubepods/kubepods-exporter/blob/main/deploy/rules/README.md#kubepodsnodeneareviction"
        summary: "The kubelet of n1 will soon evict pods, because memory is short."
- name: "KubepodsNodeNearEviction: five per cent"
  interval: 1m
  input_series:
  - {series: 'kubepods_node_memory_available_bytes{job="kubepods-exporter", instance="n1"}', values: '600+0x60'}
  - {series: 'kubepods_node_memory_eviction_threshold_bytes{job="kubepods-exporter", instance="n1"}', values: '100+0x60'}
  - {series: 'kubepods_node_memory_capacity_bytes{job="kubepods-exporter", instance="n1"}', values: '10000+0x60'}
  alert_rule_test:
  - {alertname: KubepodsNodeNearEviction, eval_time: 30m, exp_alerts: []}
- name: "KubepodsNodeNearEviction: a kubelet that never evicts"
  interval: 1m
  input_series:
  - {series: 'kubepods_node_memory_available_bytes{job="kubepods-exporter", instance="n1"}', values: '10+0x60'}
  - {series: 'kubepods_node_memory_eviction_threshold_bytes{job="kubepods-exporter", instance="n1"}', values: '0+0x60'}
  - {series: 'kubepods_node_memory_capacity_bytes{job="kubepods-exporter", instance="n1"}', values: '10000+0x60'}
  alert_rule_test:
  - {alertname: KubepodsNodeNearEviction, eval_time: 30m, exp_alerts: []}
- name: "KubepodsDrift: for an hour"
  interval: 1m
  input_series:
  - {series: 'kubepods_container_drift{job="kubepods-exporter", instance="n1", namespace="shop", pod="p", container="c", file="cpu.max"}', values: '1+0x60'}
  alert_rule_test:
  - alertname: KubepodsDrift
    eval_time: 45m
    exp_alerts:
    - exp_labels: {namespace: shop, pod: p, container: c, job: kubepods-exporter, instance: n1, file: cpu.max, severity: warning}
      exp_annotations:
        description: "For half an hour, the kernel has been enforcing another value than the spec asks for. Find out what wrote it. A new pod gets the spec's values. Run: kubectl kubepods explain p -n shop"
        runbook_url: "https://github.com/kubepods/kubepods-exporter/blob/main/core/PROBLEMS.md#drift"
        summary: "cpu.max of container c of shop/p differs from the spec."
- name: "KubepodsDrift: of a slice"
  interval: 1m
  input_series:
  - {series: 'kubepods_slice_drift{job="kubepods-exporter", instance="n1", file="cpu.weight", slice="burstable"}', values: '1+0x60'}
  alert_rule_test:
  - alertname: KubepodsDrift
    eval_time: 45m
    exp_alerts:
    - exp_labels: {job: kubepods-exporter, instance: n1, file: cpu.weight, slice: burstable, severity: warning}
      exp_annotations:
        description: "For half an hour, the kernel has been enforcing another value than the spec asks for. Find out what wrote it. Run: kubectl kubepods top -A --node n1"
        runbook_url: "https://github.com/kubepods/kubepods-exporter/blob/main/core/PROBLEMS.md#drift"
        summary: "cpu.weight of slice burstable differs from the spec."
- name: "KubepodsDrift: put right after twenty minutes"
  interval: 1m
  input_series:
  - {series: 'kubepods_container_drift{job="kubepods-exporter", instance="n1", namespace="shop", pod="p", container="c", file="cpu.max"}', values: '1+0x20 0+0x40'}
  alert_rule_test:
  - {alertname: KubepodsDrift, eval_time: 15m, exp_alerts: []}
- name: "KubepodsMemoryProtectionBroken: for an hour"
  interval: 1m
  input_series:
  - {series: 'kubepods_container_finding{job="kubepods-exporter", instance="n1", namespace="shop", pod="p", container="c", finding="memory_protection_broken"}', values: '1+0x60'}
  alert_rule_test:
  - alertname: KubepodsMemoryProtectionBroken
    eval_time: 45m
    exp_alerts:
    - exp_labels: {namespace: shop, pod: p, container: c, job: kubepods-exporter, instance: n1, finding: memory_protection_broken, severity: info}
      exp_annotations:
        description: "The pod or its QoS class protects less memory than the container asks for. Ask the node's operator to give the cgroups above the container at least the same protection. Run: kubectl kubepods explain p -n shop"
        runbook_url: "https://github.com/kubepods/kubepods-exporter/blob/main/core/PROBLEMS.md#memory_protection_broken"
        summary: "memory.min or memory.low of container c of shop/p has no effect."
- name: "KubepodsMemoryProtectionBroken: another finding"
  interval: 1m
  input_series:
  - {series: 'kubepods_container_finding{job="kubepods-exporter", instance="n1", namespace="shop", pod="p", container="c", finding="fractional_cpu_limit"}', values: '1+0x60'}
  alert_rule_test:
  - {alertname: KubepodsMemoryProtectionBroken, eval_time: 45m, exp_alerts: []}
- name: "KubepodsAgentDown: for a quarter of an hour"
  interval: 1m
  input_series:
  - {series: 'up{job="kubepods-exporter", instance="n1"}', values: '1 1 0+0x60'}
  alert_rule_test:
  - alertname: KubepodsAgentDown
    eval_time: 20m
    exp_alerts:
    - exp_labels: {job: kubepods-exporter, instance: n1, severity: warning}
      exp_annotations:
        description: "With --state.file, OOM kills of this time are still counted later. Ratios of throttling are missing."
        runbook_url: "https://github.com/kubepods/kubepods-exporter/blob/main/deploy/rules/README.md#kubepodsagentdown"
        summary: "The agent of n1 cannot be scraped."
- name: "KubepodsAgentDown: as a PodMonitor names it"
  interval: 1m
  input_series:
  - {series: 'up{job="monitoring/kubepods-exporter", instance="n1"}', values: '0+0x60'}
  alert_rule_test:
  - alertname: KubepodsAgentDown
    eval_time: 20m
    exp_alerts:
    - exp_labels: {job: monitoring/kubepods-exporter, instance: n1, severity: warning}
      exp_annotations:
        description: "With --state.file, OOM kills of this time are still counted later. Ratios of throttling are missing."
        runbook_url: "https://github.com/kubepods/kubepods-exporter/blob/main/deploy/rules/README.md#kubepodsagentdown"
        summary: "The agent of n1 cannot be scraped."
- name: "KubepodsAgentDown: a rollout, and a node that is gone"
  interval: 1m
  input_series:
  - {series: 'up{job="kubepods-exporter", instance="n1"}', values: '1 1 0+0x3 1+0x50'}
  - {series: 'up{job="kubepods-exporter", instance="n2"}', values: '1+0x10 0+0x5'}
  alert_rule_test:
  - {alertname: KubepodsAgentDown, eval_time: 5m, exp_alerts: []}
- name: "KubepodsAgentBlind: without names"
  interval: 1m
  input_series:
  - {series: 'kubepods_agent_pod_watch_up{job="kubepods-exporter", instance="n1"}', values: '1 1 0+0x60'}
  alert_rule_test:
  - alertname: KubepodsAgentBlind
    eval_time: 30m
    exp_alerts:
    - exp_labels: {job: kubepods-exporter, instance: n1, severity: warning}
      exp_annotations:
        description: "It gets no names from the API server, has lost the kernel log, has no memory for all containers, or runs in its own cgroup namespace. Its log says which."
        runbook_url: "https://github.com/kubepods/kubepods-exporter/blob/main/deploy/rules/README.md#kubepodsagentblind"
        summary: "The agent of n1 does not see everything on its node."
- name: "KubepodsAgentBlind: the kernel log is gone"
  interval: 1m
  input_series:
  - {series: 'kubepods_agent_kmsg_up{job="kubepods-exporter", instance="n1"}', values: '1 1 0+0x60'}
  alert_rule_test:
  - alertname: KubepodsAgentBlind
    eval_time: 30m
    exp_alerts:
    - exp_labels: {job: kubepods-exporter, instance: n1, severity: warning}
      exp_annotations:
        description: "It gets no names from the API server, has lost the kernel log, has no memory for all containers, or runs in its own cgroup namespace. Its log says which."
        runbook_url: "https://github.com/kubepods/kubepods-exporter/blob/main/deploy/rules/README.md#kubepodsagentblind"
        summary: "The agent of n1 does not see everything on its node."
- name: "KubepodsAgentBlind: the kernel log has been gone for more than a day"
  interval: 1m
  input_series:
  - {series: 'kubepods_agent_kmsg_up{job="kubepods-exporter", instance="n1"}', values: '1 1 0+0x1700'}
  alert_rule_test:
  - alertname: KubepodsAgentBlind
    eval_time: 27h
    exp_alerts:
    - exp_labels: {job: kubepods-exporter, instance: n1, severity: warning}
      exp_annotations:
        description: "It gets no names from the API server, has lost the kernel log, has no memory for all containers, or runs in its own cgroup namespace. Its log says which."
        runbook_url: "https://github.com/kubepods/kubepods-exporter/blob/main/deploy/rules/README.md#kubepodsagentblind"
        summary: "The agent of n1 does not see everything on its node."
- name: "KubepodsAgentBlind: a level of privilege without the kernel log, and a watch that is made anew"
  interval: 1m
  input_series:
  - {series: 'kubepods_agent_kmsg_up{job="kubepods-exporter", instance="n1"}', values: '0+0x60'}
  - {series: 'kubepods_agent_pod_watch_up{job="kubepods-exporter", instance="n1"}', values: '1 1 1 0+0x5 1+0x50'}
  - {series: 'kubepods_agent_hidden{job="kubepods-exporter", instance="n1", by="pid_namespace"}', values: '1+0x60'}
  - {series: 'kubepods_agent_hidden{job="kubepods-exporter", instance="n1", by="cgroup_namespace"}', values: '0+0x60'}
  alert_rule_test:
  - {alertname: KubepodsAgentBlind, eval_time: 7m, exp_alerts: []}
  - {alertname: KubepodsAgentBlind, eval_time: 50m, exp_alerts: []}
- name: "KubepodsAgentBlind: it sees its own cgroup only"
  interval: 1m
  input_series:
  - {series: 'kubepods_agent_hidden{job="kubepods-exporter", instance="n1", by="cgroup_namespace"}', values: '1+0x60'}
  alert_rule_test:
  - alertname: KubepodsAgentBlind
    eval_time: 30m
    exp_alerts:
    - exp_labels: {job: kubepods-exporter, instance: n1, by: cgroup_namespace, severity: warning}
      exp_annotations:
        description: "It gets no names from the API server, has lost the kernel log, has no memory for all containers, or runs in its own cgroup namespace. Its log says which."
        runbook_url: "https://github.com/kubepods/kubepods-exporter/blob/main/deploy/rules/README.md#kubepodsagentblind"
        summary: "The agent of n1 does not see everything on its node."
- name: "KubepodsAgentBlind: its heap is full"
  interval: 1m
  input_series:
  - {series: 'kubepods_agent_containers_left_out{job="kubepods-exporter", instance="n1"}', values: '0 3+0x60'}
  alert_rule_test:
  - alertname: KubepodsAgentBlind
    eval_time: 30m
    exp_alerts:
    - exp_labels: {job: kubepods-exporter, instance: n1, severity: warning}
      exp_annotations:
        description: "It gets no names from the API server, has lost the kernel log, has no memory for all containers, or runs in its own cgroup namespace. Its log says which."
        runbook_url: "https://github.com/kubepods/kubepods-exporter/blob/main/deploy/rules/README.md#kubepodsagentblind"
        summary: "The agent of n1 does not see everything on its node."
- name: "KubepodsAgentLagging: a tenth of its ticks"
  interval: 1m
  input_series:
  - {series: 'kubepods_agent_ticks_skipped_total{job="kubepods-exporter", instance="n1"}', values: '0+6x60'}
  alert_rule_test:
  - alertname: KubepodsAgentLagging
    eval_time: 45m
    exp_alerts:
    - exp_labels: {job: kubepods-exporter, instance: n1, severity: warning}
      exp_annotations:
        description: "It skipped 90 reads in the last 15 minutes, so short bursts of throttling are averaged out."
        runbook_url: "https://github.com/kubepods/kubepods-exporter/blob/main/deploy/rules/README.md#kubepodsagentlagging"
        summary: "The agent of n1 cannot keep up."
- name: "KubepodsAgentLagging: ten each quarter of an hour"
  interval: 1m
  input_series:
  - {series: 'kubepods_agent_ticks_skipped_total{job="kubepods-exporter", instance="n1"}', values: '0 10+0x13 20+0x13 30+0x13 40+0x20'}
  alert_rule_test:
  - {alertname: KubepodsAgentLagging, eval_time: 40m, exp_alerts: []}
- name: "KubepodsAgentForgetful: the disk is full"
  interval: 1m
  input_series:
  - {series: 'kubepods_agent_state_file_errors_total{job="kubepods-exporter", instance="n1"}', values: '0+60x60'}
  alert_rule_test:
  - alertname: KubepodsAgentForgetful
    eval_time: 30m
    exp_alerts:
    - exp_labels: {job: kubepods-exporter, instance: n1, severity: warning}
      exp_annotations:
        description: "After a restart, OOM counts continue from the last version that was written."
        runbook_url: "https://github.com/kubepods/kubepods-exporter/blob/main/deploy/rules/README.md#kubepodsagentforgetful"
        summary: "The agent of n1 cannot write its state file."
- name: "KubepodsAgentForgetful: it was, once"
  interval: 1m
  input_series:
  - {series: 'kubepods_agent_state_file_errors_total{job="kubepods-exporter", instance="n1"}', values: '0x10 1+0x60'}
  alert_rule_test:
  - {alertname: KubepodsAgentForgetful, eval_time: 24m, exp_alerts: []}
  - {alertname: KubepodsAgentForgetful, eval_time: 40m, exp_alerts: []}
- name: "KubepodsAgentConfigRejected: the file was emptied"
  interval: 1m
  input_series:
  - {series: 'kubepods_agent_web_config_rejected{job="kubepods-exporter", instance="n1"}', values: '0x5 1x20'}
  alert_rule_test:
  - alertname: KubepodsAgentConfigRejected
    eval_time: 15m
    exp_alerts:
    - exp_labels: {job: kubepods-exporter, instance: n1, severity: warning}
      exp_annotations:
        description: "The previous users and certificates stay in use, and the certificates may expire. The agent's log says what is wrong."
        runbook_url: "https://github.com/kubepods/kubepods-exporter/blob/main/deploy/rules/README.md#kubepodsagentconfigrejected"
        summary: "The agent of n1 rejects its web config file."
- name: "KubepodsAgentConfigRejected: the key followed its certificate a minute later"
  interval: 1m
  input_series:
  - {series: 'kubepods_agent_web_config_rejected{job="kubepods-exporter", instance="n1"}', values: '0x5 1 0x20'}
  alert_rule_test:
  - {alertname: KubepodsAgentConfigRejected, eval_time: 6m, exp_alerts: []}
  - {alertname: KubepodsAgentConfigRejected, eval_time: 15m, exp_alerts: []}
- name: "KubepodsPodThrottled: two containers that want a core each, in a pod that may use half of one"
  interval: 1m
  input_series:
  - {series: 'kubepods_container_cpu_throttle_ratio_by_pod{job="kubepods-exporter", instance="n1", namespace="shop", pod="p", container="a"}', values: '0.98+0x60'}
  - {series: 'kubepods_container_start_time_seconds{job="kubepods-exporter", instance="n1", namespace="shop", pod="p", container="a"}', values: '-10000+0x60'}
  - {series: 'kubepods_container_cpu_throttle_ratio_by_pod{job="kubepods-exporter", instance="n1", namespace="shop", pod="p", container="b"}', values: '0.98+0x60'}
  - {series: 'kubepods_container_start_time_seconds{job="kubepods-exporter", instance="n1", namespace="shop", pod="p", container="b"}', values: '-10000+0x60'}
  - {series: 'kubepods_pod_cpu_throttled_seconds_total{job="kubepods-exporter", instance="n1", namespace="shop", pod="p"}', values: '0+30x60'}
  - {series: 'kubepods_pod_cpu_usage_seconds_total{job="kubepods-exporter", instance="n1", namespace="shop", pod="p"}', values: '0+30x60'}
  - {series: 'kubepods_pod_cpu_limit_cores{job="kubepods-exporter", instance="n1", namespace="shop", pod="p"}', values: '0.5+0x60'}
  alert_rule_test:
  - alertname: KubepodsPodThrottled
    eval_time: 30m
    exp_alerts:
    - exp_labels: {severity: warning, job: kubepods-exporter, instance: n1, namespace: shop, pod: p}
      exp_annotations:
        description: "In the last five minutes, 98% of the periods ended throttled by the limit that the containers share. That limit is 500m. Raise spec.resources.limits.cpu. If the pod has none, raise the containers' limits.cpu. Run: kubectl kubepods explain p -n shop"
        runbook_url: "https://github.com/kubepods/kubepods-exporter/blob/main/core/PROBLEMS.md#pod_throttled"
        summary: "The containers of shop/p are slowed down by the pod's CPU limit."
- name: "KubepodsPodThrottled: a pod that hardly uses its limit"
  interval: 1m
  input_series:
  - {series: 'kubepods_container_cpu_throttle_ratio_by_pod{job="kubepods-exporter", instance="n1", namespace="shop", pod="p", container="a"}', values: '0.98+0x60'}
  - {series: 'kubepods_container_start_time_seconds{job="kubepods-exporter", instance="n1", namespace="shop", pod="p", container="a"}', values: '-10000+0x60'}
  - {series: 'kubepods_container_cpu_throttle_ratio_by_pod{job="kubepods-exporter", instance="n1", namespace="shop", pod="p", container="b"}', values: '0.98+0x60'}
  - {series: 'kubepods_container_start_time_seconds{job="kubepods-exporter", instance="n1", namespace="shop", pod="p", container="b"}', values: '-10000+0x60'}
  - {series: 'kubepods_pod_cpu_throttled_seconds_total{job="kubepods-exporter", instance="n1", namespace="shop", pod="p"}', values: '0+30x60'}
  - {series: 'kubepods_pod_cpu_usage_seconds_total{job="kubepods-exporter", instance="n1", namespace="shop", pod="p"}', values: '0+1x60'}
  - {series: 'kubepods_pod_cpu_limit_cores{job="kubepods-exporter", instance="n1", namespace="shop", pod="p"}', values: '0.5+0x60'}
  alert_rule_test:
  - {alertname: KubepodsPodThrottled, eval_time: 30m, exp_alerts: []}
- name: "KubepodsPodThrottled: throttled in a fifth of its periods"
  interval: 1m
  input_series:
  - {series: 'kubepods_container_cpu_throttle_ratio_by_pod{job="kubepods-exporter", instance="n1", namespace="shop", pod="p", container="a"}', values: '0.2+0x60'}
  - {series: 'kubepods_container_start_time_seconds{job="kubepods-exporter", instance="n1", namespace="shop", pod="p", container="a"}', values: '-10000+0x60'}
  - {series: 'kubepods_container_cpu_throttle_ratio_by_pod{job="kubepods-exporter", instance="n1", namespace="shop", pod="p", container="b"}', values: '0.2+0x60'}
  - {series: 'kubepods_container_start_time_seconds{job="kubepods-exporter", instance="n1", namespace="shop", pod="p", container="b"}', values: '-10000+0x60'}
  - {series: 'kubepods_pod_cpu_throttled_seconds_total{job="kubepods-exporter", instance="n1", namespace="shop", pod="p"}', values: '0+30x60'}
  - {series: 'kubepods_pod_cpu_usage_seconds_total{job="kubepods-exporter", instance="n1", namespace="shop", pod="p"}', values: '0+30x60'}
  - {series: 'kubepods_pod_cpu_limit_cores{job="kubepods-exporter", instance="n1", namespace="shop", pod="p"}', values: '0.5+0x60'}
  alert_rule_test:
  - {alertname: KubepodsPodThrottled, eval_time: 30m, exp_alerts: []}
- name: "KubepodsPodMemoryNearLimit: two containers at half of the limit each"
  interval: 1m
  input_series:
  - {series: 'kubepods_pod_memory_working_set_bytes{job="kubepods-exporter", instance="n1", namespace="shop", pod="p"}', values: '97+0x60'}
  - {series: 'kubepods_pod_memory_limit_bytes{job="kubepods-exporter", instance="n1", namespace="shop", pod="p"}', values: '100+0x60'}
  - {series: 'kubepods_container_memory_working_set_bytes{job="kubepods-exporter", instance="n1", namespace="shop", pod="p", container="a"}', values: '48+0x60'}
  - {series: 'kubepods_container_memory_limit_bytes{job="kubepods-exporter", instance="n1", namespace="shop", pod="p", container="a"}', values: '100+0x60'}
  - {series: 'kubepods_container_memory_stat_bytes{job="kubepods-exporter", instance="n1", namespace="shop", pod="p", container="a", type="active_file"}', values: '1+0x60'}
  - {series: 'kubepods_container_memory_working_set_bytes{job="kubepods-exporter", instance="n1", namespace="shop", pod="p", container="b"}', values: '48+0x60'}
  - {series: 'kubepods_container_memory_limit_bytes{job="kubepods-exporter", instance="n1", namespace="shop", pod="p", container="b"}', values: '100+0x60'}
  - {series: 'kubepods_container_memory_stat_bytes{job="kubepods-exporter", instance="n1", namespace="shop", pod="p", container="b", type="active_file"}', values: '1+0x60'}
  alert_rule_test:
  - alertname: KubepodsPodMemoryNearLimit
    eval_time: 30m
    exp_alerts:
    - exp_labels: {severity: warning, job: kubepods-exporter, instance: n1, namespace: shop, pod: p}
      exp_annotations:
        description: "The pod's working set is 97% of the limit that its containers share. That limit is 1Mi. Raise spec.resources.limits.memory. If the pod has none, raise the containers' limits.memory. Run: kubectl kubepods explain p -n shop"
        runbook_url: "https://github.com/kubepods/kubepods-exporter/blob/main/core/PROBLEMS.md#pod_memory_near_limit"
        summary: "Pod shop/p is close to its memory limit, although none of its containers is."
- name: "KubepodsPodMemoryNearLimit: a container is close to its own limit, which KubepodsMemoryNearLimit reports"
  interval: 1m
  input_series:
  - {series: 'kubepods_pod_memory_working_set_bytes{job="kubepods-exporter", instance="n1", namespace="shop", pod="p"}', values: '98+0x60'}
  - {series: 'kubepods_pod_memory_limit_bytes{job="kubepods-exporter", instance="n1", namespace="shop", pod="p"}', values: '100+0x60'}
  - {series: 'kubepods_container_memory_working_set_bytes{job="kubepods-exporter", instance="n1", namespace="shop", pod="p", container="a"}', values: '97+0x60'}
  - {series: 'kubepods_container_memory_limit_bytes{job="kubepods-exporter", instance="n1", namespace="shop", pod="p", container="a"}', values: '100+0x60'}
  - {series: 'kubepods_container_memory_stat_bytes{job="kubepods-exporter", instance="n1", namespace="shop", pod="p", container="a", type="active_file"}', values: '1+0x60'}
  - {series: 'kubepods_container_memory_working_set_bytes{job="kubepods-exporter", instance="n1", namespace="shop", pod="p", container="b"}', values: '97+0x60'}
  - {series: 'kubepods_container_memory_limit_bytes{job="kubepods-exporter", instance="n1", namespace="shop", pod="p", container="b"}', values: '100+0x60'}
  - {series: 'kubepods_container_memory_stat_bytes{job="kubepods-exporter", instance="n1", namespace="shop", pod="p", container="b", type="active_file"}', values: '1+0x60'}
  alert_rule_test:
  - {alertname: KubepodsPodMemoryNearLimit, eval_time: 30m, exp_alerts: []}
- name: "KubepodsPodMemoryNearLimit: much of it is page cache"
  interval: 1m
  input_series:
  - {series: 'kubepods_pod_memory_working_set_bytes{job="kubepods-exporter", instance="n1", namespace="shop", pod="p"}', values: '97+0x60'}
  - {series: 'kubepods_pod_memory_limit_bytes{job="kubepods-exporter", instance="n1", namespace="shop", pod="p"}', values: '100+0x60'}
  - {series: 'kubepods_container_memory_working_set_bytes{job="kubepods-exporter", instance="n1", namespace="shop", pod="p", container="a"}', values: '48+0x60'}
  - {series: 'kubepods_container_memory_limit_bytes{job="kubepods-exporter", instance="n1", namespace="shop", pod="p", container="a"}', values: '100+0x60'}
  - {series: 'kubepods_container_memory_stat_bytes{job="kubepods-exporter", instance="n1", namespace="shop", pod="p", container="a", type="active_file"}', values: '10+0x60'}
  - {series: 'kubepods_container_memory_working_set_bytes{job="kubepods-exporter", instance="n1", namespace="shop", pod="p", container="b"}', values: '48+0x60'}
  - {series: 'kubepods_container_memory_limit_bytes{job="kubepods-exporter", instance="n1", namespace="shop", pod="p", container="b"}', values: '100+0x60'}
  - {series: 'kubepods_container_memory_stat_bytes{job="kubepods-exporter", instance="n1", namespace="shop", pod="p", container="b", type="active_file"}', values: '10+0x60'}
  alert_rule_test:
  - {alertname: KubepodsPodMemoryNearLimit, eval_time: 30m, exp_alerts: []}
- name: "KubepodsPodEvicted: the first value of the series"
  interval: 1m
  input_series:
  - {series: 'kubepods_pod_eviction_last_timestamp_seconds{job="kubepods-exporter", instance="n1", namespace="shop", pod="p", resource="memory"}', values: '_x20 1190+0x40'}
  alert_rule_test:
  - alertname: KubepodsPodEvicted
    eval_time: 21m
    exp_alerts:
    - exp_labels: {severity: warning, job: kubepods-exporter, instance: n1, namespace: shop, pod: p, resource: memory}
      exp_annotations:
        description: "The kubelet ended the pod because the node was short of memory. Another pod may have caused the shortage. Raise requests.memory of the node's pods to what they use. Run: kubectl kubepods explain p -n shop"
        runbook_url: "https://github.com/kubepods/kubepods-exporter/blob/main/core/PROBLEMS.md#evicted"
        summary: "The kubelet of n1 has evicted shop/p (memory)."
- name: "KubepodsPodEvicted: twenty minutes later"
  interval: 1m
  input_series:
  - {series: 'kubepods_pod_eviction_last_timestamp_seconds{job="kubepods-exporter", instance="n1", namespace="shop", pod="p", resource="memory"}', values: '_x20 1190+0x40'}
  alert_rule_test:
  - {alertname: KubepodsPodEvicted, eval_time: 40m, exp_alerts: []}
- name: "KubepodsRestartsWhileThrottled: twice"
  interval: 1m
  input_series:
  - {series: 'kubepods_container_terminations_total{job="kubepods-exporter", instance="n1", namespace="shop", pod="p", container="c", cause="killed", throttled="true"}', values: '_x20 2+0x40'}
  - {series: 'kubepods_container_termination_last_timestamp_seconds{job="kubepods-exporter", instance="n1", namespace="shop", pod="p", container="c", cause="killed", throttled="true"}', values: '_x20 1190+0x40'}
  alert_rule_test:
  - alertname: KubepodsRestartsWhileThrottled
    eval_time: 21m
    exp_alerts:
    - exp_labels: {severity: warning, job: kubepods-exporter, instance: n1, namespace: shop, pod: p, container: c}
      exp_annotations:
        description: "It has ended 2 times after most of its CPU periods were throttled. The CPU limit may make a probe fail. Raise limits.cpu, or the probe's timeoutSeconds. Run: kubectl kubepods explain p -n shop"
        runbook_url: "https://github.com/kubepods/kubepods-exporter/blob/main/core/PROBLEMS.md#probe_failed"
        summary: "Container c of shop/p ends again and again while it is throttled."
- name: "KubepodsRestartsWhileThrottled: only once, not throttled, or long ago"
  interval: 1m
  input_series:
  - {series: 'kubepods_container_terminations_total{job="kubepods-exporter", instance="n1", namespace="shop", pod="p", container="a", cause="killed", throttled="true"}', values: '_x20 1+0x40'}
  - {series: 'kubepods_container_termination_last_timestamp_seconds{job="kubepods-exporter", instance="n1", namespace="shop", pod="p", container="a", cause="killed", throttled="true"}', values: '_x20 1190+0x40'}
  - {series: 'kubepods_container_terminations_total{job="kubepods-exporter", instance="n1", namespace="shop", pod="p", container="b", cause="killed", throttled="false"}', values: '_x20 7+0x40'}
  - {series: 'kubepods_container_termination_last_timestamp_seconds{job="kubepods-exporter", instance="n1", namespace="shop", pod="p", container="b", cause="killed", throttled="false"}', values: '_x20 1190+0x40'}
  - {series: 'kubepods_container_terminations_total{job="kubepods-exporter", instance="n1", namespace="shop", pod="p", container="c", cause="killed", throttled="true"}', values: '_x20 7+0x40'}
  - {series: 'kubepods_container_termination_last_timestamp_seconds{job="kubepods-exporter", instance="n1", namespace="shop", pod="p", container="c", cause="killed", throttled="true"}', values: '_x20 60+0x40'}
  alert_rule_test:
  - {alertname: KubepodsRestartsWhileThrottled, eval_time: 21m, exp_alerts: []}
- name: "KubepodsRestartsWhileThrottled: twice, but hours apart"
  interval: 1m
  input_series:
  - {series: 'kubepods_container_terminations_total{job="kubepods-exporter", instance="n1", namespace="shop", pod="p", container="c", cause="killed", throttled="true"}', values: '1+0x119 2+0x5'}
  - {series: 'kubepods_container_termination_last_timestamp_seconds{job="kubepods-exporter", instance="n1", namespace="shop", pod="p", container="c", cause="killed", throttled="true"}', values: '0+0x119 7190+0x5'}
  alert_rule_test:
  - {alertname: KubepodsRestartsWhileThrottled, eval_time: 122m, exp_alerts: []}
- name: "KubepodsCpuContention: half of the time"
  interval: 1m
  input_series:
  - {series: 'kubepods_container_cpu_contention_ratio{job="kubepods-exporter", instance="n1", namespace="shop", pod="p", container="c"}', values: '0.5+0x60'}
  alert_rule_test:
  - alertname: KubepodsCpuContention
    eval_time: 30m
    exp_alerts:
    - exp_labels: {severity: warning, job: kubepods-exporter, instance: n1, namespace: shop, pod: p, container: c}
      exp_annotations:
        description: "In 50% of the last five minutes, it waited for CPUs that others used. Raise requests.cpu, or limit the pods that use more than they request. A higher limit does not help. Run: kubectl kubepods explain p -n shop"
        runbook_url: "https://github.com/kubepods/kubepods-exporter/blob/main/core/PROBLEMS.md#cpu_contention"
        summary: "Container c of shop/p is slowed down by others on n1."
- name: "KubepodsCpuContention: for five minutes"
  interval: 1m
  input_series:
  - {series: 'kubepods_container_cpu_contention_ratio{job="kubepods-exporter", instance="n1", namespace="shop", pod="p", container="c"}', values: '0+0x24 0.9+0x5'}
  alert_rule_test:
  - {alertname: KubepodsCpuContention, eval_time: 30m, exp_alerts: []}
- name: "KubepodsPodStorageNearLimit: 950 MB of 1 GB"
  interval: 1m
  input_series:
  - {series: 'kubepods_pod_ephemeral_storage_usage_bytes{job="kubepods-exporter", instance="n1", namespace="shop", pod="p"}', values: '950000000+0x60'}
  - {series: 'kubepods_pod_ephemeral_storage_limit_bytes{job="kubepods-exporter", instance="n1", namespace="shop", pod="p"}', values: '1000000000+0x60'}
  alert_rule_test:
  - alertname: KubepodsPodStorageNearLimit
    eval_time: 30m
    exp_alerts:
    - exp_labels: {severity: warning, job: kubepods-exporter, instance: n1, namespace: shop, pod: p}
      exp_annotations:
        description: "It uses 95% of the allowed disk space. Above the limit, the kubelet evicts it. The limit is 954Mi. Let it write less or delete old files, or raise limits.ephemeral-storage. Run: kubectl kubepods explain p -n shop"
        runbook_url: "https://github.com/kubepods/kubepods-exporter/blob/main/core/PROBLEMS.md#storage_near_limit"
        summary: "Pod shop/p is close to its limit of ephemeral storage."
- name: "KubepodsPodStorageNearLimit: a peak of one minute, and a pod without a limit"
  interval: 1m
  input_series:
  - {series: 'kubepods_pod_ephemeral_storage_usage_bytes{job="kubepods-exporter", instance="n1", namespace="shop", pod="p"}', values: '800000000+0x29 950000000'}
  - {series: 'kubepods_pod_ephemeral_storage_limit_bytes{job="kubepods-exporter", instance="n1", namespace="shop", pod="p"}', values: '1000000000+0x30'}
  - {series: 'kubepods_pod_ephemeral_storage_usage_bytes{job="kubepods-exporter", instance="n1", namespace="shop", pod="q"}', values: '9000000000+0x30'}
  alert_rule_test:
  - {alertname: KubepodsPodStorageNearLimit, eval_time: 30m, exp_alerts: []}
- name: "KubepodsPodThreadsNearLimit: 4,000 of 4,096 threads"
  interval: 1m
  input_series:
  - {series: 'kubepods_pod_threads{job="kubepods-exporter", instance="n1", namespace="shop", pod="p"}', values: '4000+0x60'}
  - {series: 'kubepods_pod_threads_limit{job="kubepods-exporter", instance="n1", namespace="shop", pod="p"}', values: '4096+0x60'}
  alert_rule_test:
  - alertname: KubepodsPodThreadsNearLimit
    eval_time: 30m
    exp_alerts:
    - exp_labels: {severity: warning, job: kubepods-exporter, instance: n1, namespace: shop, pod: p}
      exp_annotations:
        description: "It has 97.66% of the allowed threads. At the limit, its containers cannot start threads or processes. The limit is 4096. Look for a leak of threads or for zombies, or raise the kubelet's podPidsLimit. Run: kubectl kubepods explain p -n shop"
        runbook_url: "https://github.com/kubepods/kubepods-exporter/blob/main/core/PROBLEMS.md#threads_near_limit"
        summary: "Pod shop/p is close to its limit of threads."
- name: "KubepodsPodThreadsNearLimit: 3,000 of 4,096 threads"
  interval: 1m
  input_series:
  - {series: 'kubepods_pod_threads{job="kubepods-exporter", instance="n1", namespace="shop", pod="p"}', values: '3000+0x60'}
  - {series: 'kubepods_pod_threads_limit{job="kubepods-exporter", instance="n1", namespace="shop", pod="p"}', values: '4096+0x60'}
  alert_rule_test:
  - {alertname: KubepodsPodThreadsNearLimit, eval_time: 30m, exp_alerts: []}
- name: "Recommendations: the highest of a Deployment's pods, also after one was replaced"
  interval: 1m
  input_series:
  - {series: 'kubepods_pod_info{instance="n1", namespace="shop", pod="api-1", workload_kind="Deployment", workload="api", uid="1"}', values: '1+0x20 _x40'}
  - {series: 'kubepods_pod_info{instance="n2", namespace="shop", pod="api-2", workload_kind="Deployment", workload="api", uid="2"}', values: '1+0x60'}
  - {series: 'kubepods_container_cpu_recommended_request_cores{instance="n1", namespace="shop", pod="api-1", container="c"}', values: '0.7+0x20 _x40'}
  - {series: 'kubepods_container_cpu_recommended_request_cores{instance="n2", namespace="shop", pod="api-2", container="c"}', values: '0.2+0x60'}
  - {series: 'kubepods_pod_cpu_request_cores{instance="n2", namespace="shop", pod="api-2"}', values: '2+0x60'}
  promql_expr_test:
  - expr: workload_container:kubepods_cpu_recommended_request_cores:max
    eval_time: 10m
    exp_samples: [{labels: 'workload_container:kubepods_cpu_recommended_request_cores:max{namespace="shop", workload_kind="Deployment", workload="api", container="c"}', value: 0.7}]
  - expr: max_over_time(workload_container:kubepods_cpu_recommended_request_cores:max[1h])
    eval_time: 1h
    exp_samples: [{labels: '{namespace="shop", workload_kind="Deployment", workload="api", container="c"}', value: 0.7}]
  - expr: workload:kubepods_cpu_request_cores:sum
    eval_time: 10m
    exp_samples: [{labels: 'workload:kubepods_cpu_request_cores:sum{namespace="shop", workload_kind="Deployment", workload="api"}', value: 2}]
  - expr: workload:kubepods_pods:count
    eval_time: 1h
    exp_samples: [{labels: 'workload:kubepods_pods:count{namespace="shop", workload_kind="Deployment", workload="api"}', value: 1}]
- name: "KubepodsOom: the first two of a pod, without a 0 before them"
  interval: 1m
  input_series:
  - {series: 'kubepods_container_oom_incidents_total{namespace="shop", pod="p", container="c", cause="container_limit"}', values: '_x20 1x4 2x30'}
  - {series: 'kubepods_container_oom_last_timestamp_seconds{namespace="shop", pod="p", container="c", cause="container_limit"}', values: '_x20 1190x4 1490x30'}
  alert_rule_test:
  - alertname: KubepodsOom
    eval_time: 30m
    exp_alerts:
    - exp_labels: {namespace: shop, pod: p, cause: container_limit, severity: warning}
      exp_annotations:
        description: "OOMs in the last 15 minutes: at least 2. Container c hit its memory limit. Raise limits.memory, or find out what fills the memory. Run: kubectl kubepods explain p -n shop"
        runbook_url: "https://github.com/kubepods/kubepods-exporter/blob/main/core/PROBLEMS.md#oom_killed"
        summary: "Pod shop/p ran out of memory (container_limit)."
  - {alertname: KubepodsOom, eval_time: 41m, exp_alerts: []}
- name: "KubepodsOom: the limit at the time of the kill, although it was raised and the pod is gone"
  interval: 1m
  input_series:
  - {series: 'kubepods_container_oom_last_timestamp_seconds{cluster="prod", instance="n1", namespace="shop", pod="p", container="c", cause="container_limit"}', values: '_x4 240x5'}
  - {series: 'kubepods_container_oom_last_limit_bytes{cluster="prod", instance="n1", namespace="shop", pod="p", container="c", cause="container_limit"}', values: '_x4 268435456x5'}
  - {series: 'kubepods_container_memory_limit_bytes{cluster="prod", instance="n1", namespace="shop", pod="p", container="c"}', values: '_x5 536870912x4'}
  alert_rule_test:
  - alertname: KubepodsOom
    eval_time: 17m
    exp_alerts:
    - exp_labels: {cluster: prod, instance: n1, namespace: shop, pod: p, cause: container_limit, severity: warning}
      exp_annotations:
        description: "OOMs in the last 15 minutes: at least 1. Container c hit its memory limit of 256Mi. Raise limits.memory, or find out what fills the memory. Run: kubectl kubepods explain p -n shop"
        runbook_url: "https://github.com/kubepods/kubepods-exporter/blob/main/core/PROBLEMS.md#oom_killed"
        summary: "Pod shop/p ran out of memory (container_limit)."
- name: "KubepodsOom: an older agent, a healthy sidecar, and the same names in another cluster"
  interval: 1m
  input_series:
  - {series: 'kubepods_container_oom_last_timestamp_seconds{cluster="prod", instance="n1", namespace="shop", pod="p", container="c", cause="container_limit"}', values: '_x4 240x5'}
  - {series: 'kubepods_container_memory_limit_bytes{cluster="prod", instance="n1", namespace="shop", pod="p", container="c"}', values: '2147483648x5 4294967296x4'}
  - {series: 'kubepods_container_memory_limit_bytes{cluster="prod", instance="n1", namespace="shop", pod="p", container="d"}', values: '67108864x10'}
  - {series: 'kubepods_container_memory_time_to_limit_seconds{cluster="prod", instance="n1", namespace="shop", pod="p", container="d", limit="container"}', values: '9000x10'}
  - {series: 'kubepods_container_memory_limit_bytes{cluster="test", instance="n1", namespace="shop", pod="p", container="c"}', values: '134217728x10'}
  alert_rule_test:
  - alertname: KubepodsOom
    eval_time: 10m
    exp_alerts:
    - exp_labels: {cluster: prod, instance: n1, namespace: shop, pod: p, cause: container_limit, severity: warning}
      exp_annotations:
        description: "OOMs in the last 15 minutes: at least 1. Container c hit its memory limit of 2048Mi. Raise limits.memory, or find out what fills the memory. Run: kubectl kubepods explain p -n shop"
        runbook_url: "https://github.com/kubepods/kubepods-exporter/blob/main/core/PROBLEMS.md#oom_killed"
        summary: "Pod shop/p ran out of memory (container_limit)."
- name: "KubepodsOom: two containers, with limits of 1500Mi and of 500M in whole pages"
  interval: 1m
  input_series:
  - {series: 'kubepods_container_oom_last_timestamp_seconds{cluster="prod", instance="n1", namespace="shop", pod="p", container="c", cause="container_limit"}', values: '_x4 240x5'}
  - {series: 'kubepods_container_oom_last_limit_bytes{cluster="prod", instance="n1", namespace="shop", pod="p", container="c", cause="container_limit"}', values: '_x4 1572864000x5'}
  - {series: 'kubepods_container_oom_last_timestamp_seconds{cluster="prod", instance="n1", namespace="shop", pod="p", container="d", cause="container_limit"}', values: '_x4 240x5'}
  - {series: 'kubepods_container_oom_last_limit_bytes{cluster="prod", instance="n1", namespace="shop", pod="p", container="d", cause="container_limit"}', values: '_x4 499998720x5'}
  alert_rule_test:
  - alertname: KubepodsOom
    eval_time: 10m
    exp_alerts:
    - exp_labels: {cluster: prod, instance: n1, namespace: shop, pod: p, cause: container_limit, severity: warning}
      exp_annotations:
        description: "OOMs in the last 15 minutes: at least 2. Container c hit its memory limit of 1500Mi. Container d hit its memory limit of 477Mi. Raise limits.memory, or find out what fills the memory. Run: kubectl kubepods explain p -n shop"
        runbook_url: "https://github.com/kubepods/kubepods-exporter/blob/main/core/PROBLEMS.md#oom_killed"
        summary: "Pod shop/p ran out of memory (container_limit)."
- name: "KubepodsOom: a leak"
  interval: 1m
  input_series:
  - {series: 'kubepods_container_oom_last_timestamp_seconds{cluster="prod", instance="n1", namespace="shop", pod="p", container="c", cause="container_limit"}', values: '_x4 240x5'}
  - {series: 'kubepods_container_oom_last_limit_bytes{cluster="prod", instance="n1", namespace="shop", pod="p", container="c", cause="container_limit"}', values: '_x4 268435456x5'}
  - {series: 'kubepods_container_memory_time_to_limit_seconds{cluster="prod", instance="n1", namespace="shop", pod="p", container="c", limit="container"}', values: '240-60x3'}
  alert_rule_test:
  - alertname: KubepodsOom
    eval_time: 10m
    exp_alerts:
    - exp_labels: {cluster: prod, instance: n1, namespace: shop, pod: p, cause: container_limit, severity: warning}
      exp_annotations:
        description: "OOMs in the last 15 minutes: at least 1. Container c hit its memory limit of 256Mi. Raise limits.memory, or find out what fills the memory. Its memory was still growing, so look for a leak if it is killed again. Run: kubectl kubepods explain p -n shop"
        runbook_url: "https://github.com/kubepods/kubepods-exporter/blob/main/core/PROBLEMS.md#oom_killed"
        summary: "Pod shop/p ran out of memory (container_limit)."
- name: "KubepodsOom: a leak that has killed before"
  interval: 1m
  input_series:
  - {series: 'kubepods_container_oom_last_timestamp_seconds{cluster="prod", instance="n1", namespace="shop", pod="p", container="c", cause="container_limit"}', values: '_x4 240x5'}
  - {series: 'kubepods_container_oom_last_limit_bytes{cluster="prod", instance="n1", namespace="shop", pod="p", container="c", cause="container_limit"}', values: '_x4 268435456x5'}
  - {series: 'kubepods_container_problem{cluster="prod", instance="n1", namespace="shop", pod="p", container="c", problem="memory_grows", severity="warning"}', values: '1x3'}
  alert_rule_test:
  - alertname: KubepodsOom
    eval_time: 10m
    exp_alerts:
    - exp_labels: {cluster: prod, instance: n1, namespace: shop, pod: p, cause: container_limit, severity: warning}
      exp_annotations:
        description: "OOMs in the last 15 minutes: at least 1. Container c hit its memory limit of 256Mi. Raise limits.memory, or find out what fills the memory. Its memory was still growing, so look for a leak if it is killed again. Run: kubectl kubepods explain p -n shop"
        runbook_url: "https://github.com/kubepods/kubepods-exporter/blob/main/core/PROBLEMS.md#oom_killed"
        summary: "Pod shop/p ran out of memory (container_limit)."
- name: "KubepodsOom: a spike during slow growth"
  interval: 1m
  input_series:
  - {series: 'kubepods_container_oom_last_timestamp_seconds{cluster="prod", instance="n1", namespace="shop", pod="p", container="c", cause="container_limit"}', values: '_x4 240x5'}
  - {series: 'kubepods_container_oom_last_limit_bytes{cluster="prod", instance="n1", namespace="shop", pod="p", container="c", cause="container_limit"}', values: '_x4 268435456x5'}
  - {series: 'kubepods_container_memory_time_to_limit_seconds{cluster="prod", instance="n1", namespace="shop", pod="p", container="c", limit="container"}', values: '500000-60x3'}
  alert_rule_test:
  - alertname: KubepodsOom
    eval_time: 10m
    exp_alerts:
    - exp_labels: {cluster: prod, instance: n1, namespace: shop, pod: p, cause: container_limit, severity: warning}
      exp_annotations:
        description: "OOMs in the last 15 minutes: at least 1. Container c hit its memory limit of 256Mi. Raise limits.memory, or find out what fills the memory. Run: kubectl kubepods explain p -n shop"
        runbook_url: "https://github.com/kubepods/kubepods-exporter/blob/main/core/PROBLEMS.md#oom_killed"
        summary: "Pod shop/p ran out of memory (container_limit)."
- name: "KubepodsOom: the pod's limit"
  interval: 1m
  input_series:
  - {series: 'kubepods_container_oom_last_timestamp_seconds{cluster="prod", instance="n1", namespace="shop", pod="p", container="c", cause="pod_limit"}', values: '_x4 240x5'}
  - {series: 'kubepods_container_oom_last_limit_bytes{cluster="prod", instance="n1", namespace="shop", pod="p", container="c", cause="pod_limit"}', values: '_x4 1073741824x5'}
  alert_rule_test:
  - alertname: KubepodsOom
    eval_time: 10m
    exp_alerts:
    - exp_labels: {cluster: prod, instance: n1, namespace: shop, pod: p, cause: pod_limit, severity: warning}
      exp_annotations:
        description: "OOMs in the last 15 minutes: at least 1. The pod hit its memory limit of 1024Mi. Raise spec.resources.limits.memory. If the pod has none, raise the containers' limits.memory. Run: kubectl kubepods explain p -n shop"
        runbook_url: "https://github.com/kubepods/kubepods-exporter/blob/main/core/PROBLEMS.md#oom_killed"
        summary: "Pod shop/p ran out of memory (pod_limit)."
- name: "KubepodsOom: the pod's limit, with an older agent"
  interval: 1m
  input_series:
  - {series: 'kubepods_container_oom_last_timestamp_seconds{cluster="prod", instance="n1", namespace="shop", pod="p", container="c", cause="pod_limit"}', values: '_x4 240x5'}
  - {series: 'kubepods_pod_memory_limit_bytes{cluster="prod", instance="n1", namespace="shop", pod="p"}', values: '1073741824x10'}
  alert_rule_test:
  - alertname: KubepodsOom
    eval_time: 10m
    exp_alerts:
    - exp_labels: {cluster: prod, instance: n1, namespace: shop, pod: p, cause: pod_limit, severity: warning}
      exp_annotations:
        description: "OOMs in the last 15 minutes: at least 1. The pod hit its memory limit of 1024Mi. Raise spec.resources.limits.memory. If the pod has none, raise the containers' limits.memory. Run: kubectl kubepods explain p -n shop"
        runbook_url: "https://github.com/kubepods/kubepods-exporter/blob/main/core/PROBLEMS.md#oom_killed"
        summary: "Pod shop/p ran out of memory (pod_limit)."
- name: "KubepodsOom: a limit inside the container"
  interval: 1m
  input_series:
  - {series: 'kubepods_container_oom_last_timestamp_seconds{cluster="prod", instance="n1", namespace="shop", pod="p", container="c", cause="inner_limit"}', values: '_x4 240x5'}
  - {series: 'kubepods_container_oom_last_limit_bytes{cluster="prod", instance="n1", namespace="shop", pod="p", container="c", cause="inner_limit"}', values: '_x4 67108864x5'}
  - {series: 'kubepods_container_memory_limit_bytes{cluster="prod", instance="n1", namespace="shop", pod="p", container="c"}', values: '536870912x10'}
  alert_rule_test:
  - alertname: KubepodsOom
    eval_time: 10m
    exp_alerts:
    - exp_labels: {cluster: prod, instance: n1, namespace: shop, pod: p, cause: inner_limit, severity: warning}
      exp_annotations:
        description: "OOMs in the last 15 minutes: at least 1. A cgroup inside container c hit its limit of 64Mi. Raise the limit where it is set: in Docker, Podman or systemd inside the container. Run: kubectl kubepods explain p -n shop"
        runbook_url: "https://github.com/kubepods/kubepods-exporter/blob/main/core/PROBLEMS.md#oom_killed"
        summary: "Pod shop/p ran out of memory (inner_limit)."
- name: "KubepodsOom: an unknown limit"
  interval: 1m
  input_series:
  - {series: 'kubepods_container_oom_last_timestamp_seconds{cluster="prod", instance="n1", namespace="shop", pod="p", container="c", cause="unknown"}', values: '_x4 240x5'}
  - {series: 'kubepods_container_memory_limit_bytes{cluster="prod", instance="n1", namespace="shop", pod="p", container="c"}', values: '536870912x10'}
  alert_rule_test:
  - alertname: KubepodsOom
    eval_time: 10m
    exp_alerts:
    - exp_labels: {cluster: prod, instance: n1, namespace: shop, pod: p, cause: unknown, severity: warning}
      exp_annotations:
        description: "OOMs in the last 15 minutes: at least 1. The agent could not tell which limit was hit. Compare the pod's memory with its limits. Run: kubectl kubepods explain p -n shop"
        runbook_url: "https://github.com/kubepods/kubepods-exporter/blob/main/core/PROBLEMS.md#oom_killed"
        summary: "Pod shop/p ran out of memory (unknown)."
- name: "KubepodsNodeOomVictim: the limit of all pods"
  interval: 1m
  input_series:
  - {series: 'kubepods_container_oom_last_timestamp_seconds{cluster="prod", instance="n1", namespace="shop", pod="p", container="c", cause="node_allocatable"}', values: '_x4 240x5'}
  - {series: 'kubepods_container_oom_last_limit_bytes{cluster="prod", instance="n1", namespace="shop", pod="p", container="c", cause="node_allocatable"}', values: '_x4 8053063680x5'}
  - {series: 'kubepods_pod_memory_request_bytes{cluster="prod", instance="n1", namespace="shop", pod="p"}', values: '67108864x4'}
  alert_rule_test:
  - alertname: KubepodsNodeOomVictim
    eval_time: 10m
    exp_alerts:
    - exp_labels: {cluster: prod, instance: n1, namespace: shop, pod: p, cause: node_allocatable, severity: warning}
      exp_annotations:
        description: "OOMs in the last 15 minutes: at least 1. The pod was within its own limits, but all pods of the node together hit their limit. That limit is 7.5Gi. The pod requested 64Mi. Raise requests.memory to what the pods use. A higher limit does not help. Run: kubectl kubepods explain p -n shop"
        runbook_url: "https://github.com/kubepods/kubepods-exporter/blob/main/core/PROBLEMS.md#node_oom_killed"
        summary: "Pod shop/p was OOM-killed because memory was short on n1 (node_allocatable)."
- name: "KubepodsNodeOomVictim: the node's memory"
  interval: 1m
  input_series:
  - {series: 'kubepods_container_oom_last_timestamp_seconds{cluster="prod", instance="n1", namespace="shop", pod="p", container="c", cause="node"}', values: '_x4 240x5'}
  - {series: 'kubepods_node_memory_capacity_bytes{cluster="prod", instance="n1"}', values: '8589934592x10'}
  alert_rule_test:
  - alertname: KubepodsNodeOomVictim
    eval_time: 10m
    exp_alerts:
    - exp_labels: {cluster: prod, instance: n1, namespace: shop, pod: p, cause: node, severity: warning}
      exp_annotations:
        description: "OOMs in the last 15 minutes: at least 1. The pod was within its own limits, but the node had no memory left. The node has 8Gi. Raise requests.memory to what the pods use. A higher limit does not help. Run: kubectl kubepods explain p -n shop"
        runbook_url: "https://github.com/kubepods/kubepods-exporter/blob/main/core/PROBLEMS.md#node_oom_killed"
        summary: "Pod shop/p was OOM-killed because memory was short on n1 (node)."
- name: "KubepodsPodEvicted: the threshold and the request"
  interval: 1m
  input_series:
  - {series: 'kubepods_pod_eviction_last_timestamp_seconds{cluster="prod", instance="n1", namespace="shop", pod="p", resource="memory"}', values: '_x4 240x10'}
  - {series: 'kubepods_pod_memory_request_bytes{cluster="prod", instance="n1", namespace="shop", pod="p"}', values: '67108864x4'}
  - {series: 'kubepods_node_memory_eviction_threshold_bytes{cluster="prod", instance="n1"}', values: '104857600x15'}
  alert_rule_test:
  - alertname: KubepodsPodEvicted
    eval_time: 15m
    exp_alerts:
    - exp_labels: {cluster: prod, instance: n1, namespace: shop, pod: p, resource: memory, severity: warning}
      exp_annotations:
        description: "The kubelet ended the pod because the node was short of memory. It evicts when less than 100Mi are available. The pod requested 64Mi. Another pod may have caused the shortage. Raise requests.memory of the node's pods to what they use. Run: kubectl kubepods explain p -n shop"
        runbook_url: "https://github.com/kubepods/kubepods-exporter/blob/main/core/PROBLEMS.md#evicted"
        summary: "The kubelet of n1 has evicted shop/p (memory)."
- name: "KubepodsPodEvicted: disk space"
  interval: 1m
  input_series:
  - {series: 'kubepods_pod_eviction_last_timestamp_seconds{cluster="prod", instance="n1", namespace="shop", pod="p", resource="ephemeral-storage"}', values: '_x4 240x10'}
  - {series: 'kubepods_pod_ephemeral_storage_limit_bytes{cluster="prod", instance="n1", namespace="shop", pod="p"}', values: '1073741824x4'}
  alert_rule_test:
  - alertname: KubepodsPodEvicted
    eval_time: 15m
    exp_alerts:
    - exp_labels: {cluster: prod, instance: n1, namespace: shop, pod: p, resource: ephemeral-storage, severity: warning}
      exp_annotations:
        description: "The kubelet ended the pod because it exceeded a storage limit, or the node was short of disk space. Its containers' limits.ephemeral-storage add up to 1024Mi. Let it write less, or raise the limit that was hit. Run: kubectl kubepods explain p -n shop"
        runbook_url: "https://github.com/kubepods/kubepods-exporter/blob/main/core/PROBLEMS.md#evicted"
        summary: "The kubelet of n1 has evicted shop/p (ephemeral-storage)."
- name: "KubepodsReclaiming: names the container that is full"
  interval: 1m
  input_series:
  - {series: 'kubepods_pod_memory_events_total{cluster="prod", instance="n1", namespace="shop", pod="p", event="max"}', values: '0+300x30'}
  - {series: 'kubepods_pod_pressure_stalled_seconds_total{cluster="prod", instance="n1", namespace="shop", pod="p", resource="memory"}', values: '0+6x30'}
  - {series: 'kubepods_pod_memory_limit_bytes{cluster="prod", instance="n1", namespace="shop", pod="p"}', values: '335544320x30'}
  - {series: 'kubepods_container_memory_limit_bytes{cluster="prod", instance="n1", namespace="shop", pod="p", container="c"}', values: '268435456x30'}
  - {series: 'kubepods_container_memory_working_set_bytes{cluster="prod", instance="n1", namespace="shop", pod="p", container="c"}', values: '157286400x30'}
  - {series: 'kubepods_container_memory_stat_bytes{cluster="prod", instance="n1", namespace="shop", pod="p", container="c", type="inactive_file"}', values: '110100480x30'}
  - {series: 'kubepods_container_memory_limit_bytes{cluster="prod", instance="n1", namespace="shop", pod="p", container="d"}', values: '67108864x30'}
  - {series: 'kubepods_container_memory_working_set_bytes{cluster="prod", instance="n1", namespace="shop", pod="p", container="d"}', values: '10485760x30'}
  - {series: 'kubepods_container_memory_stat_bytes{cluster="prod", instance="n1", namespace="shop", pod="p", container="d", type="inactive_file"}', values: '5242880x30'}
  alert_rule_test:
  - alertname: KubepodsReclaiming
    eval_time: 20m
    exp_alerts:
    - exp_labels: {cluster: prod, instance: n1, namespace: shop, pod: p, event: max, severity: warning}
      exp_annotations:
        description: "It reaches a memory limit 5 times a second, and waits for memory for more than 5 % of the time. The limit of container c is 256Mi. Raise limits.memory, or the pod's limit if that is the one it reaches. Run: kubectl kubepods explain p -n shop"
        runbook_url: "https://github.com/kubepods/kubepods-exporter/blob/main/core/PROBLEMS.md#reclaiming"
        summary: "Pod shop/p is slowed down by its memory limit."
- name: "KubepodsReclaiming: no container is full, so it is the pod's limit"
  interval: 1m
  input_series:
  - {series: 'kubepods_pod_memory_events_total{cluster="prod", instance="n1", namespace="shop", pod="p", event="max"}', values: '0+300x30'}
  - {series: 'kubepods_pod_pressure_stalled_seconds_total{cluster="prod", instance="n1", namespace="shop", pod="p", resource="memory"}', values: '0+6x30'}
  - {series: 'kubepods_pod_memory_limit_bytes{cluster="prod", instance="n1", namespace="shop", pod="p"}', values: '335544320x30'}
  - {series: 'kubepods_container_memory_limit_bytes{cluster="prod", instance="n1", namespace="shop", pod="p", container="c"}', values: '335544320x30'}
  - {series: 'kubepods_container_memory_working_set_bytes{cluster="prod", instance="n1", namespace="shop", pod="p", container="c"}', values: '157286400x30'}
  - {series: 'kubepods_container_memory_stat_bytes{cluster="prod", instance="n1", namespace="shop", pod="p", container="c", type="inactive_file"}', values: '10485760x30'}
  alert_rule_test:
  - alertname: KubepodsReclaiming
    eval_time: 20m
    exp_alerts:
    - exp_labels: {cluster: prod, instance: n1, namespace: shop, pod: p, event: max, severity: warning}
      exp_annotations:
        description: "It reaches a memory limit 5 times a second, and waits for memory for more than 5 % of the time. The limit of the pod is 320Mi. Raise limits.memory, or the pod's limit if that is the one it reaches. Run: kubectl kubepods explain p -n shop"
        runbook_url: "https://github.com/kubepods/kubepods-exporter/blob/main/core/PROBLEMS.md#reclaiming"
        summary: "Pod shop/p is slowed down by its memory limit."
- name: "KubepodsMemoryGrows: the limit of the container comes first"
  interval: 1m
  input_series:
  - {series: 'kubepods_container_memory_time_to_limit_seconds{cluster="prod", instance="n1", namespace="shop", pod="p", container="c", limit="container"}', values: '3600x10'}
  - {series: 'kubepods_container_memory_limit_bytes{cluster="prod", instance="n1", namespace="shop", pod="p", container="c"}', values: '268435456x10'}
  - {series: 'kubepods_pod_memory_limit_bytes{cluster="prod", instance="n1", namespace="shop", pod="p"}', values: '335544320x10'}
  alert_rule_test:
  - alertname: KubepodsMemoryGrows
    eval_time: 5m
    exp_alerts:
    - exp_labels: {cluster: prod, instance: n1, namespace: shop, pod: p, container: c, severity: warning}
      exp_annotations:
        description: "At this rate, it reaches a limit in 1h 0m 0s. That is the limit of the container, 256Mi. Look for a leak, or for a cache without a bound. A higher limit only delays the kill. Run: kubectl kubepods explain p -n shop"
        runbook_url: "https://github.com/kubepods/kubepods-exporter/blob/main/core/PROBLEMS.md#memory_grows"
        summary: "The memory of container c of shop/p grows steadily."
- name: "KubepodsMemoryGrows: the limit of the pod comes first"
  interval: 1m
  input_series:
  - {series: 'kubepods_container_memory_time_to_limit_seconds{cluster="prod", instance="n1", namespace="shop", pod="p", container="c", limit="pod"}', values: '3600x10'}
  - {series: 'kubepods_container_memory_limit_bytes{cluster="prod", instance="n1", namespace="shop", pod="p", container="c"}', values: '268435456x10'}
  - {series: 'kubepods_pod_memory_limit_bytes{cluster="prod", instance="n1", namespace="shop", pod="p"}', values: '335544320x10'}
  alert_rule_test:
  - alertname: KubepodsMemoryGrows
    eval_time: 5m
    exp_alerts:
    - exp_labels: {cluster: prod, instance: n1, namespace: shop, pod: p, container: c, severity: warning}
      exp_annotations:
        description: "At this rate, it reaches a limit in 1h 0m 0s. That is the limit of the pod, 320Mi. Look for a leak, or for a cache without a bound. A higher limit only delays the kill. Run: kubectl kubepods explain p -n shop"
        runbook_url: "https://github.com/kubepods/kubepods-exporter/blob/main/core/PROBLEMS.md#memory_grows"
        summary: "The memory of container c of shop/p grows steadily."
- name: "KubepodsMemoryGrows: the limit of the node comes first"
  interval: 1m
  input_series:
  - {series: 'kubepods_container_memory_time_to_limit_seconds{cluster="prod", instance="n1", namespace="shop", pod="p", container="c", limit="node"}', values: '3600x10'}
  - {series: 'kubepods_container_memory_limit_bytes{cluster="prod", instance="n1", namespace="shop", pod="p", container="c"}', values: '268435456x10'}
  - {series: 'kubepods_pod_memory_limit_bytes{cluster="prod", instance="n1", namespace="shop", pod="p"}', values: '335544320x10'}
  alert_rule_test:
  - alertname: KubepodsMemoryGrows
    eval_time: 5m
    exp_alerts:
    - exp_labels: {cluster: prod, instance: n1, namespace: shop, pod: p, container: c, severity: warning}
      exp_annotations:
        description: "At this rate, it reaches a limit in 1h 0m 0s. That is the limit of the node. Look for a leak, or for a cache without a bound. A higher limit only delays the kill. Run: kubectl kubepods explain p -n shop"
        runbook_url: "https://github.com/kubepods/kubepods-exporter/blob/main/core/PROBLEMS.md#memory_grows"
        summary: "The memory of container c of shop/p grows steadily."
- name: "KubepodsMemoryNearLimit: much of it is slab that the kernel can free"
  interval: 1m
  input_series:
  - {series: 'kubepods_container_memory_limit_bytes{cluster="prod", instance="n1", namespace="shop", pod="p", container="c"}', values: '268435456x30'}
  - {series: 'kubepods_container_memory_working_set_bytes{cluster="prod", instance="n1", namespace="shop", pod="p", container="c"}', values: '264241152x30'}
  - {series: 'kubepods_container_memory_stat_bytes{cluster="prod", instance="n1", namespace="shop", pod="p", container="c", type="inactive_file"}', values: '1048576x30'}
  - {series: 'kubepods_container_memory_stat_bytes{cluster="prod", instance="n1", namespace="shop", pod="p", container="c", type="slab_reclaimable"}', values: '104857600x30'}
  alert_rule_test:
  - {alertname: KubepodsMemoryNearLimit, eval_time: 20m, exp_alerts: []}
- name: "KubepodsMemoryNearLimit: the same without slab"
  interval: 1m
  input_series:
  - {series: 'kubepods_container_memory_limit_bytes{cluster="prod", instance="n1", namespace="shop", pod="p", container="c"}', values: '268435456x30'}
  - {series: 'kubepods_container_memory_working_set_bytes{cluster="prod", instance="n1", namespace="shop", pod="p", container="c"}', values: '264241152x30'}
  - {series: 'kubepods_container_memory_stat_bytes{cluster="prod", instance="n1", namespace="shop", pod="p", container="c", type="inactive_file"}', values: '1048576x30'}
  alert_rule_test:
  - alertname: KubepodsMemoryNearLimit
    eval_time: 20m
    exp_alerts:
    - exp_labels: {cluster: prod, instance: n1, namespace: shop, pod: p, container: c, severity: warning}
      exp_annotations:
        description: "Its working set is 98.44% of the limit, and the kernel can free hardly any of it. The limit is 256Mi. Raise limits.memory, or let the program use less. Run: kubectl kubepods explain p -n shop"
        runbook_url: "https://github.com/kubepods/kubepods-exporter/blob/main/core/PROBLEMS.md#memory_near_limit"
        summary: "Container c of shop/p is close to its memory limit."
- name: "KubepodsPodMemoryNearLimit: much of it is slab that the kernel can free"
  interval: 1m
  input_series:
  - {series: 'kubepods_pod_memory_limit_bytes{cluster="prod", instance="n1", namespace="shop", pod="p"}', values: '268435456x30'}
  - {series: 'kubepods_pod_memory_working_set_bytes{cluster="prod", instance="n1", namespace="shop", pod="p"}', values: '264241152x30'}
  - {series: 'kubepods_container_memory_stat_bytes{cluster="prod", instance="n1", namespace="shop", pod="p", container="c", type="inactive_file"}', values: '0x30'}
  - {series: 'kubepods_container_memory_stat_bytes{cluster="prod", instance="n1", namespace="shop", pod="p", container="c", type="slab_reclaimable"}', values: '104857600x30'}
  alert_rule_test:
  - {alertname: KubepodsPodMemoryNearLimit, eval_time: 20m, exp_alerts: []}
- name: "KubepodsThrottledInBursts: with a recommendation"
  interval: 1m
  input_series:
  - {series: 'kubepods_container_cpu_throttle_ticks_total{cluster="prod", instance="n1", namespace="shop", pod="p", container="c", throttled="most"}', values: '0+2x120'}
  - {series: 'kubepods_container_cpu_throttle_ticks_total{cluster="prod", instance="n1", namespace="shop", pod="p", container="c", throttled="few"}', values: '0+53x120'}
  - {series: 'kubepods_container_cpu_effective_limit_cores{cluster="prod", instance="n1", namespace="shop", pod="p", container="c"}', values: '0.5x120'}
  - {series: 'kubepods_container_cpu_recommended_limit_cores{cluster="prod", instance="n1", namespace="shop", pod="p", container="c"}', values: '2x120'}
  alert_rule_test:
  - alertname: KubepodsThrottledInBursts
    eval_time: 100m
    exp_alerts:
    - exp_labels: {cluster: prod, instance: n1, namespace: shop, pod: p, container: c, severity: info}
      exp_annotations:
        description: "Most CPU periods ended throttled in 120 seconds of the last hour, although few did on average. Its CPU limit is 500m. The agent recommends a limit of 2. Raise limits.cpu until it covers the bursts. The request can stay. Run: kubectl kubepods explain p -n shop"
        runbook_url: "https://github.com/kubepods/kubepods-exporter/blob/main/core/PROBLEMS.md#throttled_in_bursts"
        summary: "Container c of shop/p is throttled in bursts."
- name: "KubepodsAgentDown: found by the annotation of a pod, with nameOverride"
  interval: 1m
  input_series:
  - {series: 'up{cluster="prod", instance="n1", job="kubernetes-pods", node="n", app_kubernetes_io_name="agent", kubepods_exporter_agent="true"}', values: '0x20'}
  - {series: 'up{cluster="prod", instance="n2", job="kubernetes-pods", app_kubernetes_io_name="shop"}', values: '0x20'}
  alert_rule_test:
  - alertname: KubepodsAgentDown
    eval_time: 15m
    exp_alerts:
    - exp_labels: {cluster: prod, instance: n1, job: kubernetes-pods, node: "n", app_kubernetes_io_name: agent, kubepods_exporter_agent: "true", severity: warning}
      exp_annotations:
        description: "With --state.file, OOM kills of this time are still counted later. Ratios of throttling are missing."
        runbook_url: "https://github.com/kubepods/kubepods-exporter/blob/main/deploy/rules/README.md#kubepodsagentdown"
        summary: "The agent of n cannot be scraped."
- name: "KubepodsProblem: a full volume, and a problem that has no alert"
  interval: 1m
  input_series:
  - {series: 'kubepods_container_problem{namespace="shop", pod="p", problem="volume_full", severity="warning", suspected="true"}', values: '1x10'}
  - {series: 'kubepods_container_problem{namespace="shop", pod="p", problem="cpu_hog", severity="warning"}', values: '1x10'}
  alert_rule_test:
  - {alertname: KubepodsProblem, eval_time: 4m, exp_alerts: []}
  - alertname: KubepodsProblem
    eval_time: 5m
    exp_alerts:
    - exp_labels: {namespace: shop, pod: p, problem: volume_full, severity: warning}
      exp_annotations:
        description: "A volume is full, or will be soon. Delete files, or enlarge the volume. Run: kubectl kubepods explain p -n shop"
        runbook_url: "https://github.com/kubepods/kubepods-exporter/blob/main/core/PROBLEMS.md#volume_full"
        summary: "Pod shop/p has the problem volume_full."
- name: "KubepodsOom: the recommended limit, even for a leak"
  interval: 1m
  input_series:
  - {series: 'kubepods_container_oom_last_timestamp_seconds{namespace="shop", pod="p", container="c", cause="container_limit"}', values: '_ 60x10'}
  - {series: 'kubepods_container_memory_recommended_limit_bytes{namespace="shop", pod="p", container="c"}', values: '385875968x10'}
  - {series: 'kubepods_container_problem{namespace="shop", pod="p", container="c", problem="memory_grows"}', values: '_x5 1x5'}
  alert_rule_test:
  - alertname: KubepodsOom
    eval_time: 3m
    exp_alerts:
    - exp_labels: {namespace: shop, pod: p, cause: container_limit, severity: warning}
      exp_annotations:
        description: "OOMs in the last 15 minutes: at least 1. Container c hit its memory limit. The agent recommends 368Mi for c. Raise limits.memory, or find out what fills the memory. Run: kubectl kubepods explain p -n shop"
        runbook_url: "https://github.com/kubepods/kubepods-exporter/blob/main/core/PROBLEMS.md#oom_killed"
        summary: "Pod shop/p ran out of memory (container_limit)."
  - alertname: KubepodsOom
    eval_time: 8m
    exp_alerts:
    - exp_labels: {namespace: shop, pod: p, cause: container_limit, severity: warning}
      exp_annotations:
        description: "OOMs in the last 15 minutes: at least 1. Container c hit its memory limit. The agent recommends 368Mi for c. Raise limits.memory, or find out what fills the memory. Its memory was still growing, so look for a leak if it is killed again. Run: kubectl kubepods explain p -n shop"
        runbook_url: "https://github.com/kubepods/kubepods-exporter/blob/main/core/PROBLEMS.md#oom_killed"
        summary: "Pod shop/p ran out of memory (container_limit)."
- name: the alert about a delay has the delay and the recommended limit
  interval: 1m
  input_series:
  - {series: 'kubepods_container_problem{namespace="shop", pod="search-0", container="api", problem="throttled_in_bursts", severity="warning"}', values: '1x20'}
  - {series: 'kubepods_container_cpu_throttle_delay_seconds{namespace="shop", pod="search-0", container="api"}', values: '1.213x12 25x7'}
  - {series: 'kubepods_alert{namespace="shop", pod="search-0", container="api", alert="throttled"}', values: '_x9 1.213x3 0x7'}
  - {series: 'kubepods_container_cpu_recommended_limit_cores{namespace="shop", pod="search-0", container="api"}', values: '2x20'}
  alert_rule_test:
  - {alertname: KubepodsThrottledTooLong, eval_time: 14m, exp_alerts: []}
  - alertname: KubepodsThrottledTooLong
    eval_time: 16m
    exp_alerts:
    - exp_labels: {namespace: shop, pod: search-0, severity: warning}
      exp_annotations:
        summary: A CPU limit keeps delaying the work of shop/search-0.
        description: >-
          It is throttled for too long at a time. Container api is delayed by up to about 1.2s. The agent recommends a CPU limit of 2 for api.
          Raise the limit, or accept the delay if no client waits. Run: kubectl kubepods explain search-0 -n shop
        runbook_url: https://github.com/kubepods/kubepods-exporter/blob/main/core/PROBLEMS.md#throttled
- name: "KubepodsLabelsOverridden: the scrape has moved the namespace, so no alert names the agent's"
  interval: 1m
  input_series:
  - {series: 'kubepods_pod_info{job="j", namespace="agent", exported_namespace="shop", pod="p"}', values: '_x5 1x10'}
  - {series: 'kubepods_container_oom_last_timestamp_seconds{job="j", namespace="agent", exported_namespace="shop", pod="p", container="c", cause="container_limit"}', values: '_x5 300x10'}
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
- name: "KubepodsOom: a pod that has only a uid gets a command for its node"
  interval: 1m
  input_series:
  - {series: 'kubepods_container_oom_last_timestamp_seconds{instance="n1", pod="0a1b2c3d-4e5f-4071-8293-000000000001", container="c", cause="unknown"}', values: '60x5'}
  alert_rule_test:
  - alertname: KubepodsOom
    eval_time: 5m
    exp_alerts:
    - exp_labels: {instance: n1, pod: 0a1b2c3d-4e5f-4071-8293-000000000001, cause: unknown, severity: warning}
      exp_annotations:
        summary: Pod /0a1b2c3d-4e5f-4071-8293-000000000001 ran out of memory (unknown).
        description: "OOMs in the last 15 minutes: at least 1. The agent could not tell which limit was hit. Compare the pod's memory with its limits. Run: kubectl kubepods incidents -A --node n1"
        runbook_url: https://github.com/kubepods/kubepods-exporter/blob/main/core/PROBLEMS.md#oom_killed
