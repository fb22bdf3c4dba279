# The recording rules for the dashboards, and the classic alerts. These alerts get no new features: workloads.rules.yaml has their successors.
# README.md describes each alert; kubepods-exporter.test.yaml has cases for `promtool test rules`.
# Scrape with honor_labels, so that namespace, pod and container name the measured container and not the agent. Groups run side by side, so a slow
# one does not delay the others.
#
# Descriptions look up values with the template function query. Each such line adds nothing if its value is missing, and can be deleted.
#
# The factor 1 drops the labels of Prometheus' feature type-and-unit-labels, so that both sides of an operator match.
#
# An alert about a pod has three steps: its own rule for kubepods_alert:condition, the shared rule kubepods_alert:owned, and the alert with its
# words. Search for the alert's name to find its condition. A healthy pod has none of these series.
groups:
- name: kubepods-exporter.records
  rules:
  # Share of periods that ended throttled. No value if the container ran in less than a tenth of the periods: its few periods say little.
  - record: namespace_pod_container:kubepods_throttled_periods:ratio5m
    expr: |
      increase(kubepods_container_cpu_throttled_periods_total[5m])
      / (increase(kubepods_container_cpu_periods_total[5m]) > 30 / kubepods_container_cpu_limit_period_seconds)
  # CPU usage divided by the lowest limit of the container and its ancestors.
  - record: namespace_pod_container:kubepods_cpu_utilisation:ratio5m
    expr: rate(kubepods_container_cpu_usage_seconds_total[5m]) / (1 * kubepods_container_cpu_effective_limit_cores)
  - record: namespace_pod_container:kubepods_working_set:ratio
    expr: kubepods_container_memory_working_set_bytes / kubepods_container_memory_limit_bytes

# What the containers of a workload needed in the last hour: the highest value of its pods. A workload keeps its name while its pods come and
# go. README.md says when a lower value is safe. A job that has ended has no kubepods_pod_info.
- name: kubepods-exporter.recommendations
  interval: 1m
  rules:
  - record: workload_container:kubepods_cpu_recommended_request_cores:max
    expr: |
      max by (cluster, namespace, workload_kind, workload, container) (
        kubepods_container_cpu_recommended_request_cores
        * on (cluster, instance, namespace, pod) group_left (workload_kind, workload)
          group by (cluster, instance, namespace, pod, workload_kind, workload) (kubepods_pod_info or kubepods_pod_recommendation_observed_seconds)
      )
  - record: workload_container:kubepods_cpu_recommended_limit_cores:max
    expr: |
      max by (cluster, namespace, workload_kind, workload, container) (
        kubepods_container_cpu_recommended_limit_cores
        * on (cluster, instance, namespace, pod) group_left (workload_kind, workload)
          group by (cluster, instance, namespace, pod, workload_kind, workload) (kubepods_pod_info or kubepods_pod_recommendation_observed_seconds)
      )
  - record: workload_container:kubepods_memory_recommended_request_bytes:max
    expr: |
      max by (cluster, namespace, workload_kind, workload, container) (
        kubepods_container_memory_recommended_request_bytes
        * on (cluster, instance, namespace, pod) group_left (workload_kind, workload)
          group by (cluster, instance, namespace, pod, workload_kind, workload) (kubepods_pod_info or kubepods_pod_recommendation_observed_seconds)
      )
  - record: workload_container:kubepods_memory_recommended_limit_bytes:max
    expr: |
      max by (cluster, namespace, workload_kind, workload, container) (
        kubepods_container_memory_recommended_limit_bytes
        * on (cluster, instance, namespace, pod) group_left (workload_kind, workload)
          group by (cluster, instance, namespace, pod, workload_kind, workload) (kubepods_pod_info or kubepods_pod_recommendation_observed_seconds)
      )
  - record: workload_container:kubepods_recommendation_withheld:max
    expr: |
      max by (cluster, namespace, workload_kind, workload, container, setting, reason) (
        kubepods_container_recommendation_withheld
        * on (cluster, instance, namespace, pod) group_left (workload_kind, workload)
          group by (cluster, instance, namespace, pod, workload_kind, workload) (kubepods_pod_recommendation_observed_seconds)
      )
  # Present while the container is observed. A scheduled run counts for eight more hours, so that three nightly runs make a day.
  - record: workload_container:kubepods_recommendation_observed:group
    expr: |
      group by (cluster, namespace, workload_kind, workload, container) (
        (workload_container:kubepods_memory_recommended_request_bytes:max or workload_container:kubepods_recommendation_withheld:max)
        and on (cluster, namespace, workload_kind, workload) kubepods_pod_recommendation_observed_seconds > 0
        or last_over_time(workload_container:kubepods_memory_recommended_request_bytes:max{workload_kind=~"CronJob|CronWorkflow|ScheduledSparkApplication|ScaledJob"}[8h])
        and on (cluster, namespace, workload_kind, workload)
          max_over_time(kubepods_pod_recommendation_observed_seconds{workload_kind=~"CronJob|CronWorkflow|ScheduledSparkApplication|ScaledJob"}[8h]) > 0
      )
  # What one pod needs to request. Init containers and the pod's own resources make it differ from the sum of its containers.
  - record: workload:kubepods_cpu_recommended_request_cores:max
    expr: |
      max by (cluster, namespace, workload_kind, workload) (
        kubepods_pod_cpu_recommended_request_cores
        * on (cluster, instance, namespace, pod) group_left (workload_kind, workload)
          group by (cluster, instance, namespace, pod, workload_kind, workload) (kubepods_pod_recommendation_observed_seconds)
      )
  - record: workload:kubepods_memory_recommended_request_bytes:max
    expr: |
      max by (cluster, namespace, workload_kind, workload) (
        kubepods_pod_memory_recommended_request_bytes
        * on (cluster, instance, namespace, pod) group_left (workload_kind, workload)
          group by (cluster, instance, namespace, pod, workload_kind, workload) (kubepods_pod_recommendation_observed_seconds)
      )
  # The current values, to compare with: limits of each container, requests of each pod.
  - record: workload_container:kubepods_cpu_limit_cores:min
    expr: |
      min by (cluster, namespace, workload_kind, workload, container) (
        kubepods_container_cpu_limit_cores
        * on (cluster, instance, namespace, pod) group_left (workload_kind, workload)
          max by (cluster, instance, namespace, pod, workload_kind, workload) (kubepods_pod_info)
      )
  - record: workload_container:kubepods_memory_limit_bytes:min
    expr: |
      min by (cluster, namespace, workload_kind, workload, container) (
        kubepods_container_memory_limit_bytes
        * on (cluster, instance, namespace, pod) group_left (workload_kind, workload)
          max by (cluster, instance, namespace, pod, workload_kind, workload) (kubepods_pod_info)
      )
  # Tells a container without a limit from one that has ended before its limit was scraped.
  - record: workload_container:kubepods_running:group
    expr: |
      group by (cluster, namespace, workload_kind, workload, container) (
        kubepods_container_memory_usage_bytes
        * on (cluster, instance, namespace, pod) group_left (workload_kind, workload)
          max by (cluster, instance, namespace, pod, workload_kind, workload) (kubepods_pod_info)
      )
  - record: workload:kubepods_cpu_request_cores:sum
    expr: |
      sum by (cluster, namespace, workload_kind, workload) (
        kubepods_pod_cpu_request_cores
        * on (cluster, instance, namespace, pod) group_left (workload_kind, workload)
          max by (cluster, instance, namespace, pod, workload_kind, workload) (kubepods_pod_info)
      )
  - record: workload:kubepods_memory_request_bytes:sum
    expr: |
      sum by (cluster, namespace, workload_kind, workload) (
        kubepods_pod_memory_request_bytes
        * on (cluster, instance, namespace, pod) group_left (workload_kind, workload)
          max by (cluster, instance, namespace, pod, workload_kind, workload) (kubepods_pod_info)
      )
  - record: workload:kubepods_pods:count
    expr: count by (cluster, namespace, workload_kind, workload) (max by (cluster, instance, namespace, pod, workload_kind, workload) (kubepods_pod_info))

# One sample an hour, for queries about weeks. The maxima overlap, so that no peak is lost if Prometheus is down for a few hours.
- name: kubepods-exporter.hours
  interval: 1h
  rules:
  - record: workload_container:kubepods_cpu_recommended_request_cores:max6h
    expr: max_over_time(workload_container:kubepods_cpu_recommended_request_cores:max[6h])
  - record: workload_container:kubepods_cpu_recommended_limit_cores:max6h
    expr: max_over_time(workload_container:kubepods_cpu_recommended_limit_cores:max[6h])
  - record: workload_container:kubepods_memory_recommended_request_bytes:max6h
    expr: max_over_time(workload_container:kubepods_memory_recommended_request_bytes:max[6h])
  - record: workload_container:kubepods_memory_recommended_limit_bytes:max6h
    expr: max_over_time(workload_container:kubepods_memory_recommended_limit_bytes:max[6h])
  - record: workload_container:kubepods_recommendation_withheld:max6h
    expr: max_over_time(workload_container:kubepods_recommendation_withheld:max[6h])
  - record: workload:kubepods_cpu_recommended_request_cores:max6h
    expr: max_over_time(workload:kubepods_cpu_recommended_request_cores:max[6h])
  - record: workload:kubepods_memory_recommended_request_bytes:max6h
    expr: max_over_time(workload:kubepods_memory_recommended_request_bytes:max[6h])
  - record: workload_container:kubepods_recommendation_observed_seconds:sum1h
    expr: 600 * clamp_max(count_over_time(workload_container:kubepods_recommendation_observed:group[1h:10m]), 6)
  - record: workload_container:kubepods_recommendation_timestamp_seconds:min1h
    expr: |
      min_over_time((
        timestamp(workload_container:kubepods_memory_recommended_request_bytes:max)
        or timestamp(workload_container:kubepods_cpu_recommended_request_cores:max)
      )[1h:10m])
  # +Inf if the container ran without a limit.
  - record: workload_container:kubepods_cpu_limit_cores:last2h
    expr: |
      last_over_time(workload_container:kubepods_cpu_limit_cores:min[2h])
      or Inf * last_over_time(workload_container:kubepods_running:group[2h])
  - record: workload_container:kubepods_memory_limit_bytes:last2h
    expr: |
      last_over_time(workload_container:kubepods_memory_limit_bytes:min[2h])
      or Inf * last_over_time(workload_container:kubepods_running:group[2h])
  - record: workload:kubepods_cpu_request_cores_per_pod:last2h
    expr: last_over_time(workload:kubepods_cpu_request_cores:sum[2h]) / last_over_time(workload:kubepods_pods:count[2h])
  - record: workload:kubepods_memory_request_bytes_per_pod:last2h
    expr: last_over_time(workload:kubepods_memory_request_bytes:sum[2h]) / last_over_time(workload:kubepods_pods:count[2h])
  - record: instance:kubepods_agent_kmsg_up:max2h
    expr: max_over_time(kubepods_agent_kmsg_up[2h])

# For the dashboards of the whole cluster. The agents export the sums of their nodes themselves.
- name: kubepods-exporter.overview
  interval: 1m
  rules:
  - record: namespace:kubepods_cpu_stalled_seconds:rate5m
    expr: sum by (cluster, namespace) (rate(kubepods_container_cpu_stalled_seconds_total[5m]))
  - record: namespace:kubepods_cpu_usage_seconds:rate5m
    expr: sum by (cluster, namespace) (rate(kubepods_pod_cpu_usage_seconds_total[5m]))
  - record: namespace:kubepods_cpu_request_cores:sum
    expr: sum by (cluster, namespace) (kubepods_pod_cpu_request_cores)
  - record: namespace:kubepods_memory_working_set_bytes:sum
    expr: sum by (cluster, namespace) (kubepods_pod_memory_working_set_bytes)
  - record: namespace:kubepods_memory_request_bytes:sum
    expr: sum by (cluster, namespace) (kubepods_pod_memory_request_bytes)
  # In the profile full, each pod and each container has seven of these counters, and nearly all are 0.
  - record: namespace_pod_container:kubepods_oom_incidents:nonzero
    expr: kubepods_container_oom_incidents_total > 0
  - record: namespace_pod:kubepods_unattributed_oom_incidents:nonzero
    expr: kubepods_pod_unattributed_oom_incidents_total > 0

# One sample in five minutes, for queries over days. Containers are recorded only if they have a limit.
- name: kubepods-exporter.usage
  interval: 5m
  rules:
  - record: namespace_pod:kubepods_cpu_usage_seconds:rate5m
    expr: rate(kubepods_pod_cpu_usage_seconds_total[5m])
  - record: namespace_pod:kubepods_memory_working_set_bytes:max5m
    expr: max_over_time(kubepods_pod_memory_working_set_bytes[5m])
  - record: namespace_pod_container:kubepods_cpu_usage_seconds:rate5m
    expr: rate(kubepods_container_cpu_usage_seconds_total[5m]) and count_over_time(kubepods_container_cpu_effective_limit_cores[5m])
  - record: namespace_pod_container:kubepods_memory_working_set_bytes:max5m
    expr: max_over_time(kubepods_container_memory_working_set_bytes[5m]) and count_over_time(kubepods_container_memory_limit_bytes[5m])
  - record: namespace_pod_container:kubepods_cpu_throttle_ratio:avg5m
    expr: avg_over_time(kubepods_container_cpu_throttle_ratio[5m])
  - record: namespace_pod_container:kubepods_cpu_throttle_ratio_max:max5m
    expr: max_over_time(kubepods_container_cpu_throttle_ratio_max[5m])

# The conditions of the alerts that wait before they fire.
- name: kubepods-exporter.conditions
  rules:
  - record: namespace_pod:kubepods_alert:condition
    labels: {alertname: KubepodsThrottled, problem: throttled}
    expr: |
      (
        namespace_pod_container:kubepods_throttled_periods:ratio5m > 0.25
        and on (cluster, instance, namespace, pod, container) rate(kubepods_container_cpu_stalled_seconds_total[5m]) > 0.1
        and namespace_pod_container:kubepods_cpu_utilisation:ratio5m > 0.2
      )
      unless on (cluster, instance, namespace, pod, container) time() - kubepods_container_start_time_seconds < 300
      unless on (cluster, instance, namespace, pod, container) ALERTS{alertname="KubepodsProblem", alertstate="firing", problem="heap_full"}

  - record: namespace_pod:kubepods_alert:condition
    labels: {alertname: KubepodsPodThrottled, problem: pod_throttled}
    expr: |
      (
        max without (container) (avg_over_time(kubepods_container_cpu_throttle_ratio_by_pod[5m])) > 0.25
        and rate(kubepods_pod_cpu_throttled_seconds_total[5m]) > 0.1
        and rate(kubepods_pod_cpu_usage_seconds_total[5m]) / (1 * kubepods_pod_cpu_limit_cores) > 0.2
      )
      unless time() - min without (container) (kubepods_container_start_time_seconds) < 300
      unless on (cluster, instance, namespace, pod) ALERTS{alertname="KubepodsProblem", alertstate="firing", problem="heap_full"}

  # The agent has the threshold: --throttle.delay-threshold. The alerts above wait less, so one of them reports a trouble that meets both conditions.
  # Once this alert fires, it stays, so that it does not resolve when the trouble gets worse.
  - record: namespace_pod:kubepods_alert:condition
    labels: {alertname: KubepodsThrottledTooLong, problem: throttled}
    expr: |
      max without (container, problem, severity, suspected) (
        kubepods_container_problem{problem=~"throttled|throttled_in_bursts|pod_throttled", severity!="info"}
        unless on (cluster, instance, namespace, pod, container) ALERTS{alertname="KubepodsThrottled", alertstate="firing"}
      )
      unless on (cluster, instance, namespace, pod) ALERTS{alertname=~"KubepodsPodThrottled|KubepodsRestartsWhileThrottled", alertstate="firing"}
      or max without (container, problem, severity, suspected) (
        kubepods_container_problem{problem=~"throttled|throttled_in_bursts|pod_throttled", severity!="info"}
      ) and on (cluster, instance, namespace, pod) ALERTS{alertname="KubepodsThrottledTooLong", alertstate="firing"}

  - record: namespace_pod:kubepods_alert:condition
    labels: {alertname: KubepodsCpuContention, problem: cpu_contention}
    expr: |
      avg_over_time(kubepods_container_cpu_contention_ratio[5m]) > 0.25
      unless on (cluster, instance, namespace, pod, container) ALERTS{alertname="KubepodsProblem", alertstate="firing", problem="reclaiming"}

  - record: namespace_pod:kubepods_alert:condition
    labels: {alertname: KubepodsReclaiming, problem: reclaiming}
    expr: |
      rate(kubepods_pod_memory_events_total{event="max"}[5m]) > 1
      and ignoring (event, resource)
        rate(kubepods_pod_pressure_stalled_seconds_total{resource="memory"}[5m]) > 0.05

  - record: namespace_pod:kubepods_alert:condition
    labels: {alertname: KubepodsMemoryGrows, problem: memory_grows}
    expr: min without (limit) (kubepods_container_memory_time_to_limit_seconds) < 86400

  - record: namespace_pod:kubepods_alert:condition
    labels: {alertname: KubepodsMemoryNearLimit, problem: memory_near_limit}
    expr: |
      namespace_pod_container:kubepods_working_set:ratio > 0.95
      and on (cluster, instance, namespace, pod, container)
        sum without (type) (kubepods_container_memory_stat_bytes{type=~"active_file|inactive_file|slab_reclaimable"})
        / kubepods_container_memory_limit_bytes < 0.05

  - record: namespace_pod:kubepods_alert:condition
    labels: {alertname: KubepodsPodMemoryNearLimit, problem: pod_memory_near_limit}
    expr: |
      (
        kubepods_pod_memory_working_set_bytes / kubepods_pod_memory_limit_bytes > 0.95
        and
          sum without (container, type) (kubepods_container_memory_stat_bytes{type=~"active_file|inactive_file|slab_reclaimable"})
          / kubepods_pod_memory_limit_bytes < 0.05
      )
      unless on (cluster, instance, namespace, pod) namespace_pod_container:kubepods_working_set:ratio > 0.95

  - record: namespace_pod:kubepods_alert:condition
    labels: {alertname: KubepodsPodThreadsNearLimit, problem: threads_near_limit}
    expr: kubepods_pod_threads / kubepods_pod_threads_limit > 0.9

  - record: namespace_pod:kubepods_alert:condition
    labels: {alertname: KubepodsPodStorageNearLimit, problem: storage_near_limit}
    expr: kubepods_pod_ephemeral_storage_usage_bytes / kubepods_pod_ephemeral_storage_limit_bytes > 0.9

  - record: namespace_pod:kubepods_alert:condition
    labels: {alertname: KubepodsDrift, problem: drift}
    expr: kubepods_container_drift == 1 or kubepods_pod_drift == 1 or kubepods_slice_drift == 1

  - record: namespace_pod:kubepods_alert:condition
    labels: {alertname: KubepodsMemoryProtectionBroken, problem: memory_protection_broken}
    expr: kubepods_container_finding{finding="memory_protection_broken"} == 1

# Reads an hour of each container with a CPU limit.
- name: kubepods-exporter.bursts
  interval: 3m
  rules:
  # An exporter that runs only while it is scraped has no calm seconds between its bursts. With native histograms there are no
  # buckets, and the counters take their place: histogram_count() would make Prometheus before 2.40 reject this file.
  - record: namespace_pod:kubepods_alert:condition
    labels: {alertname: KubepodsThrottledInBursts, problem: throttled_in_bursts}
    expr: |
      (
        (
          increase(kubepods_container_cpu_throttle_tick_ratio_count[1h])
          - ignoring (le) increase(kubepods_container_cpu_throttle_tick_ratio_bucket{le="0.5"}[1h])
          or sum without (throttled) (increase(kubepods_container_cpu_throttle_ticks_total{throttled="most"}[1h]))
        ) > 36
        and ignoring (le, throttled) (
          increase(kubepods_container_cpu_throttle_tick_ratio_bucket{le="0.5"}[1h:1m])
          or increase(kubepods_container_cpu_throttle_ticks_total{throttled="few"}[1h:1m])
        ) > 300
        unless on (cluster, instance, namespace, pod, container) namespace_pod_container:kubepods_throttled_periods:ratio5m > 0.25
      )
      unless time() - kubepods_container_start_time_seconds < 3600
      unless on (cluster, instance, namespace, pod, container) ALERTS{alertname="KubepodsProblem", alertstate="firing", problem="heap_full"}

- name: kubepods-exporter.alerts
  rules:
  # Two counts of the OOMs of the last 15 minutes, and the higher of both. They have series only after an OOM. A series without a container
  # has the OOMs that the agent could not assign to one.
  #
  # The counters miss an OOM before the first scrape of their series. In the profiles lean and alerts, that is each first OOM.
  - record: namespace_pod_container:kubepods_oom_incidents:increase15m
    expr: |
      round(increase(kubepods_container_oom_incidents_total[15m])) > 0
      or round(increase(kubepods_pod_unattributed_oom_incidents_total[15m])) > 0
  - record: namespace_pod_container:kubepods_oom_timestamp_seconds:min15m
    expr: min_over_time(kubepods_container_oom_last_timestamp_seconds[15m]) or min_over_time(kubepods_pod_unattributed_oom_last_timestamp_seconds[15m])
  - record: namespace_pod_container:kubepods_oom_timestamp_seconds:max15m
    expr: max_over_time(kubepods_container_oom_last_timestamp_seconds[15m]) or max_over_time(kubepods_pod_unattributed_oom_last_timestamp_seconds[15m])
  - record: namespace_pod_container:kubepods_oom_timestamp_seconds:changes15m
    expr: changes(kubepods_container_oom_last_timestamp_seconds[15m]) or changes(kubepods_pod_unattributed_oom_last_timestamp_seconds[15m])
  # The timestamps miss all but the last OOM between two scrapes. Each change is one OOM, and so is a recent first value. The factor is for
  # VictoriaMetrics, which counts the first sample of a series as a change. All operands are recorded, because a ruler may add a label to those.
  - record: namespace_pod_container:kubepods_oom_timestamps:count15m
    expr: |
      namespace_pod_container:kubepods_oom_timestamp_seconds:changes15m
      * (namespace_pod_container:kubepods_oom_timestamp_seconds:max15m > bool namespace_pod_container:kubepods_oom_timestamp_seconds:min15m)
      + (namespace_pod_container:kubepods_oom_timestamp_seconds:min15m > bool time() - 900) > 0
  - record: namespace_pod_container:kubepods_ooms:count15m
    expr: |
      namespace_pod_container:kubepods_oom_incidents:increase15m > namespace_pod_container:kubepods_oom_timestamps:count15m
      or namespace_pod_container:kubepods_oom_timestamps:count15m
      or namespace_pod_container:kubepods_oom_incidents:increase15m

  - record: namespace_pod:kubepods_alert:condition
    labels: {alertname: KubepodsOom, problem: oom_killed}
    expr: sum without (container) (namespace_pod_container:kubepods_ooms:count15m{cause=~"inner_limit|container_limit|pod_limit|unknown"}) > 0

  - record: namespace_pod:kubepods_alert:condition
    labels: {alertname: KubepodsNodeOomVictim, problem: node_oom_killed}
    expr: sum without (container) (namespace_pod_container:kubepods_ooms:count15m{cause=~"node|node_allocatable|qos_limit"}) > 0

  - record: namespace_pod:kubepods_alert:condition
    labels: {alertname: KubepodsPodEvicted, problem: evicted}
    expr: time() - max_over_time(kubepods_pod_eviction_last_timestamp_seconds[15m]) < 900

  - record: namespace_pod:kubepods_alert:condition
    labels: {alertname: KubepodsRestartsWhileThrottled, problem: probe_failed}
    expr: |
      sum without (cause, throttled) (
        (kubepods_container_terminations_total - kubepods_container_terminations_total offset 1h >= 0 or 1 * kubepods_container_terminations_total)
        and time() - kubepods_container_termination_last_timestamp_seconds{throttled="true", cause=~"killed|error|exited|unknown"} < 900
      ) > 1
      unless on (cluster, instance, namespace, pod) last_over_time(kubepods_pod_accepted{problem=~"killed|error|exited|ended"}[20m])

  # A single kill is critical for at most ten minutes, and must not make an alert critical. The ranges bridge the pauses between kills.
  - record: namespace_pod:kubepods_critical:lasting20m
    expr: |
      group by (cluster, instance, namespace, pod, severity) (last_over_time(kubepods_container_problem{severity="critical"}[10m]))
      and on (cluster, instance, namespace, pod) last_over_time(kubepods_container_problem{severity="critical"}[10m] offset 20m)

  # To alert on another problem, add its id to the first selector. The last part is for a pod that stays down.
  - record: namespace_pod:kubepods_alert:condition
    labels: {alertname: KubepodsProblem}
    expr: |
      max without (suspected) (
        kubepods_container_problem{problem=~"heap_full|volume_full|open_files_near_limit", severity!="info"}
        or kubepods_container_problem{problem="reclaiming", severity!="info"}
          unless on (cluster, instance, namespace, pod) (
            ALERTS{alertname="KubepodsReclaiming", alertstate="firing"}
            or namespace_pod:kubepods_alert:condition{alertname="KubepodsReclaiming"}
              unless on (cluster, instance, namespace, pod) kubepods_container_problem{problem="reclaiming"} offset 15m
          )
        or (
          last_over_time(kubepods_container_problem{problem=~"memory_unit|.*_failed|.*killed|error|exited|stopped.*", severity="critical"}[10m])
          and on (cluster, instance, namespace, pod) kubepods_container_problem{severity="critical"}
          or on (cluster, instance, namespace, pod) kubepods_container_problem{problem="not_running", severity="critical"}
        ) and on (cluster, instance, namespace, pod) namespace_pod:kubepods_critical:lasting20m
      )

  # Drops accepted problems, and adds the owner from the first source that has the pod. This rule's last result keeps an alert's labels after
  # the pod is deleted. The condition itself is the source for a pod whose owner is unknown.
  - record: namespace_pod:kubepods_alert:owned
    expr: |
      (
        namespace_pod:kubepods_alert:condition{exported_namespace=""}
        unless on (cluster, instance, namespace, pod, problem) last_over_time(kubepods_pod_accepted[20m])
      )
      * on (cluster, instance, namespace, pod) group_left (workload_kind, workload, label_team)
        topk by (cluster, instance, namespace, pod) (1, group by (cluster, instance, namespace, pod, workload_kind, workload, label_team) (
          kubepods_pod_labels
          * on (cluster, instance, namespace, pod) group_left (workload_kind, workload)
            topk by (cluster, instance, namespace, pod) (1, kubepods_pod_info)
          or on (cluster, instance, namespace, pod) kubepods_pod_info
          or on (cluster, instance, namespace, pod) kubepods_pod_terminated_info
          or on (cluster, instance, namespace, pod) namespace_pod:kubepods_alert:owned
          or on (cluster, instance, namespace, pod) namespace_pod:kubepods_alert:condition
        ))

  - alert: KubepodsProblem
    expr: namespace_pod:kubepods_alert:owned{alertname="KubepodsProblem"}
    for: 5m
    labels: {severity: '{{ $labels.severity }}'}
    annotations:
      summary: >-
        {{ with $labels.container }}Container {{ . }} of{{ else }}Pod{{ end }} {{ $labels.namespace }}/{{ $labels.pod }}
        has the problem {{ $labels.problem }}.
      description: >-
        {{ if eq $labels.problem "heap_full" }}Garbage collection takes most of its CPU time. Give the heap more room, or look for a leak.
        {{- else if eq $labels.problem "volume_full" }}A volume is full, or will be soon. Delete files, or enlarge the volume.
        {{- else if eq $labels.problem "open_files_near_limit" }}It is running out of file descriptors. Look for a leak, or raise ulimit -n.
        {{- else if eq $labels.problem "reclaiming" }}It rereads its files or waits for memory at a memory limit. Raise that limit.
        {{- else if eq $labels.severity "critical" }}It is down, or ends again and again.
        {{- end }}
        Run: kubectl kubepods explain {{ $labels.pod }} -n {{ $labels.namespace }}
      runbook_url: https://github.com/kubepods/kubepods-exporter/blob/main/core/PROBLEMS.md#{{ $labels.problem }}

  - alert: KubepodsPodEvicted
    expr: max without (problem) (namespace_pod:kubepods_alert:owned{alertname="KubepodsPodEvicted"})
    labels: {severity: warning}
    annotations:
      summary: The kubelet of {{ or $labels.node $labels.instance }} has evicted {{ $labels.namespace }}/{{ $labels.pod }} ({{ $labels.resource }}).
      description: >-
        The kubelet ended the pod because
        {{- $pod := printf "cluster=%q,instance=%q,namespace=%q,pod=%q" (index $labels "cluster") $labels.instance $labels.namespace $labels.pod }}
        {{- $node := printf "cluster=%q,instance=%q" (index $labels "cluster") $labels.instance }}
        {{- if eq $labels.resource "memory" }} the node was short of memory.
        {{- $threshold := printf `ceil(max(kubepods_node_memory_eviction_threshold_bytes{%s}) / 2^20) > 0` $node }}
        {{- range $threshold | query }} It evicts when less than {{ value . }}Mi are available.{{ end }}
        {{- $request := printf `ceil(max(last_over_time(kubepods_pod_memory_request_bytes{%s}[20m])) / 2^20) > 0` $pod }}
        {{- range $request | query }} The pod requested {{ value . }}Mi.{{ end }}
        Another pod may have caused the shortage. Raise requests.memory of the node's pods to what they use.
        {{- else if eq $labels.resource "ephemeral-storage" }} it exceeded a storage limit, or the node was short of disk space.
        {{- $limit := printf `ceil(max(last_over_time(kubepods_pod_ephemeral_storage_limit_bytes{%s}[20m])) / 2^20)` $pod }}
        {{- range $limit | query }} Its containers' limits.ephemeral-storage add up to {{ value . }}Mi.{{ end }}
        Let it write less, or raise the limit that was hit.
        {{- else if eq $labels.resource "inodes" }} the node was short of inodes. Find the pod that creates many files.
        {{- else if eq $labels.resource "pids" }} the node was short of process ids. Find the pod that leaks threads or processes.
        {{- else }} of a shortage or a limit. Read the message in the pod's status.
        {{- end }}
        Run: kubectl kubepods explain {{ $labels.pod }} -n {{ $labels.namespace }}
      runbook_url: https://github.com/kubepods/kubepods-exporter/blob/main/core/PROBLEMS.md#evicted

  - alert: KubepodsRestartsWhileThrottled
    expr: max without (problem) (namespace_pod:kubepods_alert:owned{alertname="KubepodsRestartsWhileThrottled"})
    labels: {severity: warning}
    annotations:
      summary: Container {{ $labels.container }} of {{ $labels.namespace }}/{{ $labels.pod }} ends again and again while it is throttled.
      description: >-
        It has ended {{ $value }} times after most of its CPU periods were throttled. The CPU limit may make a probe fail.
        {{- $pod := printf "cluster=%q,instance=%q,namespace=%q,pod=%q" (index $labels "cluster") $labels.instance $labels.namespace $labels.pod }}
        {{- $container := printf "%s,container=%q" $pod $labels.container }}
        {{- $limit := printf `max(last_over_time(kubepods_container_cpu_effective_limit_cores{%s}[20m]))` $container }}
        {{- $advice := printf `max(kubepods_container_cpu_recommended_limit_cores{%s}) > %s` $container $limit }}
        {{- range $limit | query }} That limit is {{ value . | humanize }}.{{ end }}
        {{- range $advice | query }} The agent recommends a limit of {{ value . | humanize }}.{{ end }}
        Raise limits.cpu, or the probe's timeoutSeconds.
        Run: kubectl kubepods explain {{ $labels.pod }} -n {{ $labels.namespace }}
      runbook_url: https://github.com/kubepods/kubepods-exporter/blob/main/core/PROBLEMS.md#probe_failed

  # $hit is the limit at the time of the OOM. Older agents do not export it. Then the lowest limit that was scraped takes its place.
  - alert: KubepodsOom
    expr: max without (problem) (namespace_pod:kubepods_alert:owned{alertname="KubepodsOom"})
    labels: {severity: warning}
    annotations:
      summary: Pod {{ $labels.namespace }}/{{ $labels.pod }} ran out of memory ({{ $labels.cause }}).
      description: >-
        OOMs in the last 15 minutes: at least {{ $value | printf `%.0f` }}.
        {{- $pod := printf "cluster=%q,instance=%q,namespace=%q,pod=%q" (index $labels "cluster") $labels.instance $labels.namespace $labels.pod }}
        {{- $ooms := printf `namespace_pod_container:kubepods_ooms:count15m{%s,container!="",cause=%q}` $pod $labels.cause }}
        {{- $hit := printf `last_over_time(kubepods_container_oom_last_limit_bytes{%s,cause=%q}[15m]) and on (container) %s` $pod $labels.cause $ooms }}
        {{- $soon := printf `min_over_time(kubepods_container_memory_time_to_limit_seconds{%s,limit!="node"}[15m]) < 1800` $pod }}
        {{- $grows := printf `max_over_time(kubepods_container_problem{%s,problem="memory_grows"}[15m])` $pod }}
        {{- $leak := printf `((%s or %s) and on (container) %s)` $soon $grows $ooms }}
        {{- $step := "Raise limits.memory, or find out what fills the memory." }}
        {{- define "hit" }} Container {{ label "container" . }} hit its memory limit{{ with value . }} of {{ . }}Mi{{ end }}.{{ end }}
        {{- if eq $labels.cause "container_limit" }}
        {{- $scraped := printf `min_over_time(kubepods_container_memory_limit_bytes{%s}[20m]) and on (container) %s` $pod $ooms }}
        {{- $limits := printf `ceil(max by (container) (%s or on (container) %s or on (container) 0 * %s) / 2^20)` $hit $scraped $ooms }}
        {{- $need := printf `ceil(max by (container) (kubepods_container_memory_recommended_limit_bytes{%s}) / 2^20)` $pod }}
        {{- $advice := printf `%s > %s` $need $limits }}
        {{- range $limits | query | sortByLabel "container" }}{{ template "hit" . }}{{ end }}
        {{- range $advice | query | sortByLabel "container" }} The agent recommends {{ value . }}Mi for {{ label "container" . }}.{{ end }}
        {{- else if eq $labels.cause "pod_limit" }}
        {{- $limit := printf `ceil((max(%s) or max(min_over_time(kubepods_pod_memory_limit_bytes{%s}[20m]))) / 2^20)` $hit $pod }}
        {{- $advice := printf `ceil(max(kubepods_pod_memory_recommended_limit_bytes{%s}) / 2^20)` $pod }}
        {{- range $limit | query }} The pod hit its memory limit of {{ value . }}Mi.{{ end }}
        {{- range $advice | query }} The agent recommends {{ value . }}Mi.{{ end }}
        {{- $step = "Raise spec.resources.limits.memory. If the pod has none, raise the containers' limits.memory." }}
        {{- else if eq $labels.cause "inner_limit" }}
        {{- $limits := printf `ceil(max by (container) (%s) / 2^20)` $hit }}
        {{- range $limits | query }} A cgroup inside container {{ label "container" . }} hit its limit of {{ value . }}Mi.{{ end }}
        {{- $step = "Raise the limit where it is set: in Docker, Podman or systemd inside the container." }}
        {{- else }}
        {{- $step = "The agent could not tell which limit was hit. Compare the pod's memory with its limits." }}
        {{- end }}
        {{- if $leak | query }}{{ $step = print $step " Its memory was still growing, so look for a leak if it is killed again." }}{{ end }}
        {{ $step }}
        Run: kubectl kubepods {{ if match "^[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}$" $labels.pod }}incidents -A --node {{ or $labels.node $labels.instance }}
        {{- else }}explain {{ $labels.pod }} -n {{ $labels.namespace }}{{ end }}
      runbook_url: https://github.com/kubepods/kubepods-exporter/blob/main/core/PROBLEMS.md#oom_killed

  # Waits, because an OOM may get its pod a minute later.
  - alert: KubepodsOomInUnknownPod
    expr: |
      max without (slice, cause) (kubepods_slice_oom_last_timestamp_seconds{slice="kubepods", cause="unknown"}) > time() - 900
      unless on (cluster, instance) (
        max_over_time(kubepods_container_oom_last_timestamp_seconds{cause="unknown"}[15m])
        or max_over_time(kubepods_pod_unattributed_oom_last_timestamp_seconds{cause="unknown"}[15m])
      ) > time() - 900
    for: 2m
    labels: {severity: warning}
    annotations:
      summary: An unknown pod on {{ or $labels.node $labels.instance }} ran out of memory.
      description: >-
        The pod ended before the agent could read it, and the kernel log does not name it.
        Run: kubectl kubepods incidents -A --node {{ or $labels.node $labels.instance }}
      runbook_url: https://github.com/kubepods/kubepods-exporter/blob/main/deploy/rules/README.md#kubepodsoominunknownpod

  - alert: KubepodsNodeOom
    expr: |
      sum without (slice) (
        increase(kubepods_slice_oom_incidents_total{slice="kubepods", cause=~"node|node_allocatable|qos_limit"}[15m]) != 0
        or max_over_time(kubepods_slice_oom_last_timestamp_seconds{slice="kubepods", cause=~"node|node_allocatable|qos_limit"}[15m]) > bool time() - 900
      ) > 0
    labels: {severity: critical}
    annotations:
      summary: Node {{ or $labels.node $labels.instance }} killed processes of pods that were within their limits ({{ $labels.cause }}).
      description: >-
        OOMs in the last 15 minutes, caused by a limit on all pods or by the node's own memory: at least {{ $value | printf `%.0f` }}.
        Run: kubectl kubepods incidents -A --node {{ or $labels.node $labels.instance }}
      runbook_url: https://github.com/kubepods/kubepods-exporter/blob/main/deploy/rules/README.md#kubepodsnodeoom

  - alert: KubepodsNodeOomVictim
    expr: max without (problem) (namespace_pod:kubepods_alert:owned{alertname="KubepodsNodeOomVictim"})
    labels: {severity: warning}
    annotations:
      summary: >-
        Pod {{ $labels.namespace }}/{{ $labels.pod }} was OOM-killed because memory was short
        on {{ or $labels.node $labels.instance }} ({{ $labels.cause }}).
      description: >-
        OOMs in the last 15 minutes: at least {{ $value | printf `%.0f` }}. The pod was within its own limits, but
        {{- $pod := printf "cluster=%q,instance=%q,namespace=%q,pod=%q" (index $labels "cluster") $labels.instance $labels.namespace $labels.pod }}
        {{- $node := printf "cluster=%q,instance=%q" (index $labels "cluster") $labels.instance }}
        {{- $ooms := printf `namespace_pod_container:kubepods_ooms:count15m{%s,container!="",cause=%q}` $pod $labels.cause }}
        {{- $hit := printf `last_over_time(kubepods_container_oom_last_limit_bytes{%s,cause=%q}[15m]) and on (container) %s` $pod $labels.cause $ooms }}
        {{- if eq $labels.cause "node" }} the node had no memory left.
        {{- range printf `max(kubepods_node_memory_capacity_bytes{%s})` $node | query }} The node has {{ value . | humanize1024 }}.{{ end }}
        {{- else }} all pods {{ if eq $labels.cause "qos_limit" }}of its QoS class{{ else }}of the node{{ end }} together hit their limit.
        {{- range printf `max(%s)` $hit | query }} That limit is {{ value . | humanize1024 }}.{{ end }}
        {{- end }}
        {{- $request := printf `ceil(max(last_over_time(kubepods_pod_memory_request_bytes{%s}[20m])) / 2^20) > 0` $pod }}
        {{- range $request | query }} The pod requested {{ value . }}Mi.{{ end }}
        Raise requests.memory to what the pods use. A higher limit does not help.
        Run: kubectl kubepods {{ if match "^[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}$" $labels.pod }}incidents -A --node {{ or $labels.node $labels.instance }}
        {{- else }}explain {{ $labels.pod }} -n {{ $labels.namespace }}{{ end }}
      runbook_url: https://github.com/kubepods/kubepods-exporter/blob/main/core/PROBLEMS.md#node_oom_killed

# Hosted services allow 20 rules in a group. These alerts wait anyway, so they need not follow the recorded series in the same evaluation.
- name: kubepods-exporter.lasting
  rules:
  - alert: KubepodsThrottled
    expr: max without (problem) (namespace_pod:kubepods_alert:owned{alertname="KubepodsThrottled"})
    for: 10m
    labels: {severity: warning}
    annotations:
      summary: Container {{ $labels.container }} of {{ $labels.namespace }}/{{ $labels.pod }} is slowed down by its CPU limit.
      description: >-
        In the last five minutes, {{ $value | humanizePercentage }} of its CPU periods ended throttled.
        {{- $pod := printf "cluster=%q,instance=%q,namespace=%q,pod=%q" (index $labels "cluster") $labels.instance $labels.namespace $labels.pod }}
        {{- $container := printf "%s,container=%q" $pod $labels.container }}
        {{- $limit := printf `max(kubepods_container_cpu_effective_limit_cores{%s})` $container }}
        {{- $advice := printf `max(kubepods_container_cpu_recommended_limit_cores{%s}) > %s` $container $limit }}
        {{- range $limit | query }} Its CPU limit is {{ value . | humanize }}.{{ end }}
        {{- range $advice | query }} The agent recommends a limit of {{ value . | humanize }}.{{ end }}
        Raise limits.cpu, or let the program run fewer threads at once.
        Run: kubectl kubepods explain {{ $labels.pod }} -n {{ $labels.namespace }}
      runbook_url: https://github.com/kubepods/kubepods-exporter/blob/main/core/PROBLEMS.md#throttled

  - alert: KubepodsPodThrottled
    expr: max without (problem) (namespace_pod:kubepods_alert:owned{alertname="KubepodsPodThrottled"})
    for: 10m
    labels: {severity: warning}
    annotations:
      summary: The containers of {{ $labels.namespace }}/{{ $labels.pod }} are slowed down by the pod's CPU limit.
      description: >-
        In the last five minutes, {{ $value | humanizePercentage }} of the periods ended throttled by the limit that the containers share.
        {{- $pod := printf "cluster=%q,instance=%q,namespace=%q,pod=%q" (index $labels "cluster") $labels.instance $labels.namespace $labels.pod }}
        {{- $advice := printf `max(kubepods_pod_cpu_recommended_limit_cores{%s})` $pod }}
        {{- range printf `max(kubepods_pod_cpu_limit_cores{%s})` $pod | query }} That limit is {{ value . | humanize }}.{{ end }}
        {{- range $advice | query }} The agent recommends a limit of {{ value . | humanize }}.{{ end }}
        Raise spec.resources.limits.cpu. If the pod has none, raise the containers' limits.cpu.
        Run: kubectl kubepods explain {{ $labels.pod }} -n {{ $labels.namespace }}
      runbook_url: https://github.com/kubepods/kubepods-exporter/blob/main/core/PROBLEMS.md#pod_throttled

  # The delay is the value of the agent's alert. During an overload, the gauge of the delay has only the time for which the container was stopped.
  - alert: KubepodsThrottledTooLong
    expr: max without (problem) (namespace_pod:kubepods_alert:owned{alertname="KubepodsThrottledTooLong"})
    for: 15m
    labels: {severity: warning}
    annotations:
      summary: A CPU limit keeps delaying the work of {{ $labels.namespace }}/{{ $labels.pod }}.
      description: >-
        It is throttled for too long at a time.
        {{- $pod := printf "cluster=%q,instance=%q,namespace=%q,pod=%q" (index $labels "cluster") $labels.instance $labels.namespace $labels.pod }}
        {{- $slow := printf `and on (container) kubepods_container_problem{%s,problem=~".*throttled.*",severity!="info"}` $pod }}
        {{- $delay := printf `round(max by (container) (max_over_time(kubepods_alert{%s,alert="throttled"}[10m])), 0.05) >= 0.1 %s` $pod $slow }}
        {{- $shared := printf `max(kubepods_pod_cpu_recommended_limit_cores{%s})` $pod }}
        {{- $advice := printf `max by (container) (kubepods_container_cpu_recommended_limit_cores{%s}) %s unless on () %s` $pod $slow $shared }}
        {{- range $delay | query | sortByLabel "container" }} Container {{ label "container" . }} is delayed by up to about {{ value . | humanizeDuration }}.{{ end }}
        {{- range $advice | query | sortByLabel "container" }} The agent recommends a CPU limit of {{ value . | humanize }} for {{ label "container" . }}.{{ end }}
        {{- range $shared | query }} The agent recommends a CPU limit of {{ value . | humanize }} for the pod.{{ end }}
        Raise the limit, or accept the delay if no client waits.
        Run: kubectl kubepods explain {{ $labels.pod }} -n {{ $labels.namespace }}
      runbook_url: https://github.com/kubepods/kubepods-exporter/blob/main/core/PROBLEMS.md#throttled

  - alert: KubepodsCpuContention
    expr: max without (problem) (namespace_pod:kubepods_alert:owned{alertname="KubepodsCpuContention"})
    for: 15m
    labels: {severity: warning}
    annotations:
      summary: >-
        Container {{ $labels.container }} of {{ $labels.namespace }}/{{ $labels.pod }} is slowed down by others
        on {{ or $labels.node $labels.instance }}.
      description: >-
        In {{ $value | humanizePercentage }} of the last five minutes, it waited for CPUs that others used.
        {{- $pod := printf "cluster=%q,instance=%q,namespace=%q,pod=%q" (index $labels "cluster") $labels.instance $labels.namespace $labels.pod }}
        {{- range printf `max(kubepods_pod_cpu_request_cores{%s}) > 0` $pod | query }} Its pod's CPU request is {{ value . | humanize }}.{{ end }}
        Raise requests.cpu, or limit the pods that use more than they request. A higher limit does not help.
        Run: kubectl kubepods explain {{ $labels.pod }} -n {{ $labels.namespace }}
      runbook_url: https://github.com/kubepods/kubepods-exporter/blob/main/core/PROBLEMS.md#cpu_contention

  - alert: KubepodsReclaiming
    expr: max without (problem) (namespace_pod:kubepods_alert:owned{alertname="KubepodsReclaiming"})
    for: 10m
    labels: {severity: warning}
    annotations:
      summary: Pod {{ $labels.namespace }}/{{ $labels.pod }} is slowed down by its memory limit.
      description: >-
        It reaches a memory limit {{ $value | humanize }} times a second, and waits for memory for more than 5 % of the time.
        {{- $pod := printf "cluster=%q,instance=%q,namespace=%q,pod=%q" (index $labels "cluster") $labels.instance $labels.namespace $labels.pod }}
        {{- $cache := printf `kubepods_container_memory_stat_bytes{%s,type="inactive_file"}` $pod }}
        {{- $used := printf `(kubepods_container_memory_working_set_bytes{%s} + ignoring (type) %s)` $pod $cache }}
        {{- $full := printf `ceil(max by (container) (kubepods_container_memory_limit_bytes{%s} < %s / 0.9) / 2^20)` $pod $used }}
        {{- $shared := printf `ceil(max(kubepods_pod_memory_limit_bytes{%s}) / 2^20) unless on () %s` $pod $full }}
        {{- range $full | query | sortByLabel "container" }} The limit of container {{ label "container" . }} is {{ value . }}Mi.{{ end }}
        {{- range $shared | query }} The limit of the pod is {{ value . }}Mi.{{ end }}
        Raise limits.memory, or the pod's limit if that is the one it reaches.
        Run: kubectl kubepods explain {{ $labels.pod }} -n {{ $labels.namespace }}
      runbook_url: https://github.com/kubepods/kubepods-exporter/blob/main/core/PROBLEMS.md#reclaiming

  - alert: KubepodsMemoryGrows
    expr: max without (problem) (namespace_pod:kubepods_alert:owned{alertname="KubepodsMemoryGrows"})
    for: 2m
    labels: {severity: warning}
    annotations:
      summary: The memory of container {{ $labels.container }} of {{ $labels.namespace }}/{{ $labels.pod }} grows steadily.
      description: >-
        At this rate, it reaches a limit in {{ $value | humanizeDuration }}.
        {{- $pod := printf "cluster=%q,instance=%q,namespace=%q,pod=%q" (index $labels "cluster") $labels.instance $labels.namespace $labels.pod }}
        {{- $container := printf "%s,container=%q" $pod $labels.container }}
        {{- $nearest := "" }}
        {{- range printf `bottomk(1, kubepods_container_memory_time_to_limit_seconds{%s})` $container | query }}{{ $nearest = label "limit" . }}{{ end }}
        {{- $limit := printf `ceil(max(kubepods_%s_memory_limit_bytes{%s,container=~"%s|"}) / 2^20)` $nearest $pod $labels.container }}
        {{- if $nearest }} That is the limit of the {{ $nearest }}{{ range $limit | query }}, {{ value . }}Mi{{ end }}.{{ end }}
        Look for a leak, or for a cache without a bound. A higher limit only delays the kill.
        Run: kubectl kubepods explain {{ $labels.pod }} -n {{ $labels.namespace }}
      runbook_url: https://github.com/kubepods/kubepods-exporter/blob/main/core/PROBLEMS.md#memory_grows

  - alert: KubepodsMemoryNearLimit
    expr: max without (problem) (namespace_pod:kubepods_alert:owned{alertname="KubepodsMemoryNearLimit"})
    for: 15m
    labels: {severity: warning}
    annotations:
      summary: Container {{ $labels.container }} of {{ $labels.namespace }}/{{ $labels.pod }} is close to its memory limit.
      description: >-
        Its working set is {{ $value | humanizePercentage }} of the limit, and the kernel can free hardly any of it.
        {{- $pod := printf "cluster=%q,instance=%q,namespace=%q,pod=%q" (index $labels "cluster") $labels.instance $labels.namespace $labels.pod }}
        {{- $container := printf "%s,container=%q" $pod $labels.container }}
        {{- range printf `ceil(max(kubepods_container_memory_limit_bytes{%s}) / 2^20)` $container | query }} The limit is {{ value . }}Mi.{{ end }}
        Raise limits.memory, or let the program use less.
        Run: kubectl kubepods explain {{ $labels.pod }} -n {{ $labels.namespace }}
      runbook_url: https://github.com/kubepods/kubepods-exporter/blob/main/core/PROBLEMS.md#memory_near_limit

  - alert: KubepodsPodMemoryNearLimit
    expr: max without (problem) (namespace_pod:kubepods_alert:owned{alertname="KubepodsPodMemoryNearLimit"})
    for: 15m
    labels: {severity: warning}
    annotations:
      summary: Pod {{ $labels.namespace }}/{{ $labels.pod }} is close to its memory limit, although none of its containers is.
      description: >-
        The pod's working set is {{ $value | humanizePercentage }} of the limit that its containers share.
        {{- $pod := printf "cluster=%q,instance=%q,namespace=%q,pod=%q" (index $labels "cluster") $labels.instance $labels.namespace $labels.pod }}
        {{- range printf `ceil(max(kubepods_pod_memory_limit_bytes{%s}) / 2^20)` $pod | query }} That limit is {{ value . }}Mi.{{ end }}
        Raise spec.resources.limits.memory. If the pod has none, raise the containers' limits.memory.
        Run: kubectl kubepods explain {{ $labels.pod }} -n {{ $labels.namespace }}
      runbook_url: https://github.com/kubepods/kubepods-exporter/blob/main/core/PROBLEMS.md#pod_memory_near_limit

  - alert: KubepodsPodThreadsNearLimit
    expr: max without (problem) (namespace_pod:kubepods_alert:owned{alertname="KubepodsPodThreadsNearLimit"})
    for: 5m
    labels: {severity: warning}
    annotations:
      summary: Pod {{ $labels.namespace }}/{{ $labels.pod }} is close to its limit of threads.
      description: >-
        It has {{ $value | humanizePercentage }} of the allowed threads. At the limit, its containers cannot start threads or processes.
        {{- $pod := printf "cluster=%q,instance=%q,namespace=%q,pod=%q" (index $labels "cluster") $labels.instance $labels.namespace $labels.pod }}
        {{- range printf `max(kubepods_pod_threads_limit{%s})` $pod | query }} The limit is {{ value . | printf "%.0f" }}.{{ end }}
        Look for a leak of threads or for zombies, or raise the kubelet's podPidsLimit.
        Run: kubectl kubepods explain {{ $labels.pod }} -n {{ $labels.namespace }}
      runbook_url: https://github.com/kubepods/kubepods-exporter/blob/main/core/PROBLEMS.md#threads_near_limit

  - alert: KubepodsPodStorageNearLimit
    expr: max without (problem) (namespace_pod:kubepods_alert:owned{alertname="KubepodsPodStorageNearLimit"})
    for: 2m
    labels: {severity: warning}
    annotations:
      summary: Pod {{ $labels.namespace }}/{{ $labels.pod }} is close to its limit of ephemeral storage.
      description: >-
        It uses {{ $value | humanizePercentage }} of the allowed disk space. Above the limit, the kubelet evicts it.
        {{- $pod := printf "cluster=%q,instance=%q,namespace=%q,pod=%q" (index $labels "cluster") $labels.instance $labels.namespace $labels.pod }}
        {{- range printf `ceil(max(kubepods_pod_ephemeral_storage_limit_bytes{%s}) / 2^20)` $pod | query }} The limit is {{ value . }}Mi.{{ end }}
        Let it write less or delete old files, or raise limits.ephemeral-storage.
        Run: kubectl kubepods explain {{ $labels.pod }} -n {{ $labels.namespace }}
      runbook_url: https://github.com/kubepods/kubepods-exporter/blob/main/core/PROBLEMS.md#storage_near_limit

  - alert: KubepodsDrift
    expr: max without (problem) (namespace_pod:kubepods_alert:owned{alertname="KubepodsDrift"})
    for: 30m
    labels: {severity: warning}
    annotations:
      summary: >-
        {{ $labels.file }} of {{ with $labels.slice }}slice {{ . }}
        {{- else }}{{ with $labels.container }}container {{ . }} of {{ end }}{{ $labels.namespace }}/{{ $labels.pod }}{{ end }} differs from the spec.
      description: >-
        For half an hour, the kernel has been enforcing another value than the spec asks for. Find out what wrote it.
        {{- if not $labels.slice }} A new pod gets the spec's values.{{ end }}
        Run: kubectl kubepods {{ if $labels.slice }}top -A --node {{ or $labels.node $labels.instance }}
        {{- else }}explain {{ $labels.pod }} -n {{ $labels.namespace }}{{ end }}
      runbook_url: https://github.com/kubepods/kubepods-exporter/blob/main/core/PROBLEMS.md#drift

  - alert: KubepodsMemoryProtectionBroken
    expr: max without (problem) (namespace_pod:kubepods_alert:owned{alertname="KubepodsMemoryProtectionBroken"})
    for: 30m
    labels: {severity: info}
    annotations:
      summary: memory.min or memory.low of container {{ $labels.container }} of {{ $labels.namespace }}/{{ $labels.pod }} has no effect.
      description: >-
        The pod or its QoS class protects less memory than the container asks for.
        Ask the node's operator to give the cgroups above the container at least the same protection.
        Run: kubectl kubepods explain {{ $labels.pod }} -n {{ $labels.namespace }}
      runbook_url: https://github.com/kubepods/kubepods-exporter/blob/main/core/PROBLEMS.md#memory_protection_broken

  - alert: KubepodsThrottledInBursts
    expr: max without (problem) (namespace_pod:kubepods_alert:owned{alertname="KubepodsThrottledInBursts"})
    for: 15m
    labels: {severity: info}
    annotations:
      summary: Container {{ $labels.container }} of {{ $labels.namespace }}/{{ $labels.pod }} is throttled in bursts.
      description: >-
        Most CPU periods ended throttled in {{ $value | printf "%.0f" }} seconds of the last hour, although few did on average.
        {{- $pod := printf "cluster=%q,instance=%q,namespace=%q,pod=%q" (index $labels "cluster") $labels.instance $labels.namespace $labels.pod }}
        {{- $container := printf "%s,container=%q" $pod $labels.container }}
        {{- $limit := printf `max(kubepods_container_cpu_effective_limit_cores{%s})` $container }}
        {{- $advice := printf `max(kubepods_container_cpu_recommended_limit_cores{%s}) > %s` $container $limit }}
        {{- range $limit | query }} Its CPU limit is {{ value . | humanize }}.{{ end }}
        {{- range $advice | query }} The agent recommends a limit of {{ value . | humanize }}.{{ end }}
        Raise limits.cpu until it covers the bursts. The request can stay.
        Run: kubectl kubepods explain {{ $labels.pod }} -n {{ $labels.namespace }}
      runbook_url: https://github.com/kubepods/kubepods-exporter/blob/main/core/PROBLEMS.md#throttled_in_bursts

- name: kubepods-exporter.nodes
  rules:
  # Older agents have no kubepods_node_memory_until_eviction_bytes.
  - alert: KubepodsNodeNearEviction
    expr: |
      (
        1 * kubepods_node_memory_until_eviction_bytes
        or kubepods_node_memory_available_bytes - (kubepods_node_memory_eviction_threshold_bytes > 0)
      )
      / (1 * kubepods_node_memory_capacity_bytes) < 0.03
    for: 5m
    labels: {severity: warning}
    annotations:
      summary: The kubelet of {{ or $labels.node $labels.instance }} will soon evict pods, because memory is short.
      description: >-
        {{ $value | humanizePercentage }} of the node's memory is left before it does.
        Run: kubectl kubepods top -A --node {{ or $labels.node $labels.instance }} --sort-by eviction
      runbook_url: https://github.com/kubepods/kubepods-exporter/blob/main/deploy/rules/README.md#kubepodsnodeneareviction

  # A job that finds its targets by annotation has any name, but copies the labels of the Service or the pod. nameOverride changes only the first.
  - alert: KubepodsAgentDown
    expr: |
      up{job=~"(.*/)?kubepods-exporter"} == 0
      or up{app_kubernetes_io_name="kubepods-exporter"} == 0
      or up{app_kubernetes_io_part_of="kubepods-exporter"} == 0
      or up{kubepods_exporter_agent="true"} == 0
    for: 10m
    labels: {severity: warning}
    annotations:
      summary: The agent of {{ or $labels.node $labels.instance }} cannot be scraped.
      description: With --state.file, OOM kills of this time are still counted later. Ratios of throttling are missing.
      runbook_url: https://github.com/kubepods/kubepods-exporter/blob/main/deploy/rules/README.md#kubepodsagentdown

  # Some privilege levels have no access to the kernel log, so only an agent that has read it before is reported.
  - alert: KubepodsAgentBlind
    expr: |
      kubepods_agent_pod_watch_up == 0
      or kubepods_agent_hidden{by="cgroup_namespace"} == 1
      or kubepods_agent_containers_left_out > 0
      or kubepods_agent_kmsg_up == 0
        and on (cluster, instance) (max_over_time(kubepods_agent_kmsg_up[2h:2m]) == 1 or max_over_time(instance:kubepods_agent_kmsg_up:max2h[7d]) == 1)
    for: 15m
    labels: {severity: warning}
    annotations:
      summary: The agent of {{ or $labels.node $labels.instance }} does not see everything on its node.
      description: >-
        It gets no names from the API server, has lost the kernel log, has no memory for all containers, or runs in its own cgroup namespace.
        Its log says which.
      runbook_url: https://github.com/kubepods/kubepods-exporter/blob/main/deploy/rules/README.md#kubepodsagentblind

  - alert: KubepodsAgentLagging
    expr: increase(kubepods_agent_ticks_skipped_total[15m]) > 30
    for: 15m
    labels: {severity: warning}
    annotations:
      summary: The agent of {{ or $labels.node $labels.instance }} cannot keep up.
      description: "It skipped {{ $value | printf `%.0f` }} reads in the last 15 minutes, so short bursts of throttling are averaged out."
      runbook_url: https://github.com/kubepods/kubepods-exporter/blob/main/deploy/rules/README.md#kubepodsagentlagging

  - alert: KubepodsAgentForgetful
    expr: increase(kubepods_agent_state_file_errors_total[15m]) > 0
    for: 15m
    labels: {severity: warning}
    annotations:
      summary: The agent of {{ or $labels.node $labels.instance }} cannot write its state file.
      description: After a restart, OOM counts continue from the last version that was written.
      runbook_url: https://github.com/kubepods/kubepods-exporter/blob/main/deploy/rules/README.md#kubepodsagentforgetful

  # A certificate and its key are replaced one after the other, which is rejected for a moment.
  - alert: KubepodsAgentConfigRejected
    expr: kubepods_agent_web_config_rejected == 1
    for: 5m
    labels: {severity: warning}
    annotations:
      summary: The agent of {{ or $labels.node $labels.instance }} rejects its web config file.
      description: The previous users and certificates stay in use, and the certificates may expire. The agent's log says what is wrong.
      runbook_url: https://github.com/kubepods/kubepods-exporter/blob/main/deploy/rules/README.md#kubepodsagentconfigrejected

  - alert: KubepodsLabelsOverridden
    expr: group by (cluster, namespace, job) (kubepods_pod_info{exported_namespace!=""})
    labels: {severity: warning}
    annotations:
      summary: The alerts about pods are off, because the scrape of the job {{ $labels.job }} replaces their namespace.
      description: Set honor_labels. On OpenShift, use the platform's monitoring instead of that for user workloads.
      runbook_url: https://github.com/kubepods/kubepods-exporter/blob/main/deploy/rules/README.md#kubepodslabelsoverridden
