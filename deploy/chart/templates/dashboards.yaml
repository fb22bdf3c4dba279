{{- include "kubepods-exporter.defaults" . }}
{{- if .Values.dashboards.enabled }}
{{- range $path, $dashboard := .Files.Glob "files/dashboards/*.json" }}
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ include "kubepods-exporter.name" $ }}-{{ base $path | trimSuffix ".json" | trimPrefix "kubepods-" }}
  namespace: {{ $.Values.dashboards.namespace | default $.Release.Namespace }}
  labels:
    {{- include "kubepods-exporter.labels" (list $ $.Values.dashboards.labels) | nindent 4 }}
  {{- with $.Values.dashboards.annotations }}
  annotations:
    {{- toYaml . | nindent 4 }}
  {{- end }}
data:
  {{ base $path }}: |
    {{- toString $dashboard | nindent 4 }}
{{- end }}
{{- end }}
