until: phase:Failed
problem: oom_killed
container: migrate
facts: [24Mi]
never: [256Mi]
---
kind: Pod
spec:
  restartPolicy: Never
  initContainers: [{name: migrate, args: [hold 64], resources: {limits: {memory: 24Mi}}}]
  containers: [{resources: {requests: {memory: 8Mi}, limits: {memory: 256Mi}}}]
