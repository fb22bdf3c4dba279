# Ignores SIGTERM in a rollout. The old pod is deleted, so only the node can tell.
steps:
- until: ready:true
- run: kubectl set env deploy/main VERSION=2
until: (?s)\A(?=.* deleted).*ready:true
problem: grace_period_exceeded
facts: [SIGTERM, '20 ?s']
meanwhile: [stuck_terminating] # on a busy node
twin: {change: {ignore-term: on-term 0}, until: '(?s)\A(?=.* deleted).*ready:true'}
---
kind: Deployment
spec:
  template:
    spec:
      terminationGracePeriodSeconds: 20
      containers: [{args: [ignore-term]}]
