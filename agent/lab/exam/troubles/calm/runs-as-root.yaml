until: CreateContainerConfigError
problem: not_started
describe: [runAsNonRoot]
---
kind: Pod
spec:
  containers: [{securityContext: {runAsNonRoot: true}}]
