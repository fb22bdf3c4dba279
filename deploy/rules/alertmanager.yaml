# A route for Alertmanager: one message for each workload, sent to its team. The agent needs --kube.pod-labels=team.
route:
  receiver: platform # alerts about nodes and agents, and about pods of no known team
  group_by: [cluster, namespace, workload_kind, workload, severity] # a new alert in a group that has been sent waits for group_interval
  repeat_interval: 12h
  routes:
  - {matchers: [severity = critical, 'pod = ""', 'workload = ""'], group_by: [cluster, instance, alertname]}
  - matchers: [label_team = checkout]
    receiver: checkout
    routes: # many workloads of a namespace can wait for one node's CPUs
    - &waits {matchers: [alertname = KubepodsCpuContention], group_by: [cluster, namespace, alertname]}
  - {matchers: [label_team = search], receiver: search, routes: [*waits]}
  - *waits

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

receivers:
- {name: platform, webhook_configs: [{url: "https://chat.example.com/platform"}]}
- {name: checkout, webhook_configs: [{url: "https://chat.example.com/checkout"}]}
- {name: search, webhook_configs: [{url: "https://chat.example.com/search"}]}
