# A child process takes the memory, and the kernel kills the whole container.
until: phase:Failed
problem: oom_killed
facts: [32Mi]
meanwhile: [memory_near_limit]
cure: true
---
kind: Pod
spec:
  restartPolicy: Never
  containers: [{args: [sleep 5, child, hold 64], resources: {limits: {memory: 32Mi}}}]
