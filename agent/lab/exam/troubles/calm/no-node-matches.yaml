until: FailedScheduling
problem: unschedulable
describe: [node affinity/selector]
---
kind: Pod
spec:
  nodeSelector: {disk: ssd}
  containers: [{}]
