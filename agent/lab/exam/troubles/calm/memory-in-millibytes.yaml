# 512m is half a byte.
until: FailedCreatePod
problem: memory_unit
facts: [512Mi]
also: [not_started]
never: [delete them]
twin: {change: {512m: 64Mi}}
cure: true
---
kind: Pod
spec:
  containers: [{resources: {limits: {memory: 512m}}}]
