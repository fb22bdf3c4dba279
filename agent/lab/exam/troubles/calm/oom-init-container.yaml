until: phase:Failed
problem: oom_killed
container: migrate
facts: [24Mi]
never: [256Mi]
cure: {change: {hold 64: 'hold 64, exit 0'}}
---
kind: Pod
spec:
  restartPolicy: Never
  initContainers: [{name: migrate, args: [hold 64], resources: {limits: {memory: 24Mi}}}]
  containers: [{resources: {requests: {memory: 8Mi}, limits: {memory: 256Mi}}}]
