until: SchedulingGated
problem: unschedulable|not_started
facts: [example.com/budget]
---
kind: Pod
spec:
  schedulingGates: [{name: example.com/budget}]
  containers: [{}]
