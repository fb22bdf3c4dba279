# Without a readiness probe, the bad pods replace all old ones, and kubectl rollout status succeeds.
steps:
- until: ready:true
- run: >-
    kubectl set env deploy/main LAST='exit 1'
until: 'phase:'
within: 90
gate: failed
problem: error
meanwhile: [ended]
says: [revision 1 has no pods left, Changed LAST]
cure: true
---
kind: Deployment
spec:
  template:
    spec:
      containers:
      - args: [sleep 20, $(LAST)]
        env: [{name: LAST, value: sleep 0}]
