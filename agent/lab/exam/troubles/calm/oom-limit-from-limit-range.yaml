# The manifest has no limit. The namespace's default is too low.
until: phase:Failed
problem: oom_killed
facts: [20Mi]
cure: true
---
kind: LimitRange
spec: {limits: [{type: Container, default: {memory: 20Mi}}]}
---
kind: Pod
spec:
  restartPolicy: Never
  containers: [{args: [sleep 3, hold 64]}]
