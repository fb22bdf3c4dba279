# An exec probe takes the memory, and the kernel kills the container.
until: restartCount:[1-9]
problem: oom_killed
facts: [24Mi]
also: [not_ready]
cure: true
---
kind: Pod
spec:
  containers:
  - resources: {limits: {memory: 24Mi}}
    readinessProbe: {exec: {command: [/trouble, hold 40, exit 0]}, initialDelaySeconds: 15, timeoutSeconds: 30}
