{{- /* The objects for the Prometheus Operator. Each is described by its values, together with its apiVersion and its kind. */}}

{{- /* The ServiceMonitor if it is enabled under one of its two names, and otherwise the PodMonitor. */}}
{{- define "kubepods-exporter.monitor" -}}
{{- $monitor := merge (dict "kind" "ServiceMonitor") (deepCopy (.Values.prometheus.monitor | default dict)) .Values.serviceMonitor }}
{{- if not $monitor.enabled }}
{{- $monitor = set (deepCopy .Values.podMonitor) "kind" "PodMonitor" }}
{{- end }}
{{- toYaml (set $monitor "apiVersion" ($monitor.apiVersion | default "monitoring.coreos.com/v1")) }}
{{- end }}

{{- define "kubepods-exporter.rule" -}}
{{- toYaml (merge (pick .Values.prometheusRule "enabled" "labels" "additionalLabels") (dict "apiVersion" "monitoring.coreos.com/v1" "kind" "PrometheusRule")) }}
{{- end }}

{{- /*
"true" if the chart creates the object. Takes a list: the root, and the object.
Only a cluster and Argo CD list kinds. Plain helm template cannot know what the cluster lacks, so it gets the object.
*/}}
{{- define "kubepods-exporter.creates" -}}
{{- $object := last . }}
{{- $kinds := (first .).Capabilities.APIVersions }}
{{- $lacksKind := and ($kinds.Has "apps/v1/DaemonSet") (not ($kinds.Has (print $object.apiVersion "/" $object.kind))) }}
{{- if $object.enabled }}
{{- /* lookup finds nothing in Argo CD, which may install the Operator later. */}}
{{- if and $lacksKind (lookup "v1" "Namespace" "" "kube-system") }}
{{- fail (printf "This cluster has no kind %s, which comes with the Prometheus Operator. Install kube-prometheus-stack first. Or remove %s.enabled, and read \"Prometheus without the Operator\" in docs/other-setups.md." $object.kind (untitle $object.kind)) }}
{{- end }}
{{- print "true" }}
{{- else if not $lacksKind }}
{{- include "kubepods-exporter.isOn" $object.enabled }}
{{- end }}
{{- end }}

{{- /*
The values of the label release by which the cluster's Prometheus servers select objects of this kind, as a list in JSON. A server that asks for
no such label adds "". Takes a list: the root, and the object.
The list is empty without a cluster. It is also empty with rbac.create=false, because such a user may have no permission to list the servers.
*/}}
{{- define "kubepods-exporter.selectedReleases" -}}
{{- $ := first . }}
{{- $object := last . }}
{{- $selector := printf "%sSelector" (trimPrefix "Prometheus" $object.kind | untitle) }}
{{- $releases := list }}
{{- if and $.Values.rbac.create ($.Capabilities.APIVersions.Has (print $object.apiVersion "/Prometheus")) }}
{{- range (lookup $object.apiVersion "Prometheus" "" "").items }}
{{- if hasKey .spec $selector }}
{{- $releases = append $releases (dig $selector "matchLabels" "release" "" .spec) }}
{{- end }}
{{- end }}
{{- end }}
{{- uniq $releases | toJson }}
{{- end }}

{{- /* The object's labels, with the label release that a Prometheus selects. Takes a list: the root, and the object. */}}
{{- define "kubepods-exporter.operatorLabels" -}}
{{- $object := last . }}
{{- $labels := include "kubepods-exporter.labels" (list (first .) $object.labels $object.additionalLabels) | fromYaml }}
{{- $releases := include "kubepods-exporter.selectedReleases" . | fromJsonArray }}
{{- if and (not (hasKey $labels "release")) (eq (compact $releases | len) 1) }}
{{- $_ := set $labels "release" (compact $releases | first) }}
{{- end }}
{{- $isForOthers := eq (toString $labels.release) "" }}
{{- if and $releases (not (or (has "" $releases) (has $labels.release $releases) $isForOthers)) }}
{{- $name := untitle $object.kind }}
{{- $key := ternary (print $name ".labels") "commonLabels" (hasKey ($object.labels | default dict) "release") }}
{{- fail (printf "No Prometheus of this cluster would select the %s. Set %s.release to %s. If only another program reads it, set %s.labels.release to an empty text." $object.kind $key (join " or " $releases) $name) }}
{{- end }}
{{- toYaml $labels }}
{{- end }}

{{- /* A monitor's endpoint as YAML. It has the defaults that the API server would add, because Argo CD shows those as a difference. */}}
{{- define "kubepods-exporter.endpoint" }}
{{- $endpoint := deepCopy . }}
{{- range concat $endpoint.relabelings ($endpoint.metricRelabelings | default list) }}
{{- $_ := set . "action" (.action | default "replace") }}
{{- end }}
{{- toYaml $endpoint }}
{{- end }}
