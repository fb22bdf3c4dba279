# Only the pod has a limit.
until: phase:Failed
problem: oom_killed
facts: [40Mi, pod]
cure: true
---
kind: Pod
spec:
  restartPolicy: Never
  resources: {limits: {memory: 40Mi}}
  containers: [{args: [sleep 5, hold 64]}]
