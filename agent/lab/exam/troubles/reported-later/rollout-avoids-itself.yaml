# https://github.com/kubernetes/kubernetes/issues/56539
# Each node has a replica, and anti-affinity keeps the new pod away from the old one. The rollout never ends.
steps:
- until: ready:true
- run: kubectl set env deploy/main VERSION=2
until: 'FailedScheduling: .*anti-affinity'
problem: unschedulable
facts: ['anti-?affinity']
also: [workload_failed]
says: ['maxUnavailable|maxSurge|Recreate|matchLabelKeys|preferred']
cure: true
---
kind: Deployment
spec:
  template:
    spec:
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
          - {labelSelector: {matchLabels: {app: main}}, topologyKey: kubernetes.io/hostname}
      containers: [{}]
