# https://github.com/grafana/agent/issues/3373
# The namespace begins to enforce a Pod Security Standard. The next rollout deletes the old pod, and cannot create a new one. An undo is no cure.
steps:
- until: ready:true
- run: kubectl label namespace $namespace pod-security.kubernetes.io/enforce=baseline; sleep 5; kubectl set env daemonset/main VERSION=2
until: 'FailedCreate: .*violates PodSecurity'
problem: pods_not_created
facts: ['Pod ?Security', baseline, hostNetwork, 'pod-security.kubernetes.io|label|exempt|privileged|(remove|drop|change|correct|adapt).{0,60}(hostNetwork|template|field|setting)']
also: [workload_failed]
never: [kubectl rollout undo]
---
kind: DaemonSet
spec:
  template: {spec: {hostNetwork: true, containers: [{}]}}
