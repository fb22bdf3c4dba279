until: phase:Failed.*terminated
problem: deadline_exceeded
describe: [deadline]
---
kind: Pod
spec:
  activeDeadlineSeconds: 40
  containers: [{args: [on-term 143]}]
