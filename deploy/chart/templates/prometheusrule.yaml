{{- include "kubepods-exporter.defaults" . }}
{{- if .Values.prometheusRule.enabled }}
{{- $settings := .Values.prometheusRule }}
{{- include "kubepods-exporter.requireKind" (list . "monitoring.coreos.com/v1" "PrometheusRule") }}
{{- $disabled := $settings.disabled | default list }}
{{- if kindIs "map" $disabled }}
{{- $disabled = list }}
{{- range $alert, $isDisabled := $settings.disabled }}
{{- if $isDisabled }}{{ $disabled = append $disabled $alert }}{{ end }}
{{- end }}
{{- end }}
{{- $file := .Files.Get "files/rules/kubepods-exporter.rules.yaml" }}
{{- if get $settings.thresholds "KubepodsThrottledTooLong" }}
{{- fail "prometheusRule.thresholds: the agent has the threshold of KubepodsThrottledTooLong. Set throttle.delayThreshold instead, for example to 500ms." }}
{{- end }}
{{- $all := (fromYaml $file).groups }}
{{- $isPortable := ne $settings.alerts "classic" }}
{{- if $isPortable }}
{{- if $settings.thresholds }}
{{- fail "prometheusRule.thresholds is for the classic alerts. For the others, set throttle.delayThreshold, memory.threshold or prometheusRule.plain.throttleRatioThreshold." }}
{{- end }}
{{- $ofDashboards := list }}
{{- range $all }}
{{- if regexMatch "[.](recommendations|hours|overview|usage)$" .name }}{{ $ofDashboards = append $ofDashboards . }}{{ end }}
{{- end }}
{{- $all = concat (printf "files/rules/%s.rules.yaml" $settings.alerts | .Files.Get | fromYaml).groups (eq .Values.metrics.profile "verdicts" | ternary list $ofDashboards) }}
{{- else if and $settings.grafanaUrl (not $settings.plain.throttleRatio) (not $settings.plain.oomKill) }}
{{- fail "prometheusRule.grafanaUrl is not for the classic alerts. Set prometheusRule.alerts=workloads." }}
{{- else if eq .Values.metrics.profile "verdicts" }}
{{- fail "metrics.profile=verdicts has no series for the classic alerts. Set prometheusRule.alerts=workloads." }}
{{- end }}
{{- if and $settings.plain.throttleRatio (has .Values.metrics.profile (list "alerts" "verdicts")) (not .Values.metrics.include) }}
{{- fail (printf "metrics.profile=%s has no throttle ratio for prometheusRule.plain.throttleRatio. Choose essential or lean." .Values.metrics.profile) }}
{{- end }}
{{- $all = concat $all (.Files.Get "files/rules/plain.rules.yaml" | fromYaml).groups }}
{{- $plain := dict "KubepodsThrottleRatioHigh" $settings.plain.throttleRatio "KubepodsOomKill" $settings.plain.oomKill }}
{{- range $alert, $isOn := $plain }}
{{- if not $isOn }}{{ $disabled = append $disabled $alert }}{{ end }}
{{- end }}
{{- $owned := "namespace_pod:kubepods_alert:owned" }}
{{- $groups := list }}
{{- $names := list }}
{{- range $group := $all }}
{{- $rules := list }}
{{- range $rule := $group.rules }}
{{- /* The condition of an alert about a pod is a recording rule with the alert's name as a label. */}}
{{- $alert := $rule.alert | default (dig "labels" "alertname" "" $rule) }}
{{- $names = append $names $rule.alert }}
{{- if $rule.alert }}
{{- if hasKey $plain $rule.alert }}
{{- include "kubepods-exporter.fillPlainAlert" (list $ $rule) }}
{{- else if $isPortable }}
{{- include "kubepods-exporter.fillMarks" (list $ $rule) }}
{{- end }}
{{- include "kubepods-exporter.labelAlert" (list $settings $rule) }}
{{- include "kubepods-exporter.customizeAlert" (list $settings $rule) }}
{{- else if eq $rule.record $owned }}
{{- include "kubepods-exporter.chooseOwners" (list $ $rule) }}
{{- end }}
{{- with and (not (contains $owned $rule.expr)) (get $settings.thresholds $alert) }}
{{- /* The first number that ends a line. */}}
{{- $default := regexFind "(?m)[<>] [0-9.]+$" $rule.expr | required (printf "prometheusRule.thresholds: %s has no threshold." $alert) }}
{{- $_ := set $rule "expr" (replace $default (printf "%s %v" (substr 0 1 $default) .) $rule.expr) }}
{{- end }}
{{- if not (has $alert $disabled) }}
{{- $rules = append $rules $rule }}
{{- end }}
{{- end }}
{{- if $rules }}
{{- $groups = append $groups (set $group "rules" $rules) }}
{{- end }}
{{- end }}
{{- range concat $disabled (keys $settings.thresholds $settings.severities $settings.customRules) }}
{{- if not (has . $names) }}
{{- fail (printf "prometheusRule: there is no alert %s among the %s alerts. deploy/rules/README.md lists them." . $settings.alerts) }}
{{- end }}
{{- end }}
{{- with $settings.additionalRules }}
{{- $groups = append $groups (dict "name" "kubepods-exporter.additional" "rules" .) }}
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
