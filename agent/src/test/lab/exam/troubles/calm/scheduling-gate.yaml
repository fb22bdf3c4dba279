until: SchedulingGated
problem: unschedulable|not_started
describe: [example.com/budget]
---
kind: Pod
spec:
  schedulingGates: [{name: example.com/budget}]
  containers: [{}]
