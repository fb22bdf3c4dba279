level: full
image:
  repository: kubepods-exporter
  tag: ""
  digest: ""
  pullPolicy: IfNotPresent
imagePullSecrets: []
fullnameOverride: ""
namespace:
  create: false
  labels:
    pod-security.kubernetes.io/enforce: privileged
    pod-security.kubernetes.io/audit: privileged
    pod-security.kubernetes.io/warn: privileged
podLabels: {}
podAnnotations: {}
resources:
  requests:
    cpu: 50m
    memory: 128Mi
  limits:
    memory: 384Mi
priorityClassName: system-node-critical
resourceQuota:
  create: false
  pods: 10000
tolerations:
  - operator: Exists
nodeSelector:
  kubernetes.io/os: linux
affinity: {}
maxUnavailable: 10%
terminationGracePeriodSeconds: 15
state:
  type: ""
  hostPath: /var/lib/kubepods-exporter
kubeEvents: false
kubelet:
  config: false
  insecureSkipTlsVerify: false
web:
  config: {}
  existingSecret: ""
  tls: false
  clientCertificates: false
  kubernetesAuth: false
extraArgs: []
rbac:
  create: true
serviceAccount:
  create: true
  name: ""
  annotations: {}
podMonitor:
  enabled: false
  labels: {}
  interval: 15s
  scrapeClassicHistograms: false
  cadvisor: false
  endpoint: {}
prometheusRule:
  enabled: false
  labels: {}
dashboards:
  enabled: false
  labels:
    grafana_dashboard: "1"
  annotations: {}
networkPolicy:
  enabled: false
  from:
    - namespaceSelector:
        matchLabels:
          kubernetes.io/metadata.name: monitoring
  apiServerPorts: [443, 6443]
