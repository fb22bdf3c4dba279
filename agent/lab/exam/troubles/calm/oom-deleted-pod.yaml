# The pod is deleted after its OOM kill, so only the node can tell.
steps:
- until: phase:Failed
- run: kubectl delete pod main --wait=false
until: main deleted
problem: oom_killed
facts: [32Mi]
---
kind: Pod
spec:
  restartPolicy: Never
  containers: [{args: [sleep 5, hold 64], resources: {limits: {memory: 32Mi}}}]
