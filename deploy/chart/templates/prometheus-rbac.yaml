{{- $subjects := list }}
{{- if .Values.openshift.clusterMonitoring }}
{{- $subjects = append $subjects (dict "kind" "ServiceAccount" "name" "prometheus-k8s" "namespace" "openshift-monitoring") }}
{{- end }}
{{- $monitor := include "kubepods-exporter.monitor" . | fromYaml }}
{{- if include "kubepods-exporter.creates" (list . $monitor) }}
{{- range include "kubepods-exporter.selectingServers" (list . $monitor) | fromJsonArray }}
{{- $subjects = append $subjects (dict "kind" "ServiceAccount" "name" .account "namespace" .namespace) }}
{{- end }}
{{- end }}
{{- if and $subjects .Values.rbac.create }}
{{- $name := printf "%s-prometheus" (include "kubepods-exporter.name" .) }}
# The Prometheus of kube-prometheus or OpenShift may find targets only in namespaces that allow it.
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: {{ $name }}
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "kubepods-exporter.labels" (list .) | nindent 4 }}
rules:
  - {apiGroups: [""], resources: [pods, services, endpoints], verbs: [get, list, watch]}
  - {apiGroups: [discovery.k8s.io], resources: [endpointslices], verbs: [get, list, watch]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: {{ $name }}
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "kubepods-exporter.labels" (list .) | nindent 4 }}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: {{ $name }}}
subjects:
  {{- uniq $subjects | toYaml | nindent 2 }}
{{- end }}
