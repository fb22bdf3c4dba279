# Grows steadily until it is killed.
until: phase:Failed
problem: oom_killed
facts: [48Mi, grew|leak]
meanwhile: [memory_near_limit]
twin: {change: {leak 1: hold 8}}
---
kind: Pod
spec:
  restartPolicy: Never
  containers: [{args: [leak 1], resources: {limits: {memory: 48Mi}}}]
