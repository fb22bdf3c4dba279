# A route for Alertmanager: one message for each workload, sent to its team. Set the chart's metrics.podLabels to [team].
route:
  receiver: platform # alerts about nodes and agents, and about pods of no known team
  group_by: [cluster, namespace, workload_kind, workload, severity] # a new alert in a group that has been sent waits for group_interval
  repeat_interval: 12h
  routes:
  - {matchers: [severity = critical], receiver: pager, group_by: [cluster, instance, namespace, workload_kind, workload], continue: true}
  - matchers: ['container =~ "istio-proxy|linkerd-proxy|consul-dataplane|kuma-sidecar"', severity != critical]
    group_by: [cluster, container, alertname] # the platform team sets the limits of a mesh's proxy
  - {matchers: [severity = critical, 'pod = ""', 'workload = ""'], group_by: [cluster, instance, alertname]}
  - matchers: [label_team = checkout]
    receiver: checkout
    routes: # many workloads of a namespace can wait for one node's CPUs
    - &waits {matchers: [alertname = KubepodsCpuContention], group_by: [cluster, namespace, alertname]}
  - {matchers: [label_team = search], receiver: search, routes: [*waits]}
  - *waits
  - {receiver: platform} # also gets the critical alerts that only the pager's route has matched

# Leaves out a symptom while its workload or pod has the alert that says more.
inhibit_rules:
- source_matchers: [alertname = KubepodsOomLoop]
  target_matchers: [alertname = KubepodsOom]
  equal: [cluster, namespace, workload_kind, workload, pod, container]
# The rest is for the classic alerts, which have no label alert. The agent does this itself for the other ones.
- source_matchers: [alertname = KubepodsProblem, 'problem =~ ".*_failed|.*killed|error|exited|not_running"']
  target_matchers: ['alertname =~ "KubepodsOom|KubepodsNodeOomVictim|KubepodsRestartsWhileThrottled"']
  equal: [cluster, namespace, pod]
- source_matchers: ['alertname =~ "KubepodsOom|KubepodsMemoryGrows|KubepodsReclaiming"', 'alert = ""']
  target_matchers: ['alertname =~ "Kubepods(Pod)?MemoryNearLimit"']
  equal: [cluster, namespace, pod]
- source_matchers: [alertname = KubepodsRestartsWhileThrottled, 'alert = ""']
  target_matchers: ['alertname =~ "Kubepods(Pod)?Throttled.*"']
  equal: [cluster, namespace, pod]
- source_matchers: [alertname = KubepodsThrottledTooLong]
  target_matchers: ['alertname =~ "Kubepods(Pod)?Throttled(InBursts)?"']
  equal: [cluster, namespace, pod]

# Alertmanager's default messages have only labels. These have the cause, the value to set and the command. Enter your own URLs and key.
receivers:
- name: platform
  slack_configs:
  - &slack
    api_url: https://chat.example.com/platform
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
- {name: checkout, slack_configs: [{<<: *slack, api_url: "https://chat.example.com/checkout"}]}
- {name: search, slack_configs: [{<<: *slack, api_url: "https://chat.example.com/search"}]}
- name: pager
  pagerduty_configs:
  - routing_key: YOUR-KEY
    description: '{{ with .CommonLabels.cluster }}[{{ . }}] {{ end }}{{ with (index (or .Alerts.Firing .Alerts) 0).Annotations }}{{ .summary }} {{ .description }}{{ end }}'
    severity: critical
    links: [{text: Runbook, href: '{{ (index (or .Alerts.Firing .Alerts) 0).Annotations.runbook_url }}'}]
