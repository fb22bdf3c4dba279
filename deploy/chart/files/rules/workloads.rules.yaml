# Alerts for any store that speaks PromQL, one for each workload and container. README.md describes each.
# The agent decides when a problem deserves a message, and exports kubepods_alert for that long.
# Generated from AlertTable.java by ./mvnw test -pl dashboards -am -Dgolden.update
groups:
- name: kubepods-exporter.workloads
  rules:
  - alert: KubepodsOom
    expr: |
      max without (
        pod, instance, node, recommended, leak, muted_by, alert,
        kubernetes_node, kubernetes_pod_name, controller_revision_hash, pod_template_generation, helm_sh_chart, app_kubernetes_io_version,
        service_instance_id, service_version, server_address, net_host_name, host_name, k8s_node_name, k8s_pod_name, k8s_pod_uid, k8s_pod_ip, k8s_pod_start_time,
        zone, availability_zone, cloud_availability_zone, topology_kubernetes_io_zone, instance_type, host_type, node_kubernetes_io_instance_type, kubernetes_io_hostname, kubernetes_io_arch
      ) (
        (
          ceil(last_over_time(kubepods_alert_recommended_bytes{alert=~"oom|oom_loop", exported_namespace=""}[30m]) / 2^20)
          or 0 * last_over_time(kubepods_alert{alert=~"oom|oom_loop", exported_namespace=""}[30m])
        ) unless ignoring (alert, recommended, leak) (
          last_over_time(kubepods_alert{alert="oom_loop", muted_by="", exported_namespace=""}[30m])
          unless ignoring (alert, recommended, leak) last_over_time(kubepods_alert{alert=~"oom|oom_loop", exported_namespace=""}[5m])
        )
      ) + max without (
        pod, instance, node, recommended, leak, muted_by, alert,
        kubernetes_node, kubernetes_pod_name, controller_revision_hash, pod_template_generation, helm_sh_chart, app_kubernetes_io_version,
        service_instance_id, service_version, server_address, net_host_name, host_name, k8s_node_name, k8s_pod_name, k8s_pod_uid, k8s_pod_ip, k8s_pod_start_time,
        zone, availability_zone, cloud_availability_zone, topology_kubernetes_io_zone, instance_type, host_type, node_kubernetes_io_instance_type, kubernetes_io_hostname, kubernetes_io_arch
      ) (
        0.1 + 0 * last_over_time(kubepods_alert{alert=~"oom|oom_loop", exported_namespace="", leak="true"}[30m])
        or 0 * last_over_time(kubepods_alert{alert=~"oom|oom_loop", exported_namespace=""}[30m])
      ) unless ignoring (alert, problem, cause) (
        max without (
          pod, instance, node, recommended, leak, muted_by, alert, problem, cause,
          kubernetes_node, kubernetes_pod_name, controller_revision_hash, pod_template_generation, helm_sh_chart, app_kubernetes_io_version,
          service_instance_id, service_version, server_address, net_host_name, host_name, k8s_node_name, k8s_pod_name, k8s_pod_uid, k8s_pod_ip, k8s_pod_start_time,
          zone, availability_zone, cloud_availability_zone, topology_kubernetes_io_zone, instance_type, host_type, node_kubernetes_io_instance_type, kubernetes_io_hostname, kubernetes_io_arch
        ) (
          last_over_time(kubepods_alert_recommended_bytes{limit!="", workload!="*", exported_namespace=""}[30m])
        ) != ignoring (limit) group_left () max without (
          pod, instance, node, recommended, leak, muted_by, alert, problem, cause, limit,
          kubernetes_node, kubernetes_pod_name, controller_revision_hash, pod_template_generation, helm_sh_chart, app_kubernetes_io_version,
          service_instance_id, service_version, server_address, net_host_name, host_name, k8s_node_name, k8s_pod_name, k8s_pod_uid, k8s_pod_ip, k8s_pod_start_time,
          zone, availability_zone, cloud_availability_zone, topology_kubernetes_io_zone, instance_type, host_type, node_kubernetes_io_instance_type, kubernetes_io_hostname, kubernetes_io_arch
        ) (
          last_over_time(kubepods_alert_recommended_bytes{limit!="", workload!="*", exported_namespace=""}[30m])
        )
      )
    labels: {severity: warning, alert: oom}
    annotations:
      summary: '{{ with $labels.container }}Container {{ . }} of {{ end }}{{ if eq $labels.workload "*" }}batch work in {{ $labels.namespace }}{{ else }}{{ $labels.workload_kind }} {{ $labels.namespace }}/{{ $labels.workload }}{{ end }}{{ if eq $labels.problem "killed" }} probably{{ end }} ran out of memory.'
      description: >-
        {{ if eq $labels.cause "unknown" }}The agent does not know which limit was hit.
        {{- else }}The kernel killed a process at {{ if match "^spec" $labels.setting }}the pod's{{ else }}a{{ end }} memory limit{{ with $labels.limit }} of {{ . }}{{ end }} ({{ $labels.cause }}).{{ end }}
        {{- if match "1$" (printf "%.1f" $value) }} Its memory grows steadily, so look for a leak. A higher limit only gains time.{{ end }}
        {{- if ge $value 1.0 }} Raise {{ $labels.setting }} to {{ printf "%.0f" $value }}Mi, and the memory request with it.
        {{- if match "^spec" $labels.setting }} The command shows if the containers' own limits must rise too.{{ end }}{{ end }}
        Run: kubectl kubepods {{ if eq $labels.workload "*" }}incidents{{ else }}explain {{ print $labels.workload_kind "/" $labels.workload | reReplaceAll "^Service/|[^A-Za-z0-9_./-]" "" }}{{ end }} -n {{ $labels.namespace }} --since 1d
      runbook_url: https://github.com/kubepods/kubepods-exporter/blob/main/deploy/rules/README.md#kubepodsoom

  - alert: KubepodsOomLoop
    expr: |
      max without (
        pod, instance, node, recommended, leak, muted_by,
        kubernetes_node, kubernetes_pod_name, controller_revision_hash, pod_template_generation, helm_sh_chart, app_kubernetes_io_version,
        service_instance_id, service_version, server_address, net_host_name, host_name, k8s_node_name, k8s_pod_name, k8s_pod_uid, k8s_pod_ip, k8s_pod_start_time,
        zone, availability_zone, cloud_availability_zone, topology_kubernetes_io_zone, instance_type, host_type, node_kubernetes_io_instance_type, kubernetes_io_hostname, kubernetes_io_arch
      ) (
        ceil(last_over_time(kubepods_alert_recommended_bytes{alert="oom_loop", muted_by="", exported_namespace=""}[5m]) / 2^20)
        or 0 * last_over_time(kubepods_alert{alert="oom_loop", muted_by="", exported_namespace=""}[5m])
      ) + max without (
        pod, instance, node, recommended, leak, muted_by,
        kubernetes_node, kubernetes_pod_name, controller_revision_hash, pod_template_generation, helm_sh_chart, app_kubernetes_io_version,
        service_instance_id, service_version, server_address, net_host_name, host_name, k8s_node_name, k8s_pod_name, k8s_pod_uid, k8s_pod_ip, k8s_pod_start_time,
        zone, availability_zone, cloud_availability_zone, topology_kubernetes_io_zone, instance_type, host_type, node_kubernetes_io_instance_type, kubernetes_io_hostname, kubernetes_io_arch
      ) (
        0.1 + 0 * last_over_time(kubepods_alert{alert="oom_loop", muted_by="", exported_namespace="", leak="true"}[5m])
        or 0 * last_over_time(kubepods_alert{alert="oom_loop", muted_by="", exported_namespace=""}[5m])
      ) unless ignoring (alert, problem, cause) (
        max without (
          pod, instance, node, recommended, leak, muted_by, alert, problem, cause,
          kubernetes_node, kubernetes_pod_name, controller_revision_hash, pod_template_generation, helm_sh_chart, app_kubernetes_io_version,
          service_instance_id, service_version, server_address, net_host_name, host_name, k8s_node_name, k8s_pod_name, k8s_pod_uid, k8s_pod_ip, k8s_pod_start_time,
          zone, availability_zone, cloud_availability_zone, topology_kubernetes_io_zone, instance_type, host_type, node_kubernetes_io_instance_type, kubernetes_io_hostname, kubernetes_io_arch
        ) (
          last_over_time(kubepods_alert_recommended_bytes{alert="oom_loop", muted_by="", exported_namespace=""}[5m])
        ) != ignoring (limit) group_left () max without (
          pod, instance, node, recommended, leak, muted_by, alert, problem, cause, limit,
          kubernetes_node, kubernetes_pod_name, controller_revision_hash, pod_template_generation, helm_sh_chart, app_kubernetes_io_version,
          service_instance_id, service_version, server_address, net_host_name, host_name, k8s_node_name, k8s_pod_name, k8s_pod_uid, k8s_pod_ip, k8s_pod_start_time,
          zone, availability_zone, cloud_availability_zone, topology_kubernetes_io_zone, instance_type, host_type, node_kubernetes_io_instance_type, kubernetes_io_hostname, kubernetes_io_arch
        ) (
          last_over_time(kubepods_alert_recommended_bytes{alert="oom_loop", muted_by="", exported_namespace=""}[5m])
        )
      )
    labels: {severity: critical}
    annotations:
      summary: '{{ with $labels.container }}Container {{ . }} of {{ end }}{{ if eq $labels.workload "*" }}batch work in {{ $labels.namespace }}{{ else }}{{ $labels.workload_kind }} {{ $labels.namespace }}/{{ $labels.workload }}{{ end }} keeps running out of memory.'
      description: >-
        It was killed at least three times at {{ if match "^spec" $labels.setting }}the pod's{{ else }}a{{ end }} memory limit{{ with $labels.limit }} of {{ . }}{{ end }} ({{ $labels.cause }}).
        {{- if match "1$" (printf "%.1f" $value) }} Its memory grows steadily, so look for a leak. A higher limit only gains time.{{ end }}
        {{- if ge $value 1.0 }} Raise {{ $labels.setting }} to {{ printf "%.0f" $value }}Mi, and the memory request with it.
        {{- if match "^spec" $labels.setting }} The command shows if the containers' own limits must rise too.{{ end }}{{ end }}
        Run: kubectl kubepods {{ if eq $labels.workload "*" }}incidents{{ else }}explain {{ print $labels.workload_kind "/" $labels.workload | reReplaceAll "^Service/|[^A-Za-z0-9_./-]" "" }}{{ end }} -n {{ $labels.namespace }} --since 1d
      runbook_url: https://github.com/kubepods/kubepods-exporter/blob/main/deploy/rules/README.md#kubepodsoomloop

  - alert: KubepodsPodEvicted
    expr: |
      max without (
        pod, instance, node, recommended, leak, muted_by, setting,
        kubernetes_node, kubernetes_pod_name, controller_revision_hash, pod_template_generation, helm_sh_chart, app_kubernetes_io_version,
        service_instance_id, service_version, server_address, net_host_name, host_name, k8s_node_name, k8s_pod_name, k8s_pod_uid, k8s_pod_ip, k8s_pod_start_time,
        zone, availability_zone, cloud_availability_zone, topology_kubernetes_io_zone, instance_type, host_type, node_kubernetes_io_instance_type, kubernetes_io_hostname, kubernetes_io_arch
      ) (
        last_over_time(kubepods_alert{alert="evicted", muted_by="", exported_namespace=""}[30m])
      )
    labels: {severity: warning}
    annotations:
      summary: 'A kubelet has evicted a pod of {{ if eq $labels.workload "*" }}batch work in {{ $labels.namespace }}{{ else }}{{ $labels.workload_kind }} {{ $labels.namespace }}/{{ $labels.workload }}{{ end }}.'
      description: >-
        {{ if eq $labels.resource "ephemeral-storage" }}It exceeded a storage limit, or the node was short of disk space.
        {{- else if eq $labels.resource "memory" "inodes" "pids" }}The node was short of {{ $labels.resource }}.{{ end }}
        {{- with $labels.culprit }} The likely cause is {{ . }}.{{ end }}
        Run: kubectl kubepods {{ if eq $labels.workload "*" }}incidents{{ else }}explain {{ print $labels.workload_kind "/" $labels.workload | reReplaceAll "^Service/|[^A-Za-z0-9_./-]" "" }}{{ end }} -n {{ $labels.namespace }} --since 1d
      runbook_url: https://github.com/kubepods/kubepods-exporter/blob/main/core/PROBLEMS.md#{{ $labels.problem }}

  - alert: KubepodsPodDown
    expr: |
      max without (
        pod, instance, node, recommended, leak, muted_by, problem, setting,
        kubernetes_node, kubernetes_pod_name, controller_revision_hash, pod_template_generation, helm_sh_chart, app_kubernetes_io_version,
        service_instance_id, service_version, server_address, net_host_name, host_name, k8s_node_name, k8s_pod_name, k8s_pod_uid, k8s_pod_ip, k8s_pod_start_time,
        zone, availability_zone, cloud_availability_zone, topology_kubernetes_io_zone, instance_type, host_type, node_kubernetes_io_instance_type, kubernetes_io_hostname, kubernetes_io_arch
      ) (
        round(1000 * last_over_time(kubepods_alert_recommended_cores{alert="pod_down", muted_by="", exported_namespace="", setting="limits.cpu"}[30m]))
        or 0 * last_over_time(kubepods_alert{alert="pod_down", muted_by="", exported_namespace=""}[30m])
      )
    labels: {severity: warning}
    annotations:
      summary: '{{ with $labels.container }}Container {{ . }} of {{ end }}{{ if eq $labels.workload "*" }}batch work in {{ $labels.namespace }}{{ else }}{{ $labels.workload_kind }} {{ $labels.namespace }}/{{ $labels.workload }}{{ end }} is down, or keeps failing.'
      description: >-
        Other replicas may still work.
        {{- if gt $value 1e9 }} The node cannot spare more CPU, so add replicas instead of raising the limit.
        {{- else if ge $value 1.0 }} Raise limits.cpu to {{ printf "%.0f" $value }}m.{{ end }}
        Run: kubectl kubepods {{ if eq $labels.workload "*" }}incidents{{ else }}explain {{ print $labels.workload_kind "/" $labels.workload | reReplaceAll "^Service/|[^A-Za-z0-9_./-]" "" }}{{ end }} -n {{ $labels.namespace }} --since 1d
      runbook_url: https://github.com/kubepods/kubepods-exporter/blob/main/deploy/rules/README.md#kubepodspoddown

  - alert: KubepodsRestartsWhileThrottled
    expr: |
      max without (
        pod, instance, node, recommended, leak, muted_by,
        kubernetes_node, kubernetes_pod_name, controller_revision_hash, pod_template_generation, helm_sh_chart, app_kubernetes_io_version,
        service_instance_id, service_version, server_address, net_host_name, host_name, k8s_node_name, k8s_pod_name, k8s_pod_uid, k8s_pod_ip, k8s_pod_start_time,
        zone, availability_zone, cloud_availability_zone, topology_kubernetes_io_zone, instance_type, host_type, node_kubernetes_io_instance_type, kubernetes_io_hostname, kubernetes_io_arch
      ) (
        round(1000 * last_over_time(kubepods_alert_recommended_cores{alert="restarts_while_throttled", muted_by="", exported_namespace=""}[30m]))
        or 0 * last_over_time(kubepods_alert{alert="restarts_while_throttled", muted_by="", exported_namespace=""}[30m])
      ) unless ignoring (alert, problem, cause) (
        max without (
          pod, instance, node, recommended, leak, muted_by, alert, problem, cause,
          kubernetes_node, kubernetes_pod_name, controller_revision_hash, pod_template_generation, helm_sh_chart, app_kubernetes_io_version,
          service_instance_id, service_version, server_address, net_host_name, host_name, k8s_node_name, k8s_pod_name, k8s_pod_uid, k8s_pod_ip, k8s_pod_start_time,
          zone, availability_zone, cloud_availability_zone, topology_kubernetes_io_zone, instance_type, host_type, node_kubernetes_io_instance_type, kubernetes_io_hostname, kubernetes_io_arch
        ) (
          last_over_time(kubepods_alert_recommended_cores{limit!="", workload!="*", exported_namespace=""}[30m])
        ) != ignoring (limit) group_left () max without (
          pod, instance, node, recommended, leak, muted_by, alert, problem, cause, limit,
          kubernetes_node, kubernetes_pod_name, controller_revision_hash, pod_template_generation, helm_sh_chart, app_kubernetes_io_version,
          service_instance_id, service_version, server_address, net_host_name, host_name, k8s_node_name, k8s_pod_name, k8s_pod_uid, k8s_pod_ip, k8s_pod_start_time,
          zone, availability_zone, cloud_availability_zone, topology_kubernetes_io_zone, instance_type, host_type, node_kubernetes_io_instance_type, kubernetes_io_hostname, kubernetes_io_arch
        ) (
          last_over_time(kubepods_alert_recommended_cores{limit!="", workload!="*", exported_namespace=""}[30m])
        )
      )
    labels: {severity: warning}
    annotations:
      summary: '{{ with $labels.container }}Container {{ . }} of {{ end }}{{ if eq $labels.workload "*" }}batch work in {{ $labels.namespace }}{{ else }}{{ $labels.workload_kind }} {{ $labels.namespace }}/{{ $labels.workload }}{{ end }} keeps restarting while it is throttled.'
      description: >-
        It was terminated at least twice, probably because {{ if match "^spec" $labels.setting }}the pod's{{ else }}a{{ end }} CPU limit{{ with $labels.limit }} of {{ . }}{{ end }} makes a probe fail.
        {{- if gt $value 1e9 }} The node cannot spare more CPU, so add replicas instead of raising the limit.
        {{- else if ge $value 1.0 }} Raise {{ $labels.setting }} to {{ printf "%.0f" $value }}m.
        {{- if match "^spec" $labels.setting }} The command shows if the containers' own limits must rise too.{{ end }}{{ end }}
        Run: kubectl kubepods {{ if eq $labels.workload "*" }}incidents{{ else }}explain {{ print $labels.workload_kind "/" $labels.workload | reReplaceAll "^Service/|[^A-Za-z0-9_./-]" "" }}{{ end }} -n {{ $labels.namespace }} --since 1d
      runbook_url: https://github.com/kubepods/kubepods-exporter/blob/main/deploy/rules/README.md#kubepodsrestartswhilethrottled

  - alert: KubepodsThrottledTooLong
    expr: |
      max without (
        pod, instance, node, recommended, leak, muted_by, problem,
        kubernetes_node, kubernetes_pod_name, controller_revision_hash, pod_template_generation, helm_sh_chart, app_kubernetes_io_version,
        service_instance_id, service_version, server_address, net_host_name, host_name, k8s_node_name, k8s_pod_name, k8s_pod_uid, k8s_pod_ip, k8s_pod_start_time,
        zone, availability_zone, cloud_availability_zone, topology_kubernetes_io_zone, instance_type, host_type, node_kubernetes_io_instance_type, kubernetes_io_hostname, kubernetes_io_arch
      ) (
        round(1000 * last_over_time(kubepods_alert_recommended_cores{alert="throttled", muted_by="", exported_namespace=""}[30m]))
        or 0 * last_over_time(kubepods_alert{alert="throttled", muted_by="", exported_namespace=""}[30m])
      ) + max without (
        pod, instance, node, recommended, leak, muted_by, problem,
        kubernetes_node, kubernetes_pod_name, controller_revision_hash, pod_template_generation, helm_sh_chart, app_kubernetes_io_version,
        service_instance_id, service_version, server_address, net_host_name, host_name, k8s_node_name, k8s_pod_name, k8s_pod_uid, k8s_pod_ip, k8s_pod_start_time,
        zone, availability_zone, cloud_availability_zone, topology_kubernetes_io_zone, instance_type, host_type, node_kubernetes_io_instance_type, kubernetes_io_hostname, kubernetes_io_arch
      ) (
        last_over_time(kubepods_alert{alert="throttled", muted_by="", exported_namespace=""}[30m])
      ) / 100 unless ignoring (alert, problem, cause) (
        max without (
          pod, instance, node, recommended, leak, muted_by, alert, problem, cause,
          kubernetes_node, kubernetes_pod_name, controller_revision_hash, pod_template_generation, helm_sh_chart, app_kubernetes_io_version,
          service_instance_id, service_version, server_address, net_host_name, host_name, k8s_node_name, k8s_pod_name, k8s_pod_uid, k8s_pod_ip, k8s_pod_start_time,
          zone, availability_zone, cloud_availability_zone, topology_kubernetes_io_zone, instance_type, host_type, node_kubernetes_io_instance_type, kubernetes_io_hostname, kubernetes_io_arch
        ) (
          last_over_time(kubepods_alert_recommended_cores{limit!="", workload!="*", exported_namespace=""}[30m])
        ) != ignoring (limit) group_left () max without (
          pod, instance, node, recommended, leak, muted_by, alert, problem, cause, limit,
          kubernetes_node, kubernetes_pod_name, controller_revision_hash, pod_template_generation, helm_sh_chart, app_kubernetes_io_version,
          service_instance_id, service_version, server_address, net_host_name, host_name, k8s_node_name, k8s_pod_name, k8s_pod_uid, k8s_pod_ip, k8s_pod_start_time,
          zone, availability_zone, cloud_availability_zone, topology_kubernetes_io_zone, instance_type, host_type, node_kubernetes_io_instance_type, kubernetes_io_hostname, kubernetes_io_arch
        ) (
          last_over_time(kubepods_alert_recommended_cores{limit!="", workload!="*", exported_namespace=""}[30m])
        )
      )
    labels: {severity: warning}
    annotations:
      summary: 'A CPU limit keeps delaying the work of {{ if eq $labels.workload "*" }}batch work in {{ $labels.namespace }}{{ else }}{{ $labels.workload_kind }} {{ $labels.namespace }}/{{ $labels.workload }}{{ end }}.'
      description: >-
        Container {{ $labels.container }} waits for {{ if match "^spec" $labels.setting }}the pod's{{ else }}a{{ end }} CPU limit{{ with $labels.limit }} of {{ . }}{{ end }}
        {{- $digits := printf "%.4f" $value }}{{ if match "0000$" $digits }} all the time
        {{- else if lt $value 1e9 }}, up to about {{ reReplaceAll `.*\.0?(\d+)(\d\d)` "$1.$2" $digits }} s at a time{{ end }}.
        {{- if gt $value 1e9 }} The node cannot spare more CPU, so add replicas instead of raising the limit.
        {{- else if ge $value 1.0 }} Raise {{ $labels.setting }} to {{ printf "%.0f" $value }}m.
        {{- if match "^spec" $labels.setting }} The command shows if the containers' own limits must rise too.{{ end }}{{ end }}
        If no client waits, you can accept the delay instead.
        Run: kubectl kubepods {{ if eq $labels.workload "*" }}explain{{ else }}explain {{ print $labels.workload_kind "/" $labels.workload | reReplaceAll "^Service/|[^A-Za-z0-9_./-]" "" }}{{ end }} -n {{ $labels.namespace }}
      runbook_url: https://github.com/kubepods/kubepods-exporter/blob/main/deploy/rules/README.md#kubepodsthrottledtoolong

  - alert: KubepodsCpuContention
    expr: |
      max without (
        pod, instance, node, recommended, leak, muted_by,
        kubernetes_node, kubernetes_pod_name, controller_revision_hash, pod_template_generation, helm_sh_chart, app_kubernetes_io_version,
        service_instance_id, service_version, server_address, net_host_name, host_name, k8s_node_name, k8s_pod_name, k8s_pod_uid, k8s_pod_ip, k8s_pod_start_time,
        zone, availability_zone, cloud_availability_zone, topology_kubernetes_io_zone, instance_type, host_type, node_kubernetes_io_instance_type, kubernetes_io_hostname, kubernetes_io_arch
      ) (
        round(1000 * last_over_time(kubepods_alert_recommended_cores{alert="cpu_contention", muted_by="", exported_namespace=""}[30m]))
        or 0 * last_over_time(kubepods_alert{alert="cpu_contention", muted_by="", exported_namespace=""}[30m])
      )
    labels: {severity: warning}
    annotations:
      summary: '{{ with $labels.container }}Container {{ . }} of {{ end }}{{ if eq $labels.workload "*" }}batch work in {{ $labels.namespace }}{{ else }}{{ $labels.workload_kind }} {{ $labels.namespace }}/{{ $labels.workload }}{{ end }} keeps waiting for the CPUs of its node.'
      description: >-
        {{ if eq $labels.problem "cpu_stolen" }}The hypervisor takes them away.{{ else }}Other work uses them. A higher limit does not help.{{ end }}
        {{- if gt $value 1e9 }} The node cannot spare more CPU, so add replicas instead of raising the limit.
        {{- else if ge $value 1.0 }} Raise {{ $labels.setting }} to {{ printf "%.0f" $value }}m. If the limit is below that, raise it too.
        {{- if match "^spec" $labels.setting }} The command shows if the containers' own limits must rise too.{{ end }}{{ end }}
        Run: kubectl kubepods {{ if eq $labels.workload "*" }}explain{{ else }}explain {{ print $labels.workload_kind "/" $labels.workload | reReplaceAll "^Service/|[^A-Za-z0-9_./-]" "" }}{{ end }} -n {{ $labels.namespace }}
      runbook_url: https://github.com/kubepods/kubepods-exporter/blob/main/deploy/rules/README.md#kubepodscpucontention

  - alert: KubepodsReclaiming
    expr: |
      max without (
        pod, instance, node, recommended, leak, muted_by,
        kubernetes_node, kubernetes_pod_name, controller_revision_hash, pod_template_generation, helm_sh_chart, app_kubernetes_io_version,
        service_instance_id, service_version, server_address, net_host_name, host_name, k8s_node_name, k8s_pod_name, k8s_pod_uid, k8s_pod_ip, k8s_pod_start_time,
        zone, availability_zone, cloud_availability_zone, topology_kubernetes_io_zone, instance_type, host_type, node_kubernetes_io_instance_type, kubernetes_io_hostname, kubernetes_io_arch
      ) (
        ceil(last_over_time(kubepods_alert_recommended_bytes{alert="reclaiming", muted_by="", exported_namespace=""}[30m]) / 2^20)
        or 0 * last_over_time(kubepods_alert{alert="reclaiming", muted_by="", exported_namespace=""}[30m])
      ) unless ignoring (alert, problem, cause) (
        max without (
          pod, instance, node, recommended, leak, muted_by, alert, problem, cause,
          kubernetes_node, kubernetes_pod_name, controller_revision_hash, pod_template_generation, helm_sh_chart, app_kubernetes_io_version,
          service_instance_id, service_version, server_address, net_host_name, host_name, k8s_node_name, k8s_pod_name, k8s_pod_uid, k8s_pod_ip, k8s_pod_start_time,
          zone, availability_zone, cloud_availability_zone, topology_kubernetes_io_zone, instance_type, host_type, node_kubernetes_io_instance_type, kubernetes_io_hostname, kubernetes_io_arch
        ) (
          last_over_time(kubepods_alert_recommended_bytes{limit!="", workload!="*", exported_namespace=""}[30m])
        ) != ignoring (limit) group_left () max without (
          pod, instance, node, recommended, leak, muted_by, alert, problem, cause, limit,
          kubernetes_node, kubernetes_pod_name, controller_revision_hash, pod_template_generation, helm_sh_chart, app_kubernetes_io_version,
          service_instance_id, service_version, server_address, net_host_name, host_name, k8s_node_name, k8s_pod_name, k8s_pod_uid, k8s_pod_ip, k8s_pod_start_time,
          zone, availability_zone, cloud_availability_zone, topology_kubernetes_io_zone, instance_type, host_type, node_kubernetes_io_instance_type, kubernetes_io_hostname, kubernetes_io_arch
        ) (
          last_over_time(kubepods_alert_recommended_bytes{limit!="", workload!="*", exported_namespace=""}[30m])
        )
      )
    labels: {severity: warning}
    annotations:
      summary: '{{ with $labels.container }}Container {{ . }} of {{ end }}{{ if eq $labels.workload "*" }}batch work in {{ $labels.namespace }}{{ else }}{{ $labels.workload_kind }} {{ $labels.namespace }}/{{ $labels.workload }}{{ end }} is slowed down by a memory limit.'
      description: >-
        It rereads its files or waits for memory at {{ if match "^spec" $labels.setting }}the pod's{{ else }}a{{ end }} limit{{ with $labels.limit }} of {{ . }}{{ end }}.
        {{- if ge $value 1.0 }} Raise {{ $labels.setting }} to {{ printf "%.0f" $value }}Mi.
        {{- if match "^spec" $labels.setting }} The command shows if the containers' own limits must rise too.{{ end }}{{ end }}
        Run: kubectl kubepods {{ if eq $labels.workload "*" }}explain{{ else }}explain {{ print $labels.workload_kind "/" $labels.workload | reReplaceAll "^Service/|[^A-Za-z0-9_./-]" "" }}{{ end }} -n {{ $labels.namespace }}
      runbook_url: https://github.com/kubepods/kubepods-exporter/blob/main/core/PROBLEMS.md#{{ $labels.problem }}

  - alert: KubepodsMemoryGrows
    expr: |
      max without (
        pod, instance, node, recommended, leak, muted_by,
        kubernetes_node, kubernetes_pod_name, controller_revision_hash, pod_template_generation, helm_sh_chart, app_kubernetes_io_version,
        service_instance_id, service_version, server_address, net_host_name, host_name, k8s_node_name, k8s_pod_name, k8s_pod_uid, k8s_pod_ip, k8s_pod_start_time,
        zone, availability_zone, cloud_availability_zone, topology_kubernetes_io_zone, instance_type, host_type, node_kubernetes_io_instance_type, kubernetes_io_hostname, kubernetes_io_arch
      ) (
        ceil(last_over_time(kubepods_alert_recommended_bytes{alert="memory_grows", muted_by="", exported_namespace=""}[30m]) / 2^20)
        or 0 * last_over_time(kubepods_alert{alert="memory_grows", muted_by="", exported_namespace=""}[30m])
      ) + min without (
        pod, instance, node, recommended, leak, muted_by,
        kubernetes_node, kubernetes_pod_name, controller_revision_hash, pod_template_generation, helm_sh_chart, app_kubernetes_io_version,
        service_instance_id, service_version, server_address, net_host_name, host_name, k8s_node_name, k8s_pod_name, k8s_pod_uid, k8s_pod_ip, k8s_pod_start_time,
        zone, availability_zone, cloud_availability_zone, topology_kubernetes_io_zone, instance_type, host_type, node_kubernetes_io_instance_type, kubernetes_io_hostname, kubernetes_io_arch
      ) (
        last_over_time(kubepods_alert{alert="memory_grows", muted_by="", exported_namespace=""}[30m])
      ) / 1e6 unless ignoring (alert, problem, cause) (
        max without (
          pod, instance, node, recommended, leak, muted_by, alert, problem, cause,
          kubernetes_node, kubernetes_pod_name, controller_revision_hash, pod_template_generation, helm_sh_chart, app_kubernetes_io_version,
          service_instance_id, service_version, server_address, net_host_name, host_name, k8s_node_name, k8s_pod_name, k8s_pod_uid, k8s_pod_ip, k8s_pod_start_time,
          zone, availability_zone, cloud_availability_zone, topology_kubernetes_io_zone, instance_type, host_type, node_kubernetes_io_instance_type, kubernetes_io_hostname, kubernetes_io_arch
        ) (
          last_over_time(kubepods_alert_recommended_bytes{limit!="", workload!="*", exported_namespace=""}[30m])
        ) != ignoring (limit) group_left () max without (
          pod, instance, node, recommended, leak, muted_by, alert, problem, cause, limit,
          kubernetes_node, kubernetes_pod_name, controller_revision_hash, pod_template_generation, helm_sh_chart, app_kubernetes_io_version,
          service_instance_id, service_version, server_address, net_host_name, host_name, k8s_node_name, k8s_pod_name, k8s_pod_uid, k8s_pod_ip, k8s_pod_start_time,
          zone, availability_zone, cloud_availability_zone, topology_kubernetes_io_zone, instance_type, host_type, node_kubernetes_io_instance_type, kubernetes_io_hostname, kubernetes_io_arch
        ) (
          last_over_time(kubepods_alert_recommended_bytes{limit!="", workload!="*", exported_namespace=""}[30m])
        )
      )
    labels: {severity: warning}
    annotations:
      summary: 'The memory of container {{ $labels.container }} of {{ if eq $labels.workload "*" }}batch work in {{ $labels.namespace }}{{ else }}{{ $labels.workload_kind }} {{ $labels.namespace }}/{{ $labels.workload }}{{ end }} grows steadily.'
      description: >-
        At this rate, it reaches a limit in {{ printf "%.6f" $value | reReplaceAll `.*\.` "" | humanizeDuration }}. Look for a leak. A higher limit only delays the kill.
        {{- if ge $value 1.0 }} To gain time, raise {{ $labels.setting }} to {{ printf "%.0f" $value }}Mi.
        {{- if match "^spec" $labels.setting }} The command shows if the containers' own limits must rise too.{{ end }}{{ end }}
        Run: kubectl kubepods {{ if eq $labels.workload "*" }}explain{{ else }}explain {{ print $labels.workload_kind "/" $labels.workload | reReplaceAll "^Service/|[^A-Za-z0-9_./-]" "" }}{{ end }} -n {{ $labels.namespace }}
      runbook_url: https://github.com/kubepods/kubepods-exporter/blob/main/core/PROBLEMS.md#{{ $labels.problem }}

  - alert: KubepodsMemoryNearLimit
    expr: |
      max without (
        pod, instance, node, recommended, leak, muted_by,
        kubernetes_node, kubernetes_pod_name, controller_revision_hash, pod_template_generation, helm_sh_chart, app_kubernetes_io_version,
        service_instance_id, service_version, server_address, net_host_name, host_name, k8s_node_name, k8s_pod_name, k8s_pod_uid, k8s_pod_ip, k8s_pod_start_time,
        zone, availability_zone, cloud_availability_zone, topology_kubernetes_io_zone, instance_type, host_type, node_kubernetes_io_instance_type, kubernetes_io_hostname, kubernetes_io_arch
      ) (
        ceil(last_over_time(kubepods_alert_recommended_bytes{alert="memory_near_limit", muted_by="", exported_namespace=""}[30m]) / 2^20)
        or 0 * last_over_time(kubepods_alert{alert="memory_near_limit", muted_by="", exported_namespace=""}[30m])
      ) unless ignoring (alert, problem, cause) (
        max without (
          pod, instance, node, recommended, leak, muted_by, alert, problem, cause,
          kubernetes_node, kubernetes_pod_name, controller_revision_hash, pod_template_generation, helm_sh_chart, app_kubernetes_io_version,
          service_instance_id, service_version, server_address, net_host_name, host_name, k8s_node_name, k8s_pod_name, k8s_pod_uid, k8s_pod_ip, k8s_pod_start_time,
          zone, availability_zone, cloud_availability_zone, topology_kubernetes_io_zone, instance_type, host_type, node_kubernetes_io_instance_type, kubernetes_io_hostname, kubernetes_io_arch
        ) (
          last_over_time(kubepods_alert_recommended_bytes{limit!="", workload!="*", exported_namespace=""}[30m])
        ) != ignoring (limit) group_left () max without (
          pod, instance, node, recommended, leak, muted_by, alert, problem, cause, limit,
          kubernetes_node, kubernetes_pod_name, controller_revision_hash, pod_template_generation, helm_sh_chart, app_kubernetes_io_version,
          service_instance_id, service_version, server_address, net_host_name, host_name, k8s_node_name, k8s_pod_name, k8s_pod_uid, k8s_pod_ip, k8s_pod_start_time,
          zone, availability_zone, cloud_availability_zone, topology_kubernetes_io_zone, instance_type, host_type, node_kubernetes_io_instance_type, kubernetes_io_hostname, kubernetes_io_arch
        ) (
          last_over_time(kubepods_alert_recommended_bytes{limit!="", workload!="*", exported_namespace=""}[30m])
        )
      )
    labels: {severity: warning}
    annotations:
      summary: '{{ with $labels.container }}Container {{ . }} of {{ end }}{{ if eq $labels.workload "*" }}batch work in {{ $labels.namespace }}{{ else }}{{ $labels.workload_kind }} {{ $labels.namespace }}/{{ $labels.workload }}{{ end }} is close to a memory limit.'
      description: >-
        Its working set stays near {{ if match "^spec" $labels.setting }}the pod's{{ else }}a{{ end }} limit{{ with $labels.limit }} of {{ . }}{{ end }}, and the kernel can free hardly any of it.
        {{- if ge $value 1.0 }} Raise {{ $labels.setting }} to {{ printf "%.0f" $value }}Mi.
        {{- if match "^spec" $labels.setting }} The command shows if the containers' own limits must rise too.{{ end }}{{ end }}
        Run: kubectl kubepods {{ if eq $labels.workload "*" }}explain{{ else }}explain {{ print $labels.workload_kind "/" $labels.workload | reReplaceAll "^Service/|[^A-Za-z0-9_./-]" "" }}{{ end }} -n {{ $labels.namespace }}
      runbook_url: https://github.com/kubepods/kubepods-exporter/blob/main/core/PROBLEMS.md#{{ $labels.problem }}

  - alert: KubepodsProblem
    expr: |
      max without (
        pod, instance, node, recommended, leak, muted_by,
        kubernetes_node, kubernetes_pod_name, controller_revision_hash, pod_template_generation, helm_sh_chart, app_kubernetes_io_version,
        service_instance_id, service_version, server_address, net_host_name, host_name, k8s_node_name, k8s_pod_name, k8s_pod_uid, k8s_pod_ip, k8s_pod_start_time,
        zone, availability_zone, cloud_availability_zone, topology_kubernetes_io_zone, instance_type, host_type, node_kubernetes_io_instance_type, kubernetes_io_hostname, kubernetes_io_arch
      ) (
        ceil(last_over_time(kubepods_alert_recommended_bytes{alert="problem", muted_by="", exported_namespace=""}[30m]) / 2^20)
        or 0 * last_over_time(kubepods_alert{alert="problem", muted_by="", exported_namespace=""}[30m])
      )
    labels: {severity: warning}
    annotations:
      summary: '{{ with $labels.container }}Container {{ . }} of {{ end }}{{ if eq $labels.workload "*" }}batch work in {{ $labels.namespace }}{{ else }}{{ $labels.workload_kind }} {{ $labels.namespace }}/{{ $labels.workload }}{{ end }} has the problem {{ $labels.problem }}.'
      description: >-
        The runbook says what that means.
        {{- if ge $value 1.0 }} Raise {{ $labels.setting }} to {{ printf "%.0f" $value }}Mi.
        {{- if match "^spec" $labels.setting }} The command shows if the containers' own limits must rise too.{{ end }}{{ end }}
        Run: kubectl kubepods {{ if eq $labels.workload "*" }}explain{{ else }}explain {{ print $labels.workload_kind "/" $labels.workload | reReplaceAll "^Service/|[^A-Za-z0-9_./-]" "" }}{{ end }} -n {{ $labels.namespace }}
      runbook_url: https://github.com/kubepods/kubepods-exporter/blob/main/core/PROBLEMS.md#{{ $labels.problem }}

  - alert: KubepodsNodeOom
    expr: last_over_time(kubepods_alert{alert="node_oom"}[5m])
    labels: {severity: critical}
    annotations:
      summary: 'Node {{ or $labels.node $labels.instance }} killed processes of pods that were within their limits.'
      description: >-
        All pods together, or the node itself, had no memory left ({{ $labels.cause }}).
        {{- with $labels.culprit }} The likely cause is {{ . }}.{{ end }}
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
        It may miss problems or OOM kills. The runbook and the agent's log say what to do.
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
- name: kubepods-exporter.workloads.neighbours
  rules:
  - alert: KubepodsNodeCpuContention
    expr: |
      (
        min without (
          pod, instance, node, recommended, leak, muted_by, setting,
          kubernetes_node, kubernetes_pod_name, controller_revision_hash, pod_template_generation, helm_sh_chart, app_kubernetes_io_version,
          service_instance_id, service_version, server_address, net_host_name, host_name, k8s_node_name, k8s_pod_name, k8s_pod_uid, k8s_pod_ip, k8s_pod_start_time,
          zone, availability_zone, cloud_availability_zone, topology_kubernetes_io_zone, instance_type, host_type, node_kubernetes_io_instance_type, kubernetes_io_hostname, kubernetes_io_arch
        ) (
          round(1000 * last_over_time(kubepods_alert_recommended_cores{alert="node_cpu_contention", muted_by="", exported_namespace="", workload!=""}[30m]))
        )
        or min without (
          pod, instance, node, recommended, leak, muted_by, setting,
          kubernetes_node, kubernetes_pod_name, controller_revision_hash, pod_template_generation, helm_sh_chart, app_kubernetes_io_version,
          service_instance_id, service_version, server_address, net_host_name, host_name, k8s_node_name, k8s_pod_name, k8s_pod_uid, k8s_pod_ip, k8s_pod_start_time,
          zone, availability_zone, cloud_availability_zone, topology_kubernetes_io_zone, instance_type, host_type, node_kubernetes_io_instance_type, kubernetes_io_hostname, kubernetes_io_arch
        ) (
          0 * last_over_time(kubepods_alert{alert="node_cpu_contention", muted_by="", exported_namespace="", workload!=""}[30m])
        )
      ) unless ignoring (alert, problem, cause, setting) (
        min without (
          pod, instance, node, recommended, leak, muted_by, alert, problem, cause,
          kubernetes_node, kubernetes_pod_name, controller_revision_hash, pod_template_generation, helm_sh_chart, app_kubernetes_io_version,
          service_instance_id, service_version, server_address, net_host_name, host_name, k8s_node_name, k8s_pod_name, k8s_pod_uid, k8s_pod_ip, k8s_pod_start_time,
          zone, availability_zone, cloud_availability_zone, topology_kubernetes_io_zone, instance_type, host_type, node_kubernetes_io_instance_type, kubernetes_io_hostname, kubernetes_io_arch
        ) (
          last_over_time(kubepods_alert_recommended_cores{alert="node_cpu_contention", muted_by="", exported_namespace="", workload!=""}[30m])
        ) != ignoring (limit) group_left () min without (
          pod, instance, node, recommended, leak, muted_by, alert, problem, cause, limit,
          kubernetes_node, kubernetes_pod_name, controller_revision_hash, pod_template_generation, helm_sh_chart, app_kubernetes_io_version,
          service_instance_id, service_version, server_address, net_host_name, host_name, k8s_node_name, k8s_pod_name, k8s_pod_uid, k8s_pod_ip, k8s_pod_start_time,
          zone, availability_zone, cloud_availability_zone, topology_kubernetes_io_zone, instance_type, host_type, node_kubernetes_io_instance_type, kubernetes_io_hostname, kubernetes_io_arch
        ) (
          last_over_time(kubepods_alert_recommended_cores{alert="node_cpu_contention", muted_by="", exported_namespace="", workload!=""}[30m])
        )
      )
      or last_over_time(kubepods_alert{alert="node_cpu_contention", muted_by="", exported_namespace="", workload=""}[30m])
    labels: {severity: warning}
    annotations:
      summary: '{{ with $labels.culprit }}{{ . }} makes pods wait{{ else }}Pods keep waiting{{ end }} for the CPUs of {{ or $labels.node $labels.instance "its nodes" }}.'
      description: >-
        {{ if $labels.workload }}Other pods wait.{{ else }}{{ if eq $value 1.0 }}One pod waits.{{ else }}{{ $value }} pods wait.{{ end }}{{ end }}
        {{- if eq $labels.cause "workload" }} At those moments, the workload uses far more CPU than it requests.
        If its work can wait, set limits.cpu to {{ with $labels.recommended }}{{ . }}{{ else }}{{ if and $labels.workload (gt $value 0.0) }}{{ printf "%.0f" $value }}m{{ else }}half of its use{{ end }}{{ end }}{{ with $labels.container }} for its container {{ . }}{{ end }}, and add the annotation kubepods-exporter/accept: throttled. Keep its request, or set a small one if it has none. If it serves clients, add the annotation kubepods-exporter/accept: cpu_hog instead, and the waiting workloads get the alert.
        {{- else if eq $labels.cause "container_runtime" }} At those moments, this part of Kubernetes uses much of the CPU time.
        Do not limit it. Find out why it is so busy, for example because many pods start.
        {{- else if eq $labels.cause "system_service" }} At those moments, this system service uses much of the CPU time.
        Unless pods depend on it, limit it, for example with CPUQuota of systemd.
        {{- else if eq $labels.cause "low_requests" }} Some waiting pods request less CPU than they need. Raise their requests.cpu.
        {{- else }} The node is full, so higher requests do not help. Add nodes, or run fewer pods.{{ end }}
        {{ if $labels.workload }}Run: kubectl kubepods {{ if eq $labels.workload "*" }}explain{{ else }}explain {{ print $labels.workload_kind "/" $labels.workload | reReplaceAll "^Service/|[^A-Za-z0-9_./-]" "" }}{{ end }} -n {{ $labels.namespace }}
        {{- else }}Run: kubectl kubepods explain node/{{ or $labels.node $labels.instance }}{{ end }}
      runbook_url: https://github.com/kubepods/kubepods-exporter/blob/main/deploy/rules/README.md#kubepodsnodecpucontention

  - alert: KubepodsNodeMemoryStall
    expr: |
      max without (
        pod, instance, node, recommended, leak, muted_by, setting,
        kubernetes_node, kubernetes_pod_name, controller_revision_hash, pod_template_generation, helm_sh_chart, app_kubernetes_io_version,
        service_instance_id, service_version, server_address, net_host_name, host_name, k8s_node_name, k8s_pod_name, k8s_pod_uid, k8s_pod_ip, k8s_pod_start_time,
        zone, availability_zone, cloud_availability_zone, topology_kubernetes_io_zone, instance_type, host_type, node_kubernetes_io_instance_type, kubernetes_io_hostname, kubernetes_io_arch
      ) (
        ceil(last_over_time(kubepods_alert_recommended_bytes{alert="node_memory_stall", muted_by="", exported_namespace="", workload!=""}[30m]) / 2^20)
        or 0 * last_over_time(kubepods_alert{alert="node_memory_stall", muted_by="", exported_namespace="", workload!=""}[30m])
      )
      or last_over_time(kubepods_alert{alert="node_memory_stall", muted_by="", exported_namespace="", workload=""}[30m])
    labels: {severity: warning}
    annotations:
      summary: '{{ with $labels.culprit }}{{ . }} makes pods wait{{ else }}Pods keep waiting{{ end }} for the memory of {{ or $labels.node $labels.instance "its nodes" }}.'
      description: >-
        {{ if $labels.workload }}Other pods wait.{{ else }}{{ if eq $value 1.0 }}One pod waits.{{ else }}{{ $value }} pods wait.{{ end }}{{ end }}
        {{- if eq $labels.cause "workload" }} The workload holds far more memory than it requests.
        Look for a leak. If it needs that much, raise requests.memory to {{ with $labels.recommended }}{{ . }}{{ else }}{{ if and $labels.workload (gt $value 0.0) }}{{ printf "%.0f" $value }}Mi{{ else }}its use{{ end }}{{ end }}{{ with $labels.container }} for its container {{ . }}{{ end }}, so that it gets a node with enough room.
        {{- else if eq $labels.cause "container_runtime" }} This part of Kubernetes holds much of the memory. Do not limit it, but raise the kubelet's kubeReserved.
        {{- else if eq $labels.cause "system_service" }} This system service holds much of the memory. Limit it, or raise the kubelet's systemReserved.
        {{- else }} The node is full. Move pods to other nodes, and raise requests.memory to what the pods use.{{ end }}
        {{ if $labels.workload }}Run: kubectl kubepods {{ if eq $labels.workload "*" }}explain{{ else }}explain {{ print $labels.workload_kind "/" $labels.workload | reReplaceAll "^Service/|[^A-Za-z0-9_./-]" "" }}{{ end }} -n {{ $labels.namespace }}
        {{- else }}Run: kubectl kubepods explain node/{{ or $labels.node $labels.instance }}{{ end }}
      runbook_url: https://github.com/kubepods/kubepods-exporter/blob/main/deploy/rules/README.md#kubepodsnodememorystall
