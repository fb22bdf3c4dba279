# A ConfigMap for each dashboard, which Grafana's sidecar loads.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
generatorOptions:
  disableNameSuffixHash: true
  labels: {grafana_dashboard: "1"}
  # Flux's postBuild would replace Grafana's variables by empty texts.
  annotations: {kustomize.toolkit.fluxcd.io/substitute: disabled}
configMapGenerator:
  - {name: kubepods-exporter-agent, files: [kubepods-agent.json]}
  - {name: kubepods-exporter-cluster, files: [kubepods-cluster.json]}
  - {name: kubepods-exporter-node, files: [kubepods-node.json]}
  - {name: kubepods-exporter-pod, files: [kubepods-pod.json]}
  - {name: kubepods-exporter-requests, files: [kubepods-requests.json]}
  - {name: kubepods-exporter-workloads, files: [kubepods-workloads.json]}
