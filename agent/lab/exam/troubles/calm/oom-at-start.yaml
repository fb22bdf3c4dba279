# Needs more than its limit at once, again and again.
until: restartCount:[1-9]
problem: oom_killed
facts: [32Mi, limit]
twin: {change: {32Mi: 128Mi}}
cure: true
---
kind: Pod
spec:
  containers: [{args: [hold 48], resources: {limits: {memory: 32Mi}}}]
