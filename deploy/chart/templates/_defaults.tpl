{{- /*
With --reuse-values, Helm replaces values.yaml by that of the installed chart, which lacks all later values. This adds their defaults to .Values.
Every template begins with it. Helm hides values.yaml from templates, so files/values.yaml is a copy of it.
*/}}
{{- define "kubepods-exporter.defaults" }}
{{- include "kubepods-exporter.addMissing" (list .Values (.Files.Get "files/values.yaml" | fromYaml) "") }}
{{- if .Values.recommended }}
{{- include "kubepods-exporter.addMissing" (list .Values (.Files.Get "recommended.yaml" | fromYaml) "") }}
{{- end }}
{{- include "kubepods-exporter.addMissing" (list .Values (.Files.Get "files/defaults.yaml" | fromYaml) "") }}
{{- end }}

{{- /* Takes a list: a map of values, its defaults, and its path. */}}
{{- define "kubepods-exporter.addMissing" }}
{{- $values := first . }}
{{- /* Users remove these defaults with null. A missing value then does not come from an older chart. */}}
{{- $removable := list "level" "image.pullPolicy" "resources" "nodeSelector" "tolerations" "priorityClassName" "maxUnavailable"
  "terminationGracePeriodSeconds" "namespace.labels" "rbac.create" "podMonitor.interval" "serviceMonitor.interval" "dashboards.labels"
  "networkPolicy.from" "networkPolicy.apiServerPorts" }}
{{- range $name, $default := index . 1 }}
{{- $path := print (last $) $name }}
{{- if has $path $removable }}
{{- else if kindIs "invalid" (index $values $name) }}
{{- $_ := set $values $name $default }}
{{- else if and (kindIs "map" $default) (kindIs "map" (index $values $name)) }}
{{- include "kubepods-exporter.addMissing" (list (index $values $name) $default (print $path ".")) }}
{{- end }}
{{- end }}
{{- end }}
