# A pod is added every 40 s.
steps:
- until: ready:true
- run: for n in 2 3 4 5; do later $((40 * n - 40)) kubectl scale deploy/main --replicas=$n; done
until: ''
gate: passed
---
kind: Deployment
spec:
  template:
    spec:
      containers:
      - args: [sleep 0]
