# A native sidecar is killed once. The main container is healthy.
until: restartCount:1
problem: oom_killed
container: proxy
facts: [24Mi]
cure: true
---
kind: Pod
spec:
  initContainers: [{name: proxy, restartPolicy: Always, args: [once, sleep 10, hold 64], resources: {limits: {memory: 24Mi}}}]
  containers: [{}]
