# A StatefulSet replaces its only pod by one that fails.
steps:
- until: ready:true
- run: >-
    kubectl set env sts/main FIRST='exit 1'
until: 'phase:'
within: 90
gate: failed
problem: error
meanwhile: [ended]
says: [Changed FIRST, rollout undo statefulset/main, delete pod/main-0]
cure: true
---
kind: StatefulSet
spec:
  template:
    spec:
      containers:
      - args: [$(FIRST)]
        env: [{name: FIRST, value: sleep 0}]
