# A worker without probes.
steps:
- until: ready:true
- run: kubectl set env deploy/main A=1
until: ''
gate: passed
---
kind: Deployment
spec:
  template:
    spec:
      containers:
      - args: [sleep 0]
