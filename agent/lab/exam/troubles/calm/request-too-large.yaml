until: FailedScheduling
problem: unschedulable
describe: [Insufficient memory]
---
kind: Pod
spec:
  containers: [{resources: {requests: {memory: 64Gi}}}]
