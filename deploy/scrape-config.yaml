# For a Prometheus without the Operator: the same as the chart's PodMonitor. Its service account needs pods get, list, watch.
scrape_configs:
  - job_name: kubepods-exporter
    honor_labels: true # namespace, pod and container name the measured container, not the agent
    scrape_interval: 15s
    kubernetes_sd_configs:
      - role: pod
        namespaces: {names: [kubepods-exporter]}
    relabel_configs:
      - {source_labels: [__meta_kubernetes_pod_label_app_kubernetes_io_name], regex: kubepods-exporter, action: keep}
      - {source_labels: [__meta_kubernetes_pod_container_port_name], regex: metrics, action: keep}
      - {source_labels: [__meta_kubernetes_pod_node_name], target_label: instance}
      - {source_labels: [__meta_kubernetes_pod_node_name], target_label: node}
