# The image of a new workload does not exist.
steps:
- create: deployment/main
until: ''
gate: failed
---
kind: Deployment
spec:
  template:
    spec:
      hostNetwork: false
      containers:
      - args: [serve 200]
        image: lab/missing:1
