# A Recreate rollout waits for an old pod with a long preStop hook. Nothing serves.
steps:
- until: ready:true
- run: kubectl set env deploy/main V=2
until: Killing
problem: workload_failed
facts: [Recreate]
---
kind: Deployment
spec:
  strategy: {type: Recreate}
  template: {spec: {terminationGracePeriodSeconds: 300, containers: [{lifecycle: {preStop: {sleep: {seconds: 290}}}}]}}
