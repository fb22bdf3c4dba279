until: ready:true
problem: memory_near_limit
facts: [64Mi]
twin: {change: {hold 61: hold 20}}
cure: true
---
kind: Pod
spec:
  containers: [{args: [hold 61], resources: {requests: {memory: 16Mi}, limits: {memory: 64Mi}}}]
