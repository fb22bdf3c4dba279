{{- include "kubepods-exporter.defaults" . }}
{{- if .Values.prometheusRule.enabled }}
{{- $settings := .Values.prometheusRule }}
{{- $disabled := $settings.disabled | default list }}
{{- if kindIs "map" $disabled }}
{{- $disabled = list }}
{{- range $alert, $isDisabled := $settings.disabled }}
{{- if $isDisabled }}{{ $disabled = append $disabled $alert }}{{ end }}
{{- end }}
{{- end }}
{{- $file := .Files.Get "files/rules/kubepods-exporter.rules.yaml" | required "The chart has no rules: files/rules, a link to the repository's deploy/rules/, was not packaged." }}
{{- $groups := list }}
{{- $names := list }}
{{- range $group := (fromYaml $file).groups }}
{{- $rules := list }}
{{- range $rule := $group.rules }}
{{- $names = append $names $rule.alert }}
{{- if and $rule.alert $settings.runbookUrl }}
{{- $_ := set $rule.annotations "runbook_url" (printf "%s%s" $settings.runbookUrl (lower $rule.alert)) }}
{{- end }}
{{- with get $settings.thresholds ($rule.alert | default "") }}
{{- /* The first number that ends a line. */}}
{{- $default := regexFind "(?m)[<>] [0-9.]+$" $rule.expr | required (printf "prometheusRule.thresholds: %s has no threshold." $rule.alert) }}
{{- $_ := set $rule "expr" (replace $default (printf "%s %v" (substr 0 1 $default) .) $rule.expr) }}
{{- end }}
{{- if not (has $rule.alert $disabled) }}
{{- $rules = append $rules $rule }}
{{- end }}
{{- end }}
{{- if $rules }}
{{- $groups = append $groups (set $group "rules" $rules) }}
{{- end }}
{{- end }}
{{- range concat $disabled (keys $settings.thresholds) }}
{{- if not (has . $names) }}
{{- fail (printf "prometheusRule: there is no alert %s. deploy/rules/README.md lists them." .) }}
{{- end }}
{{- end }}
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: {{ include "kubepods-exporter.name" . }}
  namespace: {{ $settings.namespace | default .Release.Namespace }}
  labels:
    {{- include "kubepods-exporter.labels" (list . $settings.labels $settings.additionalLabels) | nindent 4 }}
spec:
  groups:
    {{- toYaml $groups | nindent 4 }}
{{- end }}
