{{- include "kubepods-exporter.defaults" . }}
{{- if .Values.resourceQuota.create }}
# Some admission plugins, GKE's for one, let pods be critical outside kube-system only where a quota speaks of them.
apiVersion: v1
kind: ResourceQuota
metadata:
  name: {{ include "kubepods-exporter.name" . }}
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "kubepods-exporter.labels" (list .) | nindent 4 }}
spec:
  hard:
    pods: {{ .Values.resourceQuota.pods | quote }}
  scopeSelector:
    matchExpressions:
      - scopeName: PriorityClass
        operator: In
        values: [{{ .Values.priorityClassName }}]
{{- end }}
