# Values for the chart kube-prometheus-stack. They send our alerts to Slack, and the critical ones also to PagerDuty.
# They replace the stack's routes and receivers, so add your own. Enter your Slack webhook and your routing key.
alertmanager:
  config:
    route:
      receiver: "null"
      routes:
      - {matchers: [alertname =~ Kubepods.*, severity = critical], receiver: pager, group_by: [cluster, instance, namespace, workload], continue: true}
      - {matchers: [alertname =~ Kubepods.*], receiver: slack, group_by: [cluster, namespace, workload, severity]}
    receivers:
    - name: "null"
    - name: slack
      slack_configs:
      - api_url: https://chat.example.com/alerts
        send_resolved: true
        fallback: &summary '{{ if eq .Status "resolved" }}Resolved: {{ end }}{{ (index .Alerts 0).Annotations.summary | reReplaceAll "<" "&lt;" }}'
        title: *summary
        title_link: '{{ (index .Alerts 0).Annotations.runbook_url }}'
        text: |-
          {{ range $i, $alert := .Alerts.Firing }}{{ if lt $i 5 }}{{ with $alert.Annotations }}
          {{- if or $i (ne .summary (index $.Alerts 0).Annotations.summary) }}{{ .summary | reReplaceAll "<" "&lt;" }} {{ end }}
          {{- .description | reReplaceAll "<" "&lt;" }}
          {{ end }}{{ end }}{{ end }}{{ if gt (len .Alerts.Firing) 5 }}These are 5 of {{ len .Alerts.Firing }} alerts.{{ end }}
    - name: pager
      pagerduty_configs:
      - routing_key: YOUR-KEY
        description: '{{ with (index .Alerts 0).Annotations }}{{ .summary }} {{ .description }}{{ end }}'
        severity: critical
        links: [{text: Runbook, href: '{{ (index .Alerts 0).Annotations.runbook_url }}'}]
