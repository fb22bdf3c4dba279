# Values for the chart kube-prometheus-stack. They send our alerts to Slack, and the critical ones also to PagerDuty.
# They replace the stack's routes, receivers and inhibitions, so add your own. Enter your Slack webhook and your routing key.
alertmanager:
  config:
    route:
      receiver: "null"
      routes:
      - {matchers: [alertname =~ Kubepods.*, severity = critical], receiver: pager, group_by: [cluster, instance, namespace, workload], continue: true}
      - matchers: [alertname =~ Kubepods.*, 'container =~ "istio-proxy|linkerd-proxy|consul-dataplane|kuma-sidecar"', severity != critical]
        receiver: slack
        group_by: [cluster, container, alertname] # all proxies of a mesh have the same limits
      - {matchers: [alertname = KubepodsCpuContention], receiver: slack, group_by: [cluster, namespace, alertname]}
      - {matchers: [alertname =~ Kubepods.*], receiver: slack, group_by: [cluster, namespace, workload, severity]}
    inhibit_rules:
    - source_matchers: [alertname = KubepodsOomLoop]
      target_matchers: [alertname = KubepodsOom]
      equal: [cluster, namespace, workload_kind, workload, pod, container]
    # The stack's own.
    - {source_matchers: [severity = critical], target_matchers: [severity =~ warning|info], equal: [namespace, alertname]}
    - {source_matchers: [severity = warning], target_matchers: [severity = info], equal: [namespace, alertname]}
    - {source_matchers: [alertname = InfoInhibitor], target_matchers: [severity = info], equal: [namespace]}
    - {target_matchers: [alertname = InfoInhibitor]}
    receivers:
    - name: "null"
    - name: slack
      slack_configs:
      - api_url: https://chat.example.com/alerts
        send_resolved: true
        color: '{{ if eq .Status "resolved" }}good{{ else if eq .CommonLabels.severity "critical" }}danger{{ else }}warning{{ end }}'
        fallback: &summary >-
          {{ if eq .Status "resolved" }}Resolved: {{ end }}{{ with .CommonLabels.cluster }}[{{ . }}] {{ end }}
          {{- (index (or .Alerts.Firing .Alerts) 0).Annotations.summary | reReplaceAll "<" "&lt;" }}
        title: *summary
        title_link: '{{ (index (or .Alerts.Firing .Alerts) 0).Annotations.runbook_url }}'
        text: |-
          {{ range $i, $alert := .Alerts.Firing }}{{ if lt $i 5 }}{{ with $alert.Annotations }}
          {{- if $i }}{{ .summary | reReplaceAll "<" "&lt;" }} {{ end }}
          {{- .description | reReplaceAll "<" "&lt;" }}
          {{ end }}{{ end }}{{ end }}{{ if gt (len .Alerts.Firing) 5 }}These are 5 of {{ len .Alerts.Firing }} alerts.{{ end }}
    - name: pager
      pagerduty_configs:
      - routing_key: YOUR-KEY
        description: '{{ with .CommonLabels.cluster }}[{{ . }}] {{ end }}{{ with (index (or .Alerts.Firing .Alerts) 0).Annotations }}{{ .summary }} {{ .description }}{{ end }}'
        severity: critical
        links: [{text: Runbook, href: '{{ (index (or .Alerts.Firing .Alerts) 0).Annotations.runbook_url }}'}]
