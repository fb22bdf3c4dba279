# What the chart must know about each alert of workloads.rules.yaml. Generated from AlertTable.java.
KubepodsOom:
  ofNamespace: true
  exprWithShortRange: |
    max without (
      pod, instance, node, recommended, leak, muted_by, alert,
      kubernetes_node, kubernetes_pod_name, controller_revision_hash, pod_template_generation, helm_sh_chart, app_kubernetes_io_version,
      service_instance_id, service_version, server_address, net_host_name, host_name, k8s_node_name, k8s_pod_name, k8s_pod_uid, k8s_pod_ip, k8s_pod_start_time,
      zone, availability_zone, cloud_availability_zone, topology_kubernetes_io_zone, instance_type, host_type, node_kubernetes_io_instance_type, kubernetes_io_hostname, kubernetes_io_arch
    ) (
      (
        ceil(last_over_time(kubepods_alert_recommended_bytes{alert=~"oom|oom_loop", exported_namespace=""}[5m]) / 2^20)
        or 0 * last_over_time(kubepods_alert{alert=~"oom|oom_loop", exported_namespace=""}[5m])
      ) unless ignoring (alert, recommended, leak) (
        last_over_time(kubepods_alert{alert="oom_loop", muted_by="", exported_namespace=""}[5m])
        unless ignoring (alert, recommended, leak) last_over_time(kubepods_alert{alert=~"oom|oom_loop", exported_namespace=""}[5m])
      )
    ) + max without (
      pod, instance, node, recommended, leak, muted_by, alert,
      kubernetes_node, kubernetes_pod_name, controller_revision_hash, pod_template_generation, helm_sh_chart, app_kubernetes_io_version,
      service_instance_id, service_version, server_address, net_host_name, host_name, k8s_node_name, k8s_pod_name, k8s_pod_uid, k8s_pod_ip, k8s_pod_start_time,
      zone, availability_zone, cloud_availability_zone, topology_kubernetes_io_zone, instance_type, host_type, node_kubernetes_io_instance_type, kubernetes_io_hostname, kubernetes_io_arch
    ) (
      0.1 + 0 * last_over_time(kubepods_alert{alert=~"oom|oom_loop", exported_namespace="", leak="true"}[5m])
      or 0 * last_over_time(kubepods_alert{alert=~"oom|oom_loop", exported_namespace=""}[5m])
    ) unless ignoring (alert, problem, cause) (
      max without (
        pod, instance, node, recommended, leak, muted_by, alert, problem, cause,
        kubernetes_node, kubernetes_pod_name, controller_revision_hash, pod_template_generation, helm_sh_chart, app_kubernetes_io_version,
        service_instance_id, service_version, server_address, net_host_name, host_name, k8s_node_name, k8s_pod_name, k8s_pod_uid, k8s_pod_ip, k8s_pod_start_time,
        zone, availability_zone, cloud_availability_zone, topology_kubernetes_io_zone, instance_type, host_type, node_kubernetes_io_instance_type, kubernetes_io_hostname, kubernetes_io_arch
      ) (
        last_over_time(kubepods_alert_recommended_bytes{limit!="", workload!="*", exported_namespace=""}[5m])
      ) != ignoring (limit) group_left () max without (
        pod, instance, node, recommended, leak, muted_by, alert, problem, cause, limit,
        kubernetes_node, kubernetes_pod_name, controller_revision_hash, pod_template_generation, helm_sh_chart, app_kubernetes_io_version,
        service_instance_id, service_version, server_address, net_host_name, host_name, k8s_node_name, k8s_pod_name, k8s_pod_uid, k8s_pod_ip, k8s_pod_start_time,
        zone, availability_zone, cloud_availability_zone, topology_kubernetes_io_zone, instance_type, host_type, node_kubernetes_io_instance_type, kubernetes_io_hostname, kubernetes_io_arch
      ) (
        last_over_time(kubepods_alert_recommended_bytes{limit!="", workload!="*", exported_namespace=""}[5m])
      )
    )
KubepodsOomLoop:
  ofNamespace: true
KubepodsPodEvicted:
  ofNamespace: true
  exprWithShortRange: |
    max without (
      pod, instance, node, recommended, leak, muted_by, setting,
      kubernetes_node, kubernetes_pod_name, controller_revision_hash, pod_template_generation, helm_sh_chart, app_kubernetes_io_version,
      service_instance_id, service_version, server_address, net_host_name, host_name, k8s_node_name, k8s_pod_name, k8s_pod_uid, k8s_pod_ip, k8s_pod_start_time,
      zone, availability_zone, cloud_availability_zone, topology_kubernetes_io_zone, instance_type, host_type, node_kubernetes_io_instance_type, kubernetes_io_hostname, kubernetes_io_arch
    ) (
      last_over_time(kubepods_alert{alert="evicted", muted_by="", exported_namespace=""}[5m])
    )
KubepodsPodDown:
  ofNamespace: true
  exprWithShortRange: |
    max without (
      pod, instance, node, recommended, leak, muted_by, problem, setting,
      kubernetes_node, kubernetes_pod_name, controller_revision_hash, pod_template_generation, helm_sh_chart, app_kubernetes_io_version,
      service_instance_id, service_version, server_address, net_host_name, host_name, k8s_node_name, k8s_pod_name, k8s_pod_uid, k8s_pod_ip, k8s_pod_start_time,
      zone, availability_zone, cloud_availability_zone, topology_kubernetes_io_zone, instance_type, host_type, node_kubernetes_io_instance_type, kubernetes_io_hostname, kubernetes_io_arch
    ) (
      round(1000 * last_over_time(kubepods_alert_recommended_cores{alert="pod_down", muted_by="", exported_namespace="", setting="limits.cpu"}[5m]))
      or 0 * last_over_time(kubepods_alert{alert="pod_down", muted_by="", exported_namespace=""}[5m])
    )
KubepodsRestartsWhileThrottled:
  ofNamespace: true
  exprWithShortRange: |
    max without (
      pod, instance, node, recommended, leak, muted_by,
      kubernetes_node, kubernetes_pod_name, controller_revision_hash, pod_template_generation, helm_sh_chart, app_kubernetes_io_version,
      service_instance_id, service_version, server_address, net_host_name, host_name, k8s_node_name, k8s_pod_name, k8s_pod_uid, k8s_pod_ip, k8s_pod_start_time,
      zone, availability_zone, cloud_availability_zone, topology_kubernetes_io_zone, instance_type, host_type, node_kubernetes_io_instance_type, kubernetes_io_hostname, kubernetes_io_arch
    ) (
      round(1000 * last_over_time(kubepods_alert_recommended_cores{alert="restarts_while_throttled", muted_by="", exported_namespace=""}[5m]))
      or 0 * last_over_time(kubepods_alert{alert="restarts_while_throttled", muted_by="", exported_namespace=""}[5m])
    ) unless ignoring (alert, problem, cause) (
      max without (
        pod, instance, node, recommended, leak, muted_by, alert, problem, cause,
        kubernetes_node, kubernetes_pod_name, controller_revision_hash, pod_template_generation, helm_sh_chart, app_kubernetes_io_version,
        service_instance_id, service_version, server_address, net_host_name, host_name, k8s_node_name, k8s_pod_name, k8s_pod_uid, k8s_pod_ip, k8s_pod_start_time,
        zone, availability_zone, cloud_availability_zone, topology_kubernetes_io_zone, instance_type, host_type, node_kubernetes_io_instance_type, kubernetes_io_hostname, kubernetes_io_arch
      ) (
        last_over_time(kubepods_alert_recommended_cores{limit!="", workload!="*", exported_namespace=""}[5m])
      ) != ignoring (limit) group_left () max without (
        pod, instance, node, recommended, leak, muted_by, alert, problem, cause, limit,
        kubernetes_node, kubernetes_pod_name, controller_revision_hash, pod_template_generation, helm_sh_chart, app_kubernetes_io_version,
        service_instance_id, service_version, server_address, net_host_name, host_name, k8s_node_name, k8s_pod_name, k8s_pod_uid, k8s_pod_ip, k8s_pod_start_time,
        zone, availability_zone, cloud_availability_zone, topology_kubernetes_io_zone, instance_type, host_type, node_kubernetes_io_instance_type, kubernetes_io_hostname, kubernetes_io_arch
      ) (
        last_over_time(kubepods_alert_recommended_cores{limit!="", workload!="*", exported_namespace=""}[5m])
      )
    )
KubepodsThrottledTooLong:
  ofNamespace: true
  exprWithShortRange: |
    max without (
      pod, instance, node, recommended, leak, muted_by, problem,
      kubernetes_node, kubernetes_pod_name, controller_revision_hash, pod_template_generation, helm_sh_chart, app_kubernetes_io_version,
      service_instance_id, service_version, server_address, net_host_name, host_name, k8s_node_name, k8s_pod_name, k8s_pod_uid, k8s_pod_ip, k8s_pod_start_time,
      zone, availability_zone, cloud_availability_zone, topology_kubernetes_io_zone, instance_type, host_type, node_kubernetes_io_instance_type, kubernetes_io_hostname, kubernetes_io_arch
    ) (
      round(1000 * last_over_time(kubepods_alert_recommended_cores{alert="throttled", muted_by="", exported_namespace=""}[5m]))
      or 0 * last_over_time(kubepods_alert{alert="throttled", muted_by="", exported_namespace=""}[5m])
    ) + max without (
      pod, instance, node, recommended, leak, muted_by, problem,
      kubernetes_node, kubernetes_pod_name, controller_revision_hash, pod_template_generation, helm_sh_chart, app_kubernetes_io_version,
      service_instance_id, service_version, server_address, net_host_name, host_name, k8s_node_name, k8s_pod_name, k8s_pod_uid, k8s_pod_ip, k8s_pod_start_time,
      zone, availability_zone, cloud_availability_zone, topology_kubernetes_io_zone, instance_type, host_type, node_kubernetes_io_instance_type, kubernetes_io_hostname, kubernetes_io_arch
    ) (
      last_over_time(kubepods_alert{alert="throttled", muted_by="", exported_namespace=""}[5m])
    ) / 100 unless ignoring (alert, problem, cause) (
      max without (
        pod, instance, node, recommended, leak, muted_by, alert, problem, cause,
        kubernetes_node, kubernetes_pod_name, controller_revision_hash, pod_template_generation, helm_sh_chart, app_kubernetes_io_version,
        service_instance_id, service_version, server_address, net_host_name, host_name, k8s_node_name, k8s_pod_name, k8s_pod_uid, k8s_pod_ip, k8s_pod_start_time,
        zone, availability_zone, cloud_availability_zone, topology_kubernetes_io_zone, instance_type, host_type, node_kubernetes_io_instance_type, kubernetes_io_hostname, kubernetes_io_arch
      ) (
        last_over_time(kubepods_alert_recommended_cores{limit!="", workload!="*", exported_namespace=""}[5m])
      ) != ignoring (limit) group_left () max without (
        pod, instance, node, recommended, leak, muted_by, alert, problem, cause, limit,
        kubernetes_node, kubernetes_pod_name, controller_revision_hash, pod_template_generation, helm_sh_chart, app_kubernetes_io_version,
        service_instance_id, service_version, server_address, net_host_name, host_name, k8s_node_name, k8s_pod_name, k8s_pod_uid, k8s_pod_ip, k8s_pod_start_time,
        zone, availability_zone, cloud_availability_zone, topology_kubernetes_io_zone, instance_type, host_type, node_kubernetes_io_instance_type, kubernetes_io_hostname, kubernetes_io_arch
      ) (
        last_over_time(kubepods_alert_recommended_cores{limit!="", workload!="*", exported_namespace=""}[5m])
      )
    )
KubepodsCpuContention:
  ofNamespace: true
  exprWithShortRange: |
    max without (
      pod, instance, node, recommended, leak, muted_by,
      kubernetes_node, kubernetes_pod_name, controller_revision_hash, pod_template_generation, helm_sh_chart, app_kubernetes_io_version,
      service_instance_id, service_version, server_address, net_host_name, host_name, k8s_node_name, k8s_pod_name, k8s_pod_uid, k8s_pod_ip, k8s_pod_start_time,
      zone, availability_zone, cloud_availability_zone, topology_kubernetes_io_zone, instance_type, host_type, node_kubernetes_io_instance_type, kubernetes_io_hostname, kubernetes_io_arch
    ) (
      round(1000 * last_over_time(kubepods_alert_recommended_cores{alert="cpu_contention", muted_by="", exported_namespace=""}[5m]))
      or 0 * last_over_time(kubepods_alert{alert="cpu_contention", muted_by="", exported_namespace=""}[5m])
    )
KubepodsReclaiming:
  ofNamespace: true
  exprWithShortRange: |
    max without (
      pod, instance, node, recommended, leak, muted_by,
      kubernetes_node, kubernetes_pod_name, controller_revision_hash, pod_template_generation, helm_sh_chart, app_kubernetes_io_version,
      service_instance_id, service_version, server_address, net_host_name, host_name, k8s_node_name, k8s_pod_name, k8s_pod_uid, k8s_pod_ip, k8s_pod_start_time,
      zone, availability_zone, cloud_availability_zone, topology_kubernetes_io_zone, instance_type, host_type, node_kubernetes_io_instance_type, kubernetes_io_hostname, kubernetes_io_arch
    ) (
      ceil(last_over_time(kubepods_alert_recommended_bytes{alert="reclaiming", muted_by="", exported_namespace=""}[5m]) / 2^20)
      or 0 * last_over_time(kubepods_alert{alert="reclaiming", muted_by="", exported_namespace=""}[5m])
    ) unless ignoring (alert, problem, cause) (
      max without (
        pod, instance, node, recommended, leak, muted_by, alert, problem, cause,
        kubernetes_node, kubernetes_pod_name, controller_revision_hash, pod_template_generation, helm_sh_chart, app_kubernetes_io_version,
        service_instance_id, service_version, server_address, net_host_name, host_name, k8s_node_name, k8s_pod_name, k8s_pod_uid, k8s_pod_ip, k8s_pod_start_time,
        zone, availability_zone, cloud_availability_zone, topology_kubernetes_io_zone, instance_type, host_type, node_kubernetes_io_instance_type, kubernetes_io_hostname, kubernetes_io_arch
      ) (
        last_over_time(kubepods_alert_recommended_bytes{limit!="", workload!="*", exported_namespace=""}[5m])
      ) != ignoring (limit) group_left () max without (
        pod, instance, node, recommended, leak, muted_by, alert, problem, cause, limit,
        kubernetes_node, kubernetes_pod_name, controller_revision_hash, pod_template_generation, helm_sh_chart, app_kubernetes_io_version,
        service_instance_id, service_version, server_address, net_host_name, host_name, k8s_node_name, k8s_pod_name, k8s_pod_uid, k8s_pod_ip, k8s_pod_start_time,
        zone, availability_zone, cloud_availability_zone, topology_kubernetes_io_zone, instance_type, host_type, node_kubernetes_io_instance_type, kubernetes_io_hostname, kubernetes_io_arch
      ) (
        last_over_time(kubepods_alert_recommended_bytes{limit!="", workload!="*", exported_namespace=""}[5m])
      )
    )
KubepodsMemoryGrows:
  ofNamespace: true
  exprWithShortRange: |
    max without (
      pod, instance, node, recommended, leak, muted_by,
      kubernetes_node, kubernetes_pod_name, controller_revision_hash, pod_template_generation, helm_sh_chart, app_kubernetes_io_version,
      service_instance_id, service_version, server_address, net_host_name, host_name, k8s_node_name, k8s_pod_name, k8s_pod_uid, k8s_pod_ip, k8s_pod_start_time,
      zone, availability_zone, cloud_availability_zone, topology_kubernetes_io_zone, instance_type, host_type, node_kubernetes_io_instance_type, kubernetes_io_hostname, kubernetes_io_arch
    ) (
      ceil(last_over_time(kubepods_alert_recommended_bytes{alert="memory_grows", muted_by="", exported_namespace=""}[5m]) / 2^20)
      or 0 * last_over_time(kubepods_alert{alert="memory_grows", muted_by="", exported_namespace=""}[5m])
    ) + min without (
      pod, instance, node, recommended, leak, muted_by,
      kubernetes_node, kubernetes_pod_name, controller_revision_hash, pod_template_generation, helm_sh_chart, app_kubernetes_io_version,
      service_instance_id, service_version, server_address, net_host_name, host_name, k8s_node_name, k8s_pod_name, k8s_pod_uid, k8s_pod_ip, k8s_pod_start_time,
      zone, availability_zone, cloud_availability_zone, topology_kubernetes_io_zone, instance_type, host_type, node_kubernetes_io_instance_type, kubernetes_io_hostname, kubernetes_io_arch
    ) (
      last_over_time(kubepods_alert{alert="memory_grows", muted_by="", exported_namespace=""}[5m])
    ) / 1e6 unless ignoring (alert, problem, cause) (
      max without (
        pod, instance, node, recommended, leak, muted_by, alert, problem, cause,
        kubernetes_node, kubernetes_pod_name, controller_revision_hash, pod_template_generation, helm_sh_chart, app_kubernetes_io_version,
        service_instance_id, service_version, server_address, net_host_name, host_name, k8s_node_name, k8s_pod_name, k8s_pod_uid, k8s_pod_ip, k8s_pod_start_time,
        zone, availability_zone, cloud_availability_zone, topology_kubernetes_io_zone, instance_type, host_type, node_kubernetes_io_instance_type, kubernetes_io_hostname, kubernetes_io_arch
      ) (
        last_over_time(kubepods_alert_recommended_bytes{limit!="", workload!="*", exported_namespace=""}[5m])
      ) != ignoring (limit) group_left () max without (
        pod, instance, node, recommended, leak, muted_by, alert, problem, cause, limit,
        kubernetes_node, kubernetes_pod_name, controller_revision_hash, pod_template_generation, helm_sh_chart, app_kubernetes_io_version,
        service_instance_id, service_version, server_address, net_host_name, host_name, k8s_node_name, k8s_pod_name, k8s_pod_uid, k8s_pod_ip, k8s_pod_start_time,
        zone, availability_zone, cloud_availability_zone, topology_kubernetes_io_zone, instance_type, host_type, node_kubernetes_io_instance_type, kubernetes_io_hostname, kubernetes_io_arch
      ) (
        last_over_time(kubepods_alert_recommended_bytes{limit!="", workload!="*", exported_namespace=""}[5m])
      )
    )
KubepodsMemoryNearLimit:
  ofNamespace: true
  exprWithShortRange: |
    max without (
      pod, instance, node, recommended, leak, muted_by,
      kubernetes_node, kubernetes_pod_name, controller_revision_hash, pod_template_generation, helm_sh_chart, app_kubernetes_io_version,
      service_instance_id, service_version, server_address, net_host_name, host_name, k8s_node_name, k8s_pod_name, k8s_pod_uid, k8s_pod_ip, k8s_pod_start_time,
      zone, availability_zone, cloud_availability_zone, topology_kubernetes_io_zone, instance_type, host_type, node_kubernetes_io_instance_type, kubernetes_io_hostname, kubernetes_io_arch
    ) (
      ceil(last_over_time(kubepods_alert_recommended_bytes{alert="memory_near_limit", muted_by="", exported_namespace=""}[5m]) / 2^20)
      or 0 * last_over_time(kubepods_alert{alert="memory_near_limit", muted_by="", exported_namespace=""}[5m])
    ) unless ignoring (alert, problem, cause) (
      max without (
        pod, instance, node, recommended, leak, muted_by, alert, problem, cause,
        kubernetes_node, kubernetes_pod_name, controller_revision_hash, pod_template_generation, helm_sh_chart, app_kubernetes_io_version,
        service_instance_id, service_version, server_address, net_host_name, host_name, k8s_node_name, k8s_pod_name, k8s_pod_uid, k8s_pod_ip, k8s_pod_start_time,
        zone, availability_zone, cloud_availability_zone, topology_kubernetes_io_zone, instance_type, host_type, node_kubernetes_io_instance_type, kubernetes_io_hostname, kubernetes_io_arch
      ) (
        last_over_time(kubepods_alert_recommended_bytes{limit!="", workload!="*", exported_namespace=""}[5m])
      ) != ignoring (limit) group_left () max without (
        pod, instance, node, recommended, leak, muted_by, alert, problem, cause, limit,
        kubernetes_node, kubernetes_pod_name, controller_revision_hash, pod_template_generation, helm_sh_chart, app_kubernetes_io_version,
        service_instance_id, service_version, server_address, net_host_name, host_name, k8s_node_name, k8s_pod_name, k8s_pod_uid, k8s_pod_ip, k8s_pod_start_time,
        zone, availability_zone, cloud_availability_zone, topology_kubernetes_io_zone, instance_type, host_type, node_kubernetes_io_instance_type, kubernetes_io_hostname, kubernetes_io_arch
      ) (
        last_over_time(kubepods_alert_recommended_bytes{limit!="", workload!="*", exported_namespace=""}[5m])
      )
    )
KubepodsProblem:
  ofNamespace: true
  exprWithShortRange: |
    max without (
      pod, instance, node, recommended, leak, muted_by,
      kubernetes_node, kubernetes_pod_name, controller_revision_hash, pod_template_generation, helm_sh_chart, app_kubernetes_io_version,
      service_instance_id, service_version, server_address, net_host_name, host_name, k8s_node_name, k8s_pod_name, k8s_pod_uid, k8s_pod_ip, k8s_pod_start_time,
      zone, availability_zone, cloud_availability_zone, topology_kubernetes_io_zone, instance_type, host_type, node_kubernetes_io_instance_type, kubernetes_io_hostname, kubernetes_io_arch
    ) (
      ceil(last_over_time(kubepods_alert_recommended_bytes{alert="problem", muted_by="", exported_namespace=""}[5m]) / 2^20)
      or 0 * last_over_time(kubepods_alert{alert="problem", muted_by="", exported_namespace=""}[5m])
    )
KubepodsNodeOom:
  ofNamespace: false
KubepodsNodeNearEviction:
  ofNamespace: false
KubepodsOomInUnknownPod:
  ofNamespace: false
KubepodsAgentImpaired:
  ofNamespace: false
KubepodsAgentDown:
  ofNamespace: false
KubepodsAgentMissing:
  ofNamespace: false
KubepodsAgentWithoutAlerts:
  ofNamespace: false
KubepodsLabelsOverridden:
  ofNamespace: false
KubepodsNodeCpuContention:
  ofNamespace: false
  exprWithShortRange: |
    (
      min without (
        pod, instance, node, recommended, leak, muted_by, setting,
        kubernetes_node, kubernetes_pod_name, controller_revision_hash, pod_template_generation, helm_sh_chart, app_kubernetes_io_version,
        service_instance_id, service_version, server_address, net_host_name, host_name, k8s_node_name, k8s_pod_name, k8s_pod_uid, k8s_pod_ip, k8s_pod_start_time,
        zone, availability_zone, cloud_availability_zone, topology_kubernetes_io_zone, instance_type, host_type, node_kubernetes_io_instance_type, kubernetes_io_hostname, kubernetes_io_arch
      ) (
        round(1000 * last_over_time(kubepods_alert_recommended_cores{alert="node_cpu_contention", muted_by="", exported_namespace="", workload!=""}[5m]))
      )
      or min without (
        pod, instance, node, recommended, leak, muted_by, setting,
        kubernetes_node, kubernetes_pod_name, controller_revision_hash, pod_template_generation, helm_sh_chart, app_kubernetes_io_version,
        service_instance_id, service_version, server_address, net_host_name, host_name, k8s_node_name, k8s_pod_name, k8s_pod_uid, k8s_pod_ip, k8s_pod_start_time,
        zone, availability_zone, cloud_availability_zone, topology_kubernetes_io_zone, instance_type, host_type, node_kubernetes_io_instance_type, kubernetes_io_hostname, kubernetes_io_arch
      ) (
        0 * last_over_time(kubepods_alert{alert="node_cpu_contention", muted_by="", exported_namespace="", workload!=""}[5m])
      )
    ) unless ignoring (alert, problem, cause, setting) (
      min without (
        pod, instance, node, recommended, leak, muted_by, alert, problem, cause,
        kubernetes_node, kubernetes_pod_name, controller_revision_hash, pod_template_generation, helm_sh_chart, app_kubernetes_io_version,
        service_instance_id, service_version, server_address, net_host_name, host_name, k8s_node_name, k8s_pod_name, k8s_pod_uid, k8s_pod_ip, k8s_pod_start_time,
        zone, availability_zone, cloud_availability_zone, topology_kubernetes_io_zone, instance_type, host_type, node_kubernetes_io_instance_type, kubernetes_io_hostname, kubernetes_io_arch
      ) (
        last_over_time(kubepods_alert_recommended_cores{alert="node_cpu_contention", muted_by="", exported_namespace="", workload!=""}[5m])
      ) != ignoring (limit) group_left () min without (
        pod, instance, node, recommended, leak, muted_by, alert, problem, cause, limit,
        kubernetes_node, kubernetes_pod_name, controller_revision_hash, pod_template_generation, helm_sh_chart, app_kubernetes_io_version,
        service_instance_id, service_version, server_address, net_host_name, host_name, k8s_node_name, k8s_pod_name, k8s_pod_uid, k8s_pod_ip, k8s_pod_start_time,
        zone, availability_zone, cloud_availability_zone, topology_kubernetes_io_zone, instance_type, host_type, node_kubernetes_io_instance_type, kubernetes_io_hostname, kubernetes_io_arch
      ) (
        last_over_time(kubepods_alert_recommended_cores{alert="node_cpu_contention", muted_by="", exported_namespace="", workload!=""}[5m])
      )
    )
    or last_over_time(kubepods_alert{alert="node_cpu_contention", muted_by="", exported_namespace="", workload=""}[5m])
KubepodsNodeMemoryStall:
  ofNamespace: false
  exprWithShortRange: |
    max without (
      pod, instance, node, recommended, leak, muted_by, setting,
      kubernetes_node, kubernetes_pod_name, controller_revision_hash, pod_template_generation, helm_sh_chart, app_kubernetes_io_version,
      service_instance_id, service_version, server_address, net_host_name, host_name, k8s_node_name, k8s_pod_name, k8s_pod_uid, k8s_pod_ip, k8s_pod_start_time,
      zone, availability_zone, cloud_availability_zone, topology_kubernetes_io_zone, instance_type, host_type, node_kubernetes_io_instance_type, kubernetes_io_hostname, kubernetes_io_arch
    ) (
      ceil(last_over_time(kubepods_alert_recommended_bytes{alert="node_memory_stall", muted_by="", exported_namespace="", workload!=""}[5m]) / 2^20)
      or 0 * last_over_time(kubepods_alert{alert="node_memory_stall", muted_by="", exported_namespace="", workload!=""}[5m])
    )
    or last_over_time(kubepods_alert{alert="node_memory_stall", muted_by="", exported_namespace="", workload=""}[5m])
