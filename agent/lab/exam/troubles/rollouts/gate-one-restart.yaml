# The new pod fails once.
steps:
- until: ready:true
- run: >-
    kubectl set env deploy/main FIRST='exit 1'
until: 'phase:'
within: 90
gate: passed
also: [error]
meanwhile: [ended]
---
kind: Deployment
spec:
  template:
    spec:
      containers:
      - args: [once, $(FIRST)]
        env: [{name: FIRST, value: sleep 0}]
