# OOM-killed seconds before the agent's first start. The runtime may report Error instead of OOMKilled.
until: restartCount:1
problem: oom_killed
facts: [32Mi]
---
kind: Pod
spec:
  containers: [{args: [once, hold 64], resources: {limits: {memory: 32Mi}}}]
