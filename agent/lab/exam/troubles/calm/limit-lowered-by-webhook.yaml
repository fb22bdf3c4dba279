# A webhook lowers the template's limit, and the container is killed at the lower one.
steps:
- run: set_limit_by_webhook 32Mi
- create: deployment/main
until: restartCount:1
problem: oom_killed
facts: [32Mi]
also: [differs_from_template]
says: [256Mi, template]
---
kind: Deployment
spec:
  template:
    spec:
      containers: [{args: [once, sleep 3, hold 64], resources: {requests: {memory: 16Mi}, limits: {memory: 256Mi}}}]
