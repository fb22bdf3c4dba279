# The limit of a new workload is too low.
steps:
- create: deployment/main
until: ''
gate: failed
---
kind: Deployment
spec:
  template:
    spec:
      containers:
      - args: [hold 48]
        resources: {limits: {memory: 32Mi}}
