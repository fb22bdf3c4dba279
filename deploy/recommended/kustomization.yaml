# The objects of the chart with its default values. Enter your image and your stack, and run: kubectl apply -k deploy/recommended
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
namespace: kubepods-exporter
resources:
  - recommended.yaml
  - ../../dashboards
# Flux's postBuild would replace Grafana's variables by empty texts.
patches:
  - target: {kind: ConfigMap, labelSelector: grafana_dashboard}
    patch: '{apiVersion: v1, kind: ConfigMap, metadata: {name: all, annotations: {kustomize.toolkit.fluxcd.io/substitute: disabled}}}'
# The image that you have pushed. Set it here, or in a kustomization that has this one as its base.
# images: [{name: kubepods-exporter, newName: registry.example.com/kubepods-exporter, newTag: "COMMIT"}]
labels:
  - pairs:
      release: kube-prometheus-stack # the name of the stack's release
