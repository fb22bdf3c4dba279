# https://github.com/newrelic/nri-kubernetes/issues/356
# The new pod needs the node's port 7011. The old pod holds it until the new one is ready, so the rollout never ends.
# The template has no hostPort: hostNetwork makes one of each containerPort.
steps:
- until: ready:true
- run: kubectl set env deploy/main VERSION=2
until: 'FailedScheduling: .*free ports'
problem: unschedulable
facts: [free ports, '7011', Recreate|maxSurge|maxUnavailable|old pod]
also: [workload_failed]
twin: {change: {RollingUpdate: Recreate, '7011': '7012'}, until: '(?s)\A(?=.* deleted).*ready:true'}
cure: true
---
kind: Deployment
spec:
  strategy: {type: RollingUpdate}
  template:
    spec:
      hostNetwork: true
      containers: [{ports: [{containerPort: 7011}]}]
