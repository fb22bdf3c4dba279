# The recommended values for a cluster with kube-prometheus-stack. values.yaml explains each.
# --set recommended=true applies this file. Add your image, and commonLabels.release with the name of the stack's release.
metrics:
  profile: lean # the series of the dashboards and alerts
web:
  privateReports: true # pods cannot read reports about other namespaces
resourceQuota:
  create: true # GKE needs it, and it does no harm elsewhere
podMonitor:
  enabled: true
prometheusRule:
  enabled: true
  alerts: workloads
dashboards:
  enabled: true
